package dev.latchkey.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignaturesTests {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class A { public void m() {} }           | class A { void m() {} }
          class A { public void m() {} }           | class A { protected void m() {} }
          class A { protected void m() {} }        | class A {}
          class A { public void m() {} }           | class A { public final void m() {} }
          class A { public void m() {} }           | class A { public void m() throws Exception {} }
          class A { public void m(int... a) {} }   | class A { public void m(int[] a) {} }
          class A { public List<String> a; }       | class A { public List<Long> a; }
          class A {}                               | final class A {}
          class A {}                               | abstract class A {}
          class A<T> {}                            | class A<T extends Number> {}
          class A implements Cloneable {}          | class A {}
          class A { public static class B {} }     | class A { public class B {} }
          interface A {}                           | interface A { void m(); }
          interface A {}                           | interface A extends Runnable {}
          interface A { default void m() {} }      | interface A { void m(); }
          enum A { B, C }                          | enum A { B }
          record A(int b) {}                       | record A(int b, int c) {}
          @interface A { int b() default 1; }      | @interface A { int b(); }
          @interface A {}                          | @interface A { int b(); }
          """)
  void reportsABreakingChange(String released, String current) throws IOException {
    assertThat(breaks(released, current)).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class A { protected void m() {} }        | class A { public void m() {} public int n; }
          class A { public void m() {} }           | class A extends B {} class B { public void m() {} }
          class A { public String toString() { return null; } } | class A {}
          interface A { void m(); }                | interface A { default void m() {} default void n() {} }
          enum A { B }                             | enum A { B, C }
          record A(int b) {}                       | record A(int b, int c) { public A(int b) { this(b, 0); } }
          @interface A {}                          | @interface A { int b() default 1; }
          """)
  void acceptsACompatibleChange(String released, String current) throws IOException {
    assertThat(breaks(released, current)).isEmpty();
  }

  private List<String> breaks(String released, String current) throws IOException {
    return compile(current, true).breaksOf(Api.parse(compile(released, false).lines()));
  }

  private Api compile(String type, boolean withForeignMembers) throws IOException {
    Path output = Files.createTempDirectory(directory, "classes");
    Path source = output.resolve("A.java");
    Files.writeString(source, "package dev.latchkey; import java.util.List; public " + type);
    String[] arguments = {
      "-proc:none", "-cp", output.toString(), "-d", output.toString(), source.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    Api api = new Api();
    Signatures.addTo(api, List.of(output), withForeignMembers);
    return api;
  }
}
