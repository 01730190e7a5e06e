package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;

/** Writes how an operator requests an action: at the endpoint, or from the application's jar. */
public interface Commands {

  /** The shell command for a request about a keyset, secret or certificate. */
  String request(String name, Request request);

  /** Advice about a keyset, with the requests in it written for this way of acting. */
  Text advice(String keyset, Text text);

  /** Whether a command acts on a running instance, as one for a secret or certificate has to. */
  boolean reachInstance();

  /** What the commands need. */
  Text requirements();

  /** Where to find the steps that destroy a key. */
  Text destructionSteps();
}
