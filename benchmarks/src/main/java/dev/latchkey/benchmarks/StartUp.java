package dev.latchkey.benchmarks;

import dev.latchkey.benchmarks.StartUpRounds.Application;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.MotoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.software.SoftHsm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;

/**
 * Measures what the starter adds to startup, compared with Spring Cloud Vault reading the same
 * paths, and the requests to the server. Also measures what keysets in a database add, with AWS KMS
 * and with an HSM. The first argument is the number of rounds (default: 9), in each of which every
 * application is started once. With the second argument, applications read only that many paths,
 * and with the third, only with that latency in milliseconds. The fourth is a regular expression
 * that finds the names of the applications to measure.
 */
public final class StartUp {

  static final String KMS_KEY = "alias/latchkey/shop/orders";

  private static final List<Integer> PATHS = List.of(1, 20, 50);
  private static final List<Duration> LATENCIES = List.of(Duration.ZERO, Duration.ofMillis(20));

  private static final List<String> DATABASE =
      List.of("latchkey-aws-secrets-", "latchkey-store-jdbc", "latchkey-kms-", "spring-boot-jdbc-");

  /** What other benchmarks need, and no application gets with the starter. */
  private static final List<String> UNUSED =
      List.of("spring-cloud-", "latchkey-jwks-", "latchkey-reencryption-", "latchkey-test-");

  private static final List<String> LATCHKEY = List.of("latchkey-", "tink-");
  private static final List<String> ALL =
      List.of("latchkey-", "tink-", "spring-cloud-", "spring-vault-");

  private static final List<String> ALL_BUT_TINK =
      List.of("latchkey-", "spring-cloud-", "spring-vault-");
  private static final String KEYSET = "--latchkey.keysets.orders.template=AES256_GCM";

  private StartUp() {}

  public static void main(String[] arguments)
      throws IOException, InterruptedException, GeneralSecurityException {
    StartUpRounds rounds =
        new StartUpRounds(
            arguments.length == 0 ? 9 : Integer.parseInt(arguments[0]),
            Pattern.compile(arguments.length < 4 ? "" : arguments[3]),
            null);
    List<Integer> paths = arguments.length < 2 ? PATHS : List.of(Integer.valueOf(arguments[1]));
    List<Duration> latencies =
        arguments.length < 3 ? LATENCIES : List.of(Duration.ofMillis(Long.parseLong(arguments[2])));
    try (BaoServer server = BaoServer.start();
        DistantServer distant = DistantServer.before(server.uri())) {
      for (int path = 0; path < 50; path++) {
        server.post(
            "secret/data/path" + path, Map.of("data", Map.of("app.value" + path, "v" + path)));
      }
      server.post("sys/mounts/transit", Map.of("type", "transit"));
      rounds.through(distant).measure(vault(distant, server.rootToken(), paths, latencies));
    }
    try (PostgresServer database = PostgresServer.start();
        MotoServer moto = MotoServer.start();
        DistantAws aws = DistantAws.before(moto.uri(), Collections.max(latencies))) {
      rounds.measure(databases(database.url(), moto.uri()));
      int secrets = Math.min(20, Collections.max(paths));
      rounds.measure(otherSources(secrets, moto.uri(), aws));
    }
  }

  private static List<Application> vault(
      DistantServer distant, String token, List<Integer> paths, List<Duration> latencies) {
    List<Application> applications = new ArrayList<>();
    applications.add(new Application("empty", concat(ALL, DATABASE), Duration.ZERO, List.of()));
    applications.add(
        new Application(
            "Latchkey, file store, 1 keyset",
            concat(UNUSED, DATABASE),
            Duration.ZERO,
            List.of(
                KEYSET, "--latchkey.store.type=file", "--latchkey.store.file.directory=store")));
    for (Duration latency : latencies) {
      for (int count : paths) {
        applications.add(latchkey(distant, token, count, latency, null));
        applications.add(springCloud(distant, token, count, latency));
      }
      applications.add(
          latchkey(distant, token, Math.min(20, Collections.max(paths)), latency, KEYSET));
    }
    return applications;
  }

  private static Application latchkey(
      DistantServer distant, String token, int paths, Duration latency, @Nullable String keyset) {
    List<String> arguments = new ArrayList<>();
    arguments.add("--spring.application.name=shop");
    arguments.add("--latchkey.vault.uri=" + distant.uri());
    arguments.add("--latchkey.vault.token=" + token);
    for (int path = 0; path < paths; path++) {
      arguments.add("--app.value%1$d=${vault@secret/path%1$d#app.value%1$d}".formatted(path));
    }
    if (keyset != null) {
      arguments.add(keyset);
    }
    String name = "Latchkey, %d paths%s".formatted(paths, keyset == null ? "" : ", 1 keyset");
    return new Application(name, concat(UNUSED, DATABASE), latency, arguments);
  }

  private static Application springCloud(
      DistantServer distant, String token, int paths, Duration latency) {
    return new Application(
        "Spring Cloud Vault, %d paths".formatted(paths),
        concat(LATCHKEY, DATABASE),
        latency,
        List.of(
            "--spring.application.name=shop",
            "--spring.cloud.compatibility-verifier.enabled=false",
            "--spring.cloud.vault.uri=" + distant.uri(),
            "--spring.cloud.vault.token=" + token,
            "--spring.config.import="
                + IntStream.range(0, paths)
                    .mapToObj(path -> "vault://secret/path" + path)
                    .collect(Collectors.joining(","))));
  }

