/**
 * Actuator endpoint {@code rotation}, and the health and meters of keysets and secrets.
 *
 * <p>{@code RotationPage} draws the endpoint's descriptor as HTML, from top to bottom:
 *
 * <ul>
 *   <li>{@code ProblemDigest} merges the problems and each {@code Suggestion} into entries, which
 *       {@code EntryCards} draws. A terminal shows the same entries.
 *   <li>{@code KeysetRow} is the summary of one keyset. It opens to a {@code KeysetBox}, which has
 *       the {@code TimeLine} of each key, the {@code KeyCounts}, the unfinished {@code ColumnRows}
 *       and the {@code RunProgress}.
 *   <li>{@code SecretRows} draws secrets, certificates and references.
 * </ul>
 *
 * <p>{@code PageRow} gives all rows one shape. In {@code internal.text}, {@code Markup} escapes
 * each value, {@code PageText} writes times, numbers and commands, and {@code PageStyle} has the
 * style with its content security policy.
 */
@NullMarked
package dev.latchkey.actuate;

import org.jspecify.annotations.NullMarked;
