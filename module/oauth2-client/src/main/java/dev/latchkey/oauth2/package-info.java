/** OAuth2 client registrations, servlet and reactive, with a rotating client secret. */
@NullMarked
package dev.latchkey.oauth2;

import org.jspecify.annotations.NullMarked;
