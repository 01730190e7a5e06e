package dev.latchkey.autoconfigure.internal;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * References and imports in properties.
 *
 * @param follow Whether a property in the Environment gets the new value if its secret changes
 *     while the application runs.
 */
@ConfigurationProperties("latchkey.lookups")
record LookupProperties(@DefaultValue("false") boolean follow) {}
