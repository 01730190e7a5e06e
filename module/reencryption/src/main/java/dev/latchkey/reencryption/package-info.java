/**
 * Re-encrypts stored data with the primary key, and counts what is still encrypted with older keys.
 *
 * <h2>The state of a run</h2>
 *
 * <p>A keyset's last run is stored as a {@code JobState}, in a document next to the keyset. {@code
 * ReencryptionJob} writes that document, {@code NextPass} decides what it writes, and {@code
 * RunReport} derives the {@code RunState} from which every caller learns its state. Earlier
 * releases read the same document, so the phases have no field of their own. The first phase that
 * applies is the phase of the run:
 *
 * <ol>
 *   <li>{@code NONE}: there is no document.
 *   <li>{@code ENDED}: the progress is {@code complete}. The status still does not call the run
 *       complete if it is outdated, or has left out data.
 *   <li>{@code PAUSED}: the {@code instance} is {@code paused}, with a heartbeat of a century.
 *   <li>{@code INTERRUPTED}: the progress has a {@code problem}, which an automatic retry keeps
 *       until it reports. This phase also applies before a worker's failure could be stored.
 *   <li>{@code BETWEEN_PASSES}: the position is {@code rows of other instances}. It follows a pass
 *       whose digest ends with {@code early}.
 *   <li>{@code OPEN}: any other run.
 * </ol>
 *
 * <p>The {@code instance} holds the claim, and each of its writes is a heartbeat. After three
 * missed heartbeats, by the store's clock, the claim has expired, and any instance may take over.
 * The old worker may still be changing rows then, because it notices a takeover or a pause only in
 * the store.
 */
@NullMarked
package dev.latchkey.reencryption;

import org.jspecify.annotations.NullMarked;
