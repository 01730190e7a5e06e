/**
 * Plans and performs the rotation of keysets.
 *
 * <p>Each instance has one {@link Rotator} for each keyset. A {@link KeysetOwner} keeps a keyset of
 * this application, and a {@link KeysetReader} follows a keyset of another application. Instances
 * never talk to each other. They read the same document, plan the same step from it, and write with
 * check-and-set, so that only one write succeeds.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>generation</em> is one version of the keyset's stored document.
 *   <li>The <em>spare</em> is the key that the next rotation activates. The manual calls it the
 *       next key. To <em>promote</em> the spare is to make it the active key.
 *   <li>A key <em>protects</em> when it encrypts, signs or computes a hash, and <em>processes</em>
 *       when it decrypts or verifies.
 *   <li>A <em>poll</em> is one request that asks which keysets of an owner have changed. A
 *       <em>refresh</em> reads one keyset if it has changed, and then runs the chores.
 *   <li>A <em>chore</em> is one piece of an owner's work during a refresh, such as taking a due
 *       step or checking the public half. See {@link Chores}.
 *   <li>A <em>step</em> is one change of a keyset, such as promoting, disabling or destroying a
 *       key. The package {@code plan} decides which step is due, and the package {@code data}
 *       whether the stored data allows the step.
 *   <li>A read is <em>proven</em> if it is known not to come from a lagging replica. Only a proven
 *       read allows a step.
 *   <li>A keyset is <em>frozen</em> while the store holds a state that this instance cannot read or
 *       continue from.
 * </ul>
 *
 * <h2>Polls</h2>
 *
 * <p>{@link Polls} decides when an instance polls. If a step is already due at startup, the first
 * poll comes at a random time within a minute, or within the refresh interval if that is shorter.
 * While steps remain due, up to four more polls follow, a minute apart.
 *
 * <p>A ciphertext, signature or token that names an unknown key fails immediately, and {@link
 * RefreshOnDemand} queries the store in the background, at most six times per refresh interval.
 * Only if the instance has not polled for two refresh intervals does the call wait for the
 * response, for up to two seconds. Ciphertexts without a key ID ({@code RAW} variants, streaming
 * encryption) cause no such query.
 *
 * <h2>Usage reserves</h2>
 *
 * <p>Each instance adds its encryptions to a counter that all instances share ({@link
 * SharedUsage}). So that a crash loses no counts, an instance adds a <em>reserve</em> to the
 * counter before it encrypts. The reserve equals the number of encryptions that the instance has
 * made so far, but is between 1/4096 and 1/64 of the usage limit. The instance makes its first
 * reservation right after its beans are created, checks once a second whether it needs more, and
 * returns the unused reserve when it stops.
 *
 * <p>The total is too low only if an instance crashes after it has encrypted more than it has
 * reserved: during startup, during an outage of the store, or after a sudden burst. With a limit of
 * 2^32, a burst exceeds the reserve only above 500,000 encryptions per second. With a limit of
 * 1,000, a burst exceeds the reserve at about ten encryptions per second. If the counter is deleted
 * or restored from a backup, a running instance notices that only if the total is less than the
 * instance's own contribution. The instance then writes back the last total that it knew.
 *
 * <p>If a key would reach its usage limit before the next key may be used, a warning recommends the
 * template {@code XAES_256_GCM_192_BIT_NONCE}, which has no limit.
 *
 * <h2>Public halves</h2>
 *
 * <p>The <em>public half</em> is the unencrypted document {@code <keyset>.public}, which {@link
 * PublicHalfPublisher} writes after the keyset. The document contains the name of its keyset, its
 * path and its generation, so readers reject a copy from elsewhere and an old document. A running
 * reader also accepts a new version only if that version contains every key that the reader knows,
 * with the same ID and the same bytes.
 *
 * <p>The spare's propagation time begins only when both documents contain the key, unless the
 * active key is compromised. The owner checks the public half when it opens the keyset, before each
 * step of a rotation, and otherwise every ten minutes, so that an ordinary refresh needs no second
 * read. While the document is wrong, the owner checks it at each refresh.
 *
 * <p>The owner repairs the public half only after a proven read of the keyset. If the public half
 * claims a newer generation, another instance may have just changed the keyset. The public half
 * counts as forged only if a proven read from after its write still shows the older generation, and
 * is then repaired at the refresh that follows the next check. An older public half is repaired
 * without a warning, because a crash of the owner has the same result. If the spare was missing
 * from the public half, its propagation time starts again with the repair.
 *
 * <p>Even if the public half cannot be written, the owner adds the next key, disables and destroys
 * old keys, and replaces a compromised key after {@code rotation.emergency-propagation}. While a
 * regular rotation waits for the public half, the field {@code next} of the status says so.
 *
 * <h2>Destruction</h2>
 *
 * <p>Stores keep old versions of a document, in their history, logs, replicas and backups. Removing
 * a key from the current document is therefore not enough. {@link KeyDestroyer} also ends the
 * key-encryption key that opens the older documents:
 *
 * <ol>
 *   <li>A new key-encryption key replaces the current one. This boundary between the old and the
 *       new generations is the <em>fence</em>. With Transit, the Transit key gets a new version.
 *       With AWS KMS, the alias is pointed to a new KMS key. With an HSM, a new key is generated.
 *   <li>Latchkey writes the document without the key's bytes, wrapped with the new key-encryption
 *       key. From here on, the key is {@code DESTROYED}, and the destruction can no longer be
 *       canceled.
 *   <li>An operator, or an application with the operator's permissions, deletes the old
 *       key-encryption key. Latchkey verifies that the key is gone. AWS deletes a KMS key only
 *       after 7 to 30 days, for which the destruction waits.
 *   <li>Latchkey writes the receipt to a separate document ({@link Receipts}). The keyset keeps
 *       only the key's ID.
 * </ol>
 *
 * <p>All keys whose destruction is requested are counted at one generation, and removed in one
 * write, so that they share a fence. Any other write after the first step uses up the new
 * key-encryption key, which is why {@link Rewrapper} waits for a destruction.
 *
 * <p>A key file ({@code latchkey.kms.type=file}) holds only one key, which is not replaced and
 * still opens old documents. The receipt then says so. A signing key in a KMS is destroyed in that
 * KMS. The document never held its private half, so older documents are erased only if the key is
 * compromised, because they still list the key as trusted. The embedded store overwrites its
 * replaced file instead, and an in-memory store has nothing to erase.
 *
 * <h2>Restore</h2>
 *
 * <p>{@link Restorer} merges the keyset in memory with the keyset in a restored store, by the rules
 * in the package {@code dev.latchkey.key.internal}, and wraps the result with the current version
 * of the key-encryption key. With Transit, the later versions of that key were lost in the restore,
 * so the documents that they wrapped no longer open. The generation may then be lower than before
 * the store was restored. Instances still accept the document as newer, because it also records how
 * often the keyset was restored.
 *
 * <p>A restored store again contains the bytes of keys that were destroyed after the backup. The
 * merged keyset keeps those bytes only if data may depend on the key, which is assumed in these
 * cases:
 *
 * <ul>
 *   <li>An instance may still encrypt with the key. The key is active in one of the two copies, or
 *       was replaced there less than {@code max-staleness} plus {@code drain} ago.
 *   <li>The count finds data that is encrypted with the key, or cannot be completed.
 *   <li>The keyset has no data that can be counted, and the copy that has the key's bytes has
 *       gained a new key since the backup. This shows that the copy has been in use.
 * </ul>
 *
 * <p>An instance that knew a kept key as destroyed does not use the key until the instance
 * restarts. The key is erased once {@code max-staleness} plus {@code drain} have passed and a new
 * count of its data is zero.
 *
 * <h2>Newer formats</h2>
 *
 * <p>A document in a newer format freezes its keyset. What the instance then omits depends on the
 * document:
 *
 * <ul>
 *   <li>With a newer keyset, envelope or embedded store, the instance writes nothing, and lacks
 *       newer keys.
 *   <li>With a newer public half, applications with {@code access=public} miss newer keys, and the
 *       owner rotates only to replace a compromised key.
 *   <li>With a newer usage counter, only the uses on this instance count toward {@code
 *       rotation.max-operations}.
 *   <li>With newer receipts, the receipts of further destructions stay in the keyset's document.
 *   <li>With a newer list of counted data, the instance does not disable or destroy keys.
 *   <li>With a newer progress of a re-encryption, the instance does not start or resume a
 *       re-encryption.
 * </ul>
 */
@NullMarked
package dev.latchkey.key.rotation.internal;

import org.jspecify.annotations.NullMarked;
