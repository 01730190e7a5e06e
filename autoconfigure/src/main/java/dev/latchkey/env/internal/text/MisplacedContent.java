package dev.latchkey.env.internal.text;

import dev.latchkey.LatchkeyException;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.InputStream;
import java.net.URL;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.AbstractResource;
import org.springframework.core.io.Resource;

/**
 * Replaces a resource whose location is the content of a secret file. Like that resource, it does
 * not exist, and fails only the code that needs it. Its errors leave out the location.
 */
public final class MisplacedContent extends AbstractResource {

  public static final String ADVICE =
      "If a secret is the content of a file, and its property expects a location, store the file in"
          + " Base64 on one line, and write base64:${vault@path#field}.";

  /** Several lines, PEM, an SSH key, JSON or XML, or a long text in Base64. */
  private static final Pattern CONTENT =
      Pattern.compile(
          "\\n|-----BEGIN|^ssh-\\w+ AAAA|^(?:file:|classpath:)?(?:[{\\[<]|[\\w+/-]{256,}=*$)"
              + "|^(?:classpath:)?[\\w+-][\\w+/-]{31,}=*$");

  private final String place;

  private MisplacedContent(String place) {
    this.place = place;
  }

  /**
   * Returns a replacement for a resource, or the resource itself if its location may be a real one.
   *
   * @param location a text that contains a secret
   * @param place the property, field or parameter that receives the resource
   */
  public static Resource insteadOf(Resource resource, String location, String place) {
    if (!CONTENT.matcher(location.trim()).find() || exists(resource)) {
      return resource;
    }
    MisplacedContent replacement = new MisplacedContent(place);
    // Code that only asks whether the resource exists fails with a message of its own.
    LoggerFactory.getLogger(MisplacedContent.class).warn("{}. {}", replacement.problem(), ADVICE);
    return replacement;
  }

  /** Returns what to add to the fix for a secret that cannot be converted to a type. */
  public static String adviceFor(ResolvableType type) {
    return type.toString().contains(Resource.class.getPackageName()) ? " " + ADVICE : "";
  }

  private static boolean exists(Resource resource) {
    try {
      return resource.exists();
    } catch (IllegalArgumentException invalidPath) {
      return false;
    }
  }

  @Override
  public boolean exists() {
    return false;
  }

  @Override
  public InputStream getInputStream() throws FileNotFoundException {
    throw notFound();
  }

  @Override
  public URL getURL() throws FileNotFoundException {
    throw notFound();
  }

  @Override
  public File getFile() throws FileNotFoundException {
    throw notFound();
  }

  @Override
  public String getFilename() {
    return SecretMask.MASK;
  }

  @Override
  public String getDescription() {
    return "resource [the secret for %s]".formatted(place);
  }

  private String problem() {
    return "The secret for %s is not the location of a resource".formatted(place);
  }

  private FileNotFoundException notFound() {
    FileNotFoundException failure = new FileNotFoundException(problem());
    failure.initCause(new LatchkeyException(problem(), ADVICE));
    return failure;
  }
}
