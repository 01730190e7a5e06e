package dev.latchkey.architecture.violations.constantcircle;

record West() {

  int degrees() {
    return North.DEGREES - 90;
  }
}
