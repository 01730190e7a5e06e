/** An application with encrypted fields, blind indexes and re-encryption jobs. */
@NullMarked
package dev.latchkey.releases.fields;

import org.jspecify.annotations.NullMarked;
