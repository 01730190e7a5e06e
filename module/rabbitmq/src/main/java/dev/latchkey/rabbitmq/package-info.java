/**
 * RabbitMQ connections that log in with a rotating secret.
 *
 * <p>If the broker rejects a login, even the very first login, the secret is read again and the
 * login is repeated with the new credentials, before the failure reaches the application.
 *
 * <p>RabbitMQ does not let a connection change its user, and closes the connections of a deleted
 * user. Latchkey therefore alternates between two connection factories. A new password of the same
 * user needs no new connection. {@link dev.latchkey.rabbitmq.QueueGaps} guards the queues that
 * cannot move with their listeners.
 */
@NullMarked
package dev.latchkey.rabbitmq;

import org.jspecify.annotations.NullMarked;
