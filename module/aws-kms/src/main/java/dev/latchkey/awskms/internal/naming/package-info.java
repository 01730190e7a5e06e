/**
 * The tags, aliases and descriptions of signing keys, and the IAM statements that refer to them.
 */
@NullMarked
package dev.latchkey.awskms.internal.naming;

import org.jspecify.annotations.NullMarked;
