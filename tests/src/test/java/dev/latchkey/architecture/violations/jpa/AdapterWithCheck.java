package dev.latchkey.architecture.violations.jpa;

import dev.latchkey.architecture.violations.fields.internal.watch.Check;

record AdapterWithCheck(Check check) {}
