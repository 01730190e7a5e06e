/**
 * Secrets from AWS Secrets Manager.
 *
 * <h2>Rotation</h2>
 *
 * <p>Each poll asks for the versions of a secret with {@code DescribeSecret}, and reads the value
 * only if the version has changed.
 *
 * <p>While a server rejects the version {@code AWSCURRENT}, Latchkey reads {@code AWSPENDING}.
 * HikariCP and RabbitMQ repeat the rejected login with that version, and Redis and Kafka use the
 * version for a later login. If the server rejects both versions, Latchkey alternates between them,
 * once per second at most.
 */
@NullMarked
package dev.latchkey.awssecretsmanager;

import org.jspecify.annotations.NullMarked;
