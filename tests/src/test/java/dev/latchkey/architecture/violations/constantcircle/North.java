package dev.latchkey.architecture.violations.constantcircle;

record North(East next) {

  static final int DEGREES = 360;
}
