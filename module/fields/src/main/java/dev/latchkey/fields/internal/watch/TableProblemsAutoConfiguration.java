package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.FieldCipherAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Import;

/** Checks the keys of next columns also in an application that has neither JPA nor Spring Data. */
@AutoConfiguration(after = FieldCipherAutoConfiguration.class)
@ConditionalOnBean(KnownRows.class)
@Import(TableProblems.class)
public final class TableProblemsAutoConfiguration {}
