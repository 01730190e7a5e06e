/** Mail senders that log in with a rotating secret. */
@NullMarked
package dev.latchkey.mail;

import org.jspecify.annotations.NullMarked;
