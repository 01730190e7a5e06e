package dev.latchkey.architecture;

import com.google.crypto.tink.Aead;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.AccessTarget.FieldAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.envelope.internal.DataKeys;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.Key;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A class holds the bytes of secret keys, can obtain them, or is called with them. */
final class ReachKeyMaterial extends ArchCondition<JavaClass> {

  private static final Pattern HOLDERS =
      Pattern.compile(
          "com\\.google\\.crypto\\.tink\\.(KeysetHandle(\\$.*)?|\\w*SecretKeyAccess|util\\.Secret\\w+"
              + "|proto\\..*|subtle\\.(\\w+Jce|Hkdf))|java\\.security\\.KeyPair");

  ReachKeyMaterial() {
    super("reach key material");
  }

  @Override
  public void check(JavaClass item, ConditionEvents events) {
    List<String> ways = ways(item).distinct().toList();
    events.add(
        new SimpleConditionEvent(
            item, !ways.isEmpty(), "%s reaches key material: %s".formatted(item.getName(), ways)));
  }

  private static Stream<String> ways(JavaClass item) {
    return Stream.of(
            item.getAccessesFromSelf().stream()
                .map(access -> access.getTarget())
                .filter(ReachKeyMaterial::yieldsKeyMaterial)
                .map(target -> target.getOwner().getSimpleName() + "." + target.getName()),
            item.getFields().stream()
                .filter(
                    field ->
                        field.getAllInvolvedRawTypes().stream().anyMatch(ReachKeyMaterial::holds))
                .map(field -> "field " + field.getName()),
            Stream.of("wraps keys").filter(way -> wrapsKeys(item)))
        .flatMap(ways -> ways);
  }

  /** Apart from the primitives that applications hold, each {@code Aead} encrypts keysets. */
  private static boolean wrapsKeys(JavaClass item) {
    return item.isAssignableTo(DataKeys.class)
        || (item.isAssignableTo(Aead.class) && !item.getPackageName().contains(".key.live"));
  }

  private static boolean yieldsKeyMaterial(AccessTarget target) {
    return target.isAnnotatedWith(AccessesKeyMaterial.class)
        || types(target).anyMatch(ReachKeyMaterial::holds)
        || is(target, KeyEncryptionKeys.class, "forKeyset")
        || is(target, KeyStore.class, "getKey")
        || is(target, KeyStore.class, "getEntry")
        || (is(target, Key.class, "getEncoded")
            && !target.getOwner().isAssignableTo(PublicKey.class));
  }

  private static boolean is(AccessTarget target, Class<?> owner, String method) {
    return target.getName().equals(method) && target.getOwner().isAssignableTo(owner);
  }

  private static Stream<JavaClass> types(AccessTarget target) {
    Stream<JavaClass> signature =
        target instanceof CodeUnitAccessTarget code
            ? Stream.concat(
                Stream.of(code.getRawReturnType()), code.getRawParameterTypes().stream())
            : Stream.of(((FieldAccessTarget) target).getRawType());
    return Stream.concat(Stream.of(target.getOwner()), signature);
  }

  private static boolean holds(JavaClass type) {
    return HOLDERS.matcher(type.getName()).matches()
        || type.isAssignableTo(PrivateKey.class)
        || (type.isAssignableTo(com.google.crypto.tink.Key.class)
            && type.getPackageName().startsWith("com.google.")
            && !type.getName().endsWith("PublicKey"));
  }
}
