/**
 * How Latchkey follows a rotating secret of each kind: key-value, static role, lease.
 *
 * <p>{@link RotatingSecrets} is the entry, and one {@link SecretFollower} follows each secret. The
 * <em>overlap</em> is the time for which a replaced lease stays valid. A value is
 * <em>confirmed</em> by a response that is proven to be current, and leased credentials count as
 * confirmed until their lease expires. In an outage, a read is retried after half a second, and
 * then with increasing backoff.
 *
 * <ul>
 *   <li><em>Key-value.</em> Each poll reads the secret's metadata, and reads the value only if the
 *       version has changed. On KV version 1, and if a policy denies the metadata, each poll reads
 *       the value. If a server rejects the credentials, the secret is read immediately.
 *   <li><em>Static role.</em> Vault reports when it will next change the password, and the secret
 *       is read again at that time, in addition to the regular polls.
 *   <li><em>Lease.</em> The lease is renewed each time that a quarter of it has passed. A renewal
 *       asks for at least twice the overlap, so that a shorter grant reveals the maximum lifetime
 *       early enough ({@link LeaseTerm}). New credentials are obtained when at most a third of the
 *       maximum lifetime is left, and immediately if the lease no longer exists or the application
 *       has logged in to Vault again. {@link RejectedLeases} replaces a lease whose user a server
 *       rejects.
 * </ul>
 *
 * <p>The overlap is limited to a third of the lease's maximum lifetime. Otherwise, the old and the
 * new user would exist side by side all the time.
 *
 * <p>Spring Vault's {@code SecretLeaseContainer} follows leases too, but is not used, for these
 * reasons:
 *
 * <ul>
 *   <li>By default, the container stops renewing a lease after one network error. If it cannot
 *       obtain new credentials, it does not try again.
 *   <li>The container replaces credentials only when their lease can no longer be renewed, and does
 *       not revoke the credentials that it has replaced.
 *   <li>The container does not notice that all leases expired with the previous Vault token.
 *   <li>Its client logs responses, which contain secrets, at {@code DEBUG}.
 * </ul>
 *
 * <h2>Rejected leases</h2>
 *
 * <p>A server can lose a leased user, as Redis does when it restarts. Another lease is then
 * requested immediately. If the server rejects that user too, the next leases follow after 2, 8, 32
 * and 128 seconds, and then every five minutes. A login also counts as rejected if the user may no
 * longer access its database or its RabbitMQ virtual host, or may no longer switch to the role in
 * {@code latchkey.datasource.role}.
 *
 * <p>After a regular rotation, the new user may not have reached a replica yet. Unless the new user
 * has already worked for the client, its lease is replaced only after 20 seconds.
 */
@NullMarked
package dev.latchkey.secret.rotating.internal;

import org.jspecify.annotations.NullMarked;
