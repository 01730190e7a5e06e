/** An entity whose encrypted objects have fields that Jackson ignores. */
@NullMarked
package dev.latchkey.releases.mailboxes;

import org.jspecify.annotations.NullMarked;
