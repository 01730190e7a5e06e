package dev.latchkey.certificates.internal.renewal;

import dev.latchkey.certificates.internal.issuing.Identity;
import java.time.Instant;

/** The certificate in use, when it is replaced, and how often renewal succeeded and failed. */
record RenewalState(Identity identity, Instant due, long renewals, long failures) {}
