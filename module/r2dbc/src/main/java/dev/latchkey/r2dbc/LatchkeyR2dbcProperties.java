package dev.latchkey.r2dbc;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * R2DBC connections that log in with a rotating secret.
 *
 * @param secret Name of the secret, as in latchkey.secrets, that provides username and password for
 *     each new connection.
 * @param usernameField Field of the secret that holds the username. If the secret has no such
 *     field, the username is spring.r2dbc.username.
 * @param passwordField Field of the secret that holds the password.
 */
@ConfigurationProperties("latchkey.r2dbc")
record LatchkeyR2dbcProperties(
    @Nullable String secret,
    @DefaultValue("username") String usernameField,
    @DefaultValue("password") String passwordField) {}
