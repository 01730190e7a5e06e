/** One application that uses all features, with each store, KMS and login method. */
@NullMarked
package dev.latchkey.together;

import org.jspecify.annotations.NullMarked;
