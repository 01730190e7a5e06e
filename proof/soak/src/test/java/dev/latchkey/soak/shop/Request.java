package dev.latchkey.soak.shop;

import java.util.List;

/** One line of the application's input. */
public record Request(long id, Command command, List<String> arguments) {

  /** What the application can do. */
  public enum Command {
    INSERT,
    UPDATE,
    READ,
    SEARCH,
    SIGN,
    VERIFY,
    CALL,
    STATUS,
    CENSUS
  }

  String text(int position) {
    return arguments.get(position);
  }

  int number(int position) {
    return Integer.parseInt(text(position));
  }

  Keyset keyset() {
    return Keyset.valueOf(text(0));
  }

  /** The keysets that it uses. */
  List<Keyset> keysets() {
    return switch (command) {
      case INSERT, UPDATE, READ, SEARCH -> Keyset.ofRows();
      case SIGN, VERIFY -> List.of(keyset());
      case CALL, STATUS, CENSUS -> List.of();
    };
  }
}
