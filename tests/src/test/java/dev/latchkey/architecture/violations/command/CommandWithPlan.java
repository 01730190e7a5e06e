package dev.latchkey.architecture.violations.command;

import dev.latchkey.architecture.violations.command.migrate.internal.MigrationPlan;

record CommandWithPlan(MigrationPlan plan) {}
