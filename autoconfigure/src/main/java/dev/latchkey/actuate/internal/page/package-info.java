/**
 * Draws the endpoint's descriptor as HTML. {@code RotationPage} has these parts, from top to
 * bottom:
 *
 * <ul>
 *   <li>{@code EntryCards} draws the entries of the digest.
 *   <li>{@code KeysetRow} is the summary of one keyset. It opens to a {@code KeysetBox}, which has
 *       the {@code TimeLine} of each key, the {@code KeyCounts}, the unfinished {@code ColumnRows}
 *       and the {@code RunProgress}.
 *   <li>{@code SecretRows} draws secrets, certificates and references.
 * </ul>
 *
 * <p>{@code PageRow} gives all rows one shape, and {@code PageStyle} has the style with its content
 * security policy. In {@code internal.text}, {@code Markup} escapes each value, and {@code
 * PageText} writes times, numbers and commands.
 */
@NullMarked
package dev.latchkey.actuate.internal.page;

import org.jspecify.annotations.NullMarked;
