package dev.latchkey.architecture.violations.constantcircle;

record East(South next) {}
