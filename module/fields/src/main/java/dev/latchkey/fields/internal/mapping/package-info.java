/** What an encrypted attribute declares, and which declarations and queries can work. */
@NullMarked
package dev.latchkey.fields.internal.mapping;

import org.jspecify.annotations.NullMarked;
