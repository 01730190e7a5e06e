/** Imitates AWS KMS and IAM. */
@NullMarked
package dev.latchkey.test.internal.aws;

import org.jspecify.annotations.NullMarked;
