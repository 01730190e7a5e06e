package dev.latchkey.architecture.violations.fields.internal.watch;

public final class Check {}
