package dev.latchkey.architecture.violations.constantcircle;

record South(West next) {}
