package dev.latchkey.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.propertyeditors.PathEditor;
import org.springframework.test.util.ReflectionTestUtils;

class SharedBinderTests {

  private static final String NO_WARM_UP = "spring.backgroundpreinitializer.ignore";

  @Test
  void isInitializedBeforeTheApplicationBindsAnything() throws Exception {
    System.setProperty(NO_WARM_UP, "true");
    try (NewProcess classes = new NewProcess()) {
      Object early =
          BeanUtils.instantiateClass(classes.loadClass(WarmUpListener.Early.class.getName()));
      assertThat(classes.hasLoaded(PathEditor.class)).isFalse();

      ReflectionTestUtils.invokeMethod(early, "initialize", (Object) null);

      assertThat(classes.hasLoaded(PathEditor.class)).isTrue();
    } finally {
      System.clearProperty(NO_WARM_UP);
    }
  }

  /** Loads all classes again: other tests have already used the converter of this process. */
  private static final class NewProcess extends URLClassLoader {

    NewProcess() throws Exception {
      super(new URL[0], ClassLoader.getPlatformClassLoader());
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
        addURL(Path.of(entry).toUri().toURL());
      }
    }

    boolean hasLoaded(Class<?> type) {
      return findLoadedClass(type.getName()) != null;
    }
  }
}