  private static List<Application> databases(String url, URI moto) {
    try (KmsClient kms =
        KmsClient.builder()
            .region(Region.EU_WEST_1)
            .endpointOverride(moto)
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "secret")))
            .build()) {
      String key = kms.createKey().keyMetadata().keyId();
      kms.createAlias(it -> it.aliasName(KMS_KEY).targetKeyId(key));
    }
    List<String> dataSource =
        List.of(
            "--spring.application.name=shop",
            "--spring.datasource.url=" + url,
            "--spring.datasource.username=postgres");
    List<String> keysets =
        concat(
            dataSource,
            List.of(
                KEYSET,
                "--latchkey.store.type=jdbc",
                "--latchkey.store.jdbc.initialize-schema=always"));
    return List.of(
        new Application("empty, with a DataSource", ALL, Duration.ZERO, dataSource),
        new Application(
            "Tink and AWS SDK alone, 1 keyset",
            ALL_BUT_TINK,
            Duration.ZERO,
            concat(dataSource, List.of("--alone.endpoint=" + moto))),
        new Application(
            "Latchkey, database and AWS KMS, 1 keyset",
            concat(UNUSED, List.of("latchkey-kms-pkcs11", "latchkey-aws-secrets-")),
            Duration.ZERO,
            concat(
                keysets,
                List.of(
                    "--latchkey.store.jdbc.table=with_aws",
                    "--latchkey.kms.type=aws",
                    "--latchkey.kms.aws.region=eu-west-1",
                    "--latchkey.kms.aws.endpoint=" + moto))),
        new Application(
            "Tink and SunPKCS11 alone, 1 keyset",
            ALL_BUT_TINK,
            Duration.ZERO,
            concat(
                dataSource,
                List.of(
                    "--alone.library=" + SoftHsm.shared().library(),
                    "--alone.pin-file=" + SoftHsm.shared().pinFile()))),
        new Application(
            "Latchkey, database and HSM, 1 keyset",
            concat(UNUSED, List.of("latchkey-kms-aws", "latchkey-aws-")),
            Duration.ZERO,
            concat(
                keysets,
                List.of(
                    "--latchkey.store.jdbc.table=with_hsm",
                    "--latchkey.kms.type=pkcs11",
                    "--latchkey.kms.pkcs11.library=" + SoftHsm.shared().library(),
                    "--latchkey.kms.pkcs11.pin-file=" + SoftHsm.shared().pinFile()))));
  }

  /** Applications with secrets in mounted files, and in an imitated AWS. */
  private static List<Application> otherSources(int secrets, URI moto, DistantAws distant)
      throws IOException {
    Path root = Files.createTempDirectory("latchkey-secrets");
    List<String> files = new ArrayList<>(List.of("--latchkey.directory.root=" + root));
    List<String> aws = new ArrayList<>(List.of("--latchkey.aws.region=eu-west-1"));
    try (SecretsManagerClient manager =
        SecretsManagerClient.builder()
            .region(Region.EU_WEST_1)
            .endpointOverride(moto)
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "secret")))
            .build()) {
      for (int i = 0; i < secrets; i++) {
        String name = "path" + i;
        Files.writeString(root.resolve(name), "v" + i);
        manager.createSecret(it -> it.name(name).secretString("v"));
        files.add("--app.value%d=${dir@%s#}".formatted(i, name));
        aws.add("--app.value%d=${aws@%s#}".formatted(i, name));
      }
    }
    List<String> notForAws = concat(UNUSED, DATABASE.subList(1, DATABASE.size()));
    return List.of(
        new Application("empty", concat(ALL, DATABASE), Duration.ZERO, List.of()),
        new Application(
            "Latchkey, %d mounted files".formatted(secrets),
            concat(UNUSED, DATABASE),
            Duration.ZERO,
            files),
        new Application(
            "AWS SDK alone, %d secrets".formatted(secrets),
            concat(ALL, DATABASE),
            Duration.ZERO,
            List.of("--alone.endpoint=" + moto, "--alone.secrets=" + secrets)),
        new Application(
            "Latchkey, %d secrets in AWS".formatted(secrets),
            notForAws,
            Duration.ZERO,
            concat(aws, List.of("--latchkey.aws.endpoint=" + moto))),
        new Application(
            "AWS SDK alone, %d secrets, TLS".formatted(secrets),
            concat(ALL, DATABASE),
            distant.latency(),
            List.of("--alone.endpoint=" + distant.uri(), "--alone.secrets=" + secrets),
            List.of(distant.trustOption())),
        new Application(
            "Latchkey, %d secrets in AWS, TLS".formatted(secrets),
            notForAws,
            distant.latency(),
            concat(aws, List.of("--latchkey.aws.endpoint=" + distant.uri())),
            List.of(distant.trustOption())));
  }

  private static List<String> concat(List<String> one, List<String> two) {
    return Stream.concat(one.stream(), two.stream()).toList();
  }
}
