package dev.latchkey.autoconfigure.internal;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * References and imports in properties.
 *
 * @param follow Whether a property in the Environment gets the new value if its secret changes
 *     while the application runs.
 * @param notEmpty Names of properties and placeholders for which an empty value fails startup. When
 *     the command 'migrate' moves a secret out of an environment variable, it adds the name to this
 *     list.
 */
@ConfigurationProperties("latchkey.lookups")
record LookupProperties(
    @DefaultValue("false") boolean follow, @DefaultValue List<String> notEmpty) {}
