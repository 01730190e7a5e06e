/** A server and a client with mutual TLS, whose certificates renew themselves. */
@NullMarked
package dev.latchkey.samples.tls;

import org.jspecify.annotations.NullMarked;
