package dev.latchkey.architecture.violations.command.migrate.internal;

public final class MigrationPlan {}
