package dev.latchkey.store;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.Modules;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.internal.UnansweredReferences;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the providers of the store and the KMS that {@code latchkey.store.type} and {@code
 * latchkey.kms.type} name, or the defaults.
 */
record StoreProviders(List<StoreProvider> stores, List<KmsProvider> kms) {

  private static final String STORE = "latchkey.store";
  private static final String KMS = "latchkey.kms";

  /** The providers of the class path, those of the application included. */
  static StoreProviders load() {
    SpringFactoriesLoader factories =
        SpringFactoriesLoader.forDefaultResourceLocation(ClassUtils.getDefaultClassLoader());
    return new StoreProviders(
        factories.load(StoreProvider.class), factories.load(KmsProvider.class));
  }

  Backend open(StoreContext context) {
    StoreProvider store = store(context);
    KmsProvider keys = kms(store, context);
    ObservedCalls calls = context.connections().calls();
    try {
      return new Backend(
          store.type(),
          store.isShared(),
          calls.observe(KeysetStore.class, store.type(), store.open(context)),
          calls.observe(KeyEncryptionKeys.class, keys.type(), keys.open(context)),
          stores.stream()
              .map(each -> secrets(each, each == store, context))
              .filter(Objects::nonNull)
              .findFirst()
              .orElseGet(
                  () ->
                      new UnansweredReferences(
                          SecretReference.VAULT,
                          "the store '%s' holds keysets only, and latchkey.vault.uri is not set"
                              .formatted(store.type()),
                          "Set latchkey.vault.uri to the address of the server that has the"
                              + " secret. Without a server, set latchkey.sealed-file.")),
          policies(store, keys, context),
          context.connections());
    } catch (RuntimeException ex) {
      context.connections().close();
      throw ex;
    }
  }

  private static @Nullable SecretSource secrets(
      StoreProvider provider, boolean storesKeysets, StoreContext context) {
    SecretSource source = provider.secrets(context, storesKeysets);
    return source == null
        ? null
        : context.connections().calls().observe(SecretSource.class, provider.type(), source);
  }

  /**
   * Access policies for an application that need not run here. A developer's machine may use a
   * store without policies: the first store that has any counts then.
   */
  StorePolicies policies(StoreContext context) {
    String type = bind(STORE, LatchkeyStoreProperties.class, context).type();
    StoreProvider store =
        stores.stream()
            .filter(each -> each.policies(context, true) != StorePolicies.NONE)
            .min(Comparator.comparing(each -> !each.type().equalsIgnoreCase(type)))
            .orElse(null);
    return store == null
        ? SecretSources.policies(context)
        : policies(store, kms(store, context), context);
  }

  private StorePolicies policies(StoreProvider store, KmsProvider keys, StoreContext context) {
    return Stream.concat(
            stores.stream().map(each -> each.policies(context, each == store)),
            Stream.of(keys.policies(context), SecretSources.policies(context)))
        .distinct()
        .reduce(StorePolicies.NONE, StorePolicies::and);
  }

  private StoreProvider store(StoreContext context) {
    String type = bind(STORE, LatchkeyStoreProperties.class, context).type();
    return type != null
        ? named(type, STORE, stores, StoreProvider::type, context.environment())
        : stores.stream()
            .filter(each -> each.isDefault(context))
            .findFirst()
            .orElseThrow(StoreProviders::noStore);
  }

  private KmsProvider kms(StoreProvider store, StoreContext context) {
    String type = bind(KMS, LatchkeyKmsProperties.class, context).type();
    ConfigurableEnvironment environment = context.environment();
    if (!StringUtils.hasText(type)
        || (store instanceof MemoryStoreProvider
            && ProcessKind.isSpringTest(environment)
            && EffectiveProperty.outranks(StoreChoice.STORE, StoreChoice.KMS, environment))) {
      type = store.defaultKms();
    }
    if (type == null) {
      throw new LatchkeyException(
          "latchkey.kms.type is not set, but latchkey.store.type=%s requires it"
              .formatted(store.type()),
          """
          Choose the service whose keys encrypt the keysets. A Transit engine of Vault:

              latchkey.kms.type=transit
              latchkey.vault.uri=https://vault.example.org:8200

          AWS KMS, with the dependency dev.latchkey:latchkey-kms-aws:

              latchkey.kms.type=aws
              latchkey.kms.aws.key-id=alias/latchkey/{owner}/{keyset}

          An HSM, with the dependency dev.latchkey:latchkey-kms-pkcs11:

              latchkey.kms.type=pkcs11
              latchkey.kms.pkcs11.library=/usr/lib/softhsm/libsofthsm2.so
              latchkey.kms.pkcs11.pin-file=/run/secrets/hsm-pin

          One master key for all instances, from `latchkey secret keygen`:

              latchkey.kms.type=master-key
              latchkey.master-key-file=/run/secrets/master-key

          A key file, for one machine and for development:

              latchkey.kms.type=file\
          """);
    }
    return named(type, KMS, kms, KmsProvider::type, environment);
  }

  /** In memory, the settings of the stores and KMSs that a test replaces need not resolve. */
  private static <T> T bind(String group, Class<T> type, StoreContext context) {
    return StoreChoice.isInMemory(context.environment())
        ? Binder.get(context.environment()).bindOrCreate(group, type)
        : context.bind(group, type);
  }

  private static <T> T named(
      String type,
      String group,
      List<T> providers,
      Function<T, String> typeOf,
      ConfigurableEnvironment environment) {
    return providers.stream()
        .filter(each -> typeOf.apply(each).equals(type.toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(
            () -> unknown(type, group, providers.stream().map(typeOf).toList(), environment));
  }

  private static LatchkeyException unknown(
      String type, String group, List<String> known, ConfigurableEnvironment environment) {
    String module = Modules.of(group + "." + type.toLowerCase(Locale.ROOT)).orElse(null);
    String property = group + ".type";
    if (module != null) {
      return new LatchkeyException(
          EffectiveProperty.withOrigin(
              "%s=%s needs a module that is not on the class path".formatted(property, type),
              property,
              environment),
          "Add the dependency %s.".formatted(module));
    }
    return new LatchkeyException(
        "%s: expected %s"
            .formatted(
                EffectiveProperty.withOrigin(
                    "Invalid %s '%s'".formatted(property, type), property, environment),
                listed(known)),
        "Set it to one of these, or add the module for another type, such as"
            + " dev.latchkey:latchkey-vault.");
  }

  /** The one for tests is asked first, but mentioned last. */
  private static String listed(List<String> types) {
    return types.size() == 1
        ? types.get(0)
        : String.join(", ", types.subList(1, types.size())) + " or " + types.get(0);
  }

  private static LatchkeyException noStore() {
    return new LatchkeyException(
        "No store is configured",
        "Add dev.latchkey:latchkey-vault and latchkey.vault.uri. Without a server, add"
            + " dev.latchkey:latchkey-store-jdbc and dev.latchkey:latchkey-sealed, and set"
            + " latchkey.store.type=jdbc and latchkey.kms.type=master-key. For development, add"
            + " dev.latchkey:latchkey-file; in tests, set latchkey.store.type=memory.");
  }
}
