/** How Hibernate and databases write times and booleans into a plain column. */
@NullMarked
package dev.latchkey.fields.convention.internal;

import org.jspecify.annotations.NullMarked;
