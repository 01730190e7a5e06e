package dev.latchkey.proof.manual;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.MethodIntrospector;
import org.springframework.test.context.TestContextManager;
import org.springframework.util.ReflectionUtils;

/** Runs the tests of the project in the working directory, in place of Surefire and JUnit. */
final class TestLauncher {

  private TestLauncher() {}

  /** Prints the number of tests that have passed, or fails with the first one that does not. */
  public static void main(String[] args) throws Exception {
    int passed = 0;
    try (Stream<Path> files = Files.list(Path.of("src/test/java/shop"))) {
      for (Path file : files.toList()) {
        Class<?> type = Class.forName("shop." + file.getFileName().toString().replace(".java", ""));
        ReflectionUtils.MethodFilter isTest = each -> each.isAnnotationPresent(Test.class);
        for (Method each : MethodIntrospector.selectMethods(type, isTest)) {
          run(BeanUtils.instantiateClass(type), each);
          passed++;
        }
      }
    }
    System.out.println("Tests passed: " + passed);
    System.exit(0);
  }

  private static void run(Object instance, Method test) throws Exception {
    if (instance.getClass().isAnnotationPresent(SpringBootTest.class)) {
      TestContextManager spring = new TestContextManager(instance.getClass());
      spring.beforeTestClass();
      spring.prepareTestInstance(instance);
      spring.beforeTestMethod(instance, test);
    }
    ReflectionUtils.makeAccessible(test);
    ReflectionUtils.invokeMethod(test, instance);
  }
}
