package dev.latchkey.env.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is masked in the lines of a healthy startup. */
class NarrowMaskTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          twelve-chars                                | key=twelve-chars. | key=******.
          jdbc:postgresql://h/d?password=pw           | [jdbc:postgresql://h/d?password=pw] | [******]
          jdbc:postgresql://h/d?password=pw&user=u    | [jdbc:postgresql://h:5432/d?password=pw] | [jdbc:postgresql://h:5432/d?password=******]
          jdbc:sqlserver://h;Password={p;w};user=u    | h:1433;password={p;w} | h:1433;password={******}
          jdbc:oracle:thin:u/pw@h                     | jdbc:oracle:thin:u/pw@//h:1521 | jdbc:oracle:thin:u/******@//h:1521
          redis://:p@w@h                              | redis://:p@w@h:6379 | ******:6379
          postgres://u:postgres@h/d                   | postgres://u:postgres@h:1/postgres | postgres://u:******@h:1/postgres
          mongodb://u:long-password-1@h               | Using long-password-1 | Using ******
          p&w                                         | jdbc:mysql://h/d?user=u&password=p&w | jdbc:mysql://h/d?user=u&password=******
          pw                                          | amqp://u:pw@h | amqp://u:******@h
          """)
  void masksLongSecretsAndThePasswordsOfUrls(String secret, String line, String masked) {
    assertThat(new SecretMask(List.of(secret)).applyNarrowly(line)).isEqualTo(masked);
    assertThat(new SecretMask(List.of(secret)).apply(line)).contains(SecretMask.MASK);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          eleven-char                                  | Bean eleven-char is ready
          postgres                                     | Connected to jdbc:postgresql://h/postgres as postgres
          8080                                         | Tomcat started on port 8080, at http://localhost:8080/
          jdbc:postgresql://db.example.org?password=pw | Connected to jdbc:postgresql://db.example.org
          secret                                       | jdbc:h2:mem:a;password=other
          """)
  void leavesShortSecretsAndOtherPartsReadable(String secret, String line) {
    assertThat(new SecretMask(List.of(secret)).applyNarrowly(line)).isEqualTo(line);
  }
}
