/** What the life cycle needs of a KMS that holds the private keys of a keyset. */
@NullMarked
package dev.latchkey.key.rotation.internal.remote;

import org.jspecify.annotations.NullMarked;
