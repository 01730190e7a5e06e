package dev.latchkey.proof.fuzzing;

import java.util.Map;

/** Related parsers that are fuzzed together. */
interface Target {

  /** Its parsers, by the name in the first line of an input. */
  Map<String, Parser> parsers();

  /** Passes content to a parser of the product, and checks the result. */
  @FunctionalInterface
  interface Parser {

    /**
     * Returns whether the content was accepted.
     *
     * @throws dev.latchkey.LatchkeyException if the product refuses it; anything else is a finding
     */
    boolean parse(byte[] content) throws Exception;
  }
}
