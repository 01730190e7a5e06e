package dev.latchkey.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.RecordingClassLoader;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.propertyeditors.PathEditor;
import org.springframework.test.util.ReflectionTestUtils;

class SharedBinderTests {

  private static final String NO_WARM_UP = "spring.backgroundpreinitializer.ignore";

  /** Loads all classes again: other tests have already used the converter of this process. */
  @Test
  void isInitializedBeforeTheApplicationBindsAnything() throws Exception {
    System.setProperty(NO_WARM_UP, "true");
    try (RecordingClassLoader classes = new RecordingClassLoader()) {
      Object early =
          BeanUtils.instantiateClass(classes.loadClass(WarmUpListener.Early.class.getName()));
      assertThat(classes.loaded()).doesNotContain(PathEditor.class.getName());

      ReflectionTestUtils.invokeMethod(early, "initialize", (Object) null);

      assertThat(classes.loaded()).contains(PathEditor.class.getName());
    } finally {
      System.clearProperty(NO_WARM_UP);
    }
  }
}
