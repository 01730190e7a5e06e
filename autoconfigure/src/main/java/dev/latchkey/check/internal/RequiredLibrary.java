package dev.latchkey.check.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * The versions that Latchkey supports of a library that an application or its BOMs select. A
 * library only counts if Latchkey uses it in that application, and if the name of its jar shows its
 * version.
 *
 * @param tooNew the first version that is known not to work
 * @param user the module that needs the library
 * @param group the module only needs the library if a property in this group is set
 */
public record RequiredLibrary(
    String name, Jar library, String lowest, @Nullable String tooNew, Jar user, String group) {

  private static final String ALWAYS = "";

  private static final Jar CORE = Jar.ofLatchkey("core", "key");

  private static final List<RequiredLibrary> ALL =
      List.of(
          new RequiredLibrary(
              "Spring Vault",
              new Jar(
                  "org.springframework.vault",
                  "spring-vault-core",
                  "org/springframework/vault/VaultException"),
              "4.0.4", // before it, a login with a RestClient sends no body
              null,
              Jar.ofLatchkey("vault", "vault"),
              "latchkey.vault"),
          new RequiredLibrary(
              "Tink",
              new Jar("com.google.crypto.tink", "tink", "com/google/crypto/tink/Aead"),
              "1.24.0",
              null,
              CORE,
              "latchkey.keysets"),
          new RequiredLibrary(
              "Protocol Buffers",
              new Jar("com.google.protobuf", "protobuf-java", "com/google/protobuf/Message"),
              "4.33.6",
              null,
              CORE,
              "latchkey.keysets"),
          new RequiredLibrary(
              "Hibernate",
              new Jar("org.hibernate.orm", "hibernate-core", "org/hibernate/Session"),
              "7.4",
              "8",
              Jar.ofLatchkey("jpa", "jpa"),
              ALWAYS),
          new RequiredLibrary(
              "AWS SDK",
              new Jar(
                  "software.amazon.awssdk", "kms", "software/amazon/awssdk/services/kms/KmsClient"),
              "2.31.59",
              null,
              Jar.ofLatchkey("kms-aws", "awskms"),
              "latchkey.kms"));

  /** The unsupported libraries of a class loader. Loads none of their classes. */
  public static List<LatchkeyException> problemsIn(ClassLoader loader, Environment environment) {
    return problems(
        jar -> Optional.ofNullable(loader.getResource(jar.type() + ".class")).map(URL::getPath),
        environment);
  }

  /** The unsupported libraries of a class path. Only the names of its entries matter. */
  public static List<LatchkeyException> problemsIn(String classPath, Environment environment) {
    return problems(
        jar -> Optional.of(classPath).filter(it -> jar.versionIn(it).isPresent()), environment);
  }

  private static List<LatchkeyException> problems(
      Function<Jar, Optional<String>> locations, Environment environment) {
    return ALL.stream()
        .filter(each -> each.isConfiguredIn(environment) && locations.apply(each.user).isPresent())
        .flatMap(
            each ->
                locations
                    .apply(each.library)
                    .flatMap(each.library::versionIn)
                    .flatMap(each::problemWith)
                    .stream())
        .toList();
  }

  private boolean isConfiguredIn(Environment environment) {
    return group.equals(ALWAYS) || EffectiveProperty.existsBelow(group, environment);
  }

  private Optional<LatchkeyException> problemWith(String found) {
    LibraryVersion version = new LibraryVersion(found);
    if (!version.isBefore(new LibraryVersion(lowest))
        && (tooNew == null || version.isBefore(new LibraryVersion(tooNew)))) {
      return Optional.empty();
    }
    String supported = lowest + " or later" + (tooNew == null ? "" : ", but not " + tooNew);
    return Optional.of(
        new LatchkeyException(
            "%s requires %s %s, found %s".formatted(user.artifact(), name, supported, found),
            ("Set the version of %s:%s in the dependency management of the build, where it takes"
                    + " precedence over imported BOMs.")
                .formatted(library.group(), library.artifact())));
  }

  /**
   * An artifact.
   *
   * @param type the path of a class in it
   */
  record Jar(String group, String artifact, String type) {

    static Jar ofLatchkey(String module, String folder) {
      return new Jar(
          "dev.latchkey", "latchkey-" + module, "dev/latchkey/%s/package-info".formatted(folder));
    }

    Optional<String> versionIn(String location) {
      Matcher name =
          Pattern.compile("(?<![\\w.-])" + artifact + "-(\\d+\\.[\\w.-]+?)\\.jar")
              .matcher(location);
      return name.find() ? Optional.of(name.group(1)) : Optional.empty();
    }
  }
}
