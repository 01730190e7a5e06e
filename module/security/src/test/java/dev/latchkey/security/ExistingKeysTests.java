package dev.latchkey.security;

import static dev.latchkey.security.Takeovers.PROPERTY;
import static dev.latchkey.security.Takeovers.TOKENS;
import static dev.latchkey.security.Takeovers.application;
import static dev.latchkey.security.Takeovers.issue;
import static dev.latchkey.security.Takeovers.keyIds;
import static dev.latchkey.security.Takeovers.published;
import static dev.latchkey.security.Takeovers.resource;
import static dev.latchkey.security.Takeovers.rsa;
import static dev.latchkey.security.Takeovers.secret;
import static dev.latchkey.security.Takeovers.sign;
import static dev.latchkey.security.Takeovers.subject;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.OctetSequenceKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.SignedJWT;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.store.StoreContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;

/**
 * Takes over the key of an application that signs with Nimbus alone. OpenSSL wrote the files in
 * {@code keys}, which are test data.
 */
@ExtendWith({OutputCaptureExtension.class, SharedRsaKeys.class})
@Tag("slow")
class ExistingKeysTests {

  private static final String SECRET = "canary".repeat(16);
  private static final String PASSWORD = "import-password=changeit";

  static Stream<Arguments> keys() throws Exception {
    RSAKey rsa = rsa();
    JWK named = new RSAKey.Builder(rsa).keyID("mine").build();
    JWK thumbprint = new RSAKey.Builder(rsa).keyIDFromThumbprint().build();
    JWK ec = new ECKeyGenerator(Curve.P_521).keyID("ec").generate();
    JWK oct = new OctetSequenceKeyGenerator(512).keyID("oct").generate();
    byte[] bytes = oct.toOctetSequenceKey().toByteArray();
    String base64 = Base64.getEncoder().encodeToString(bytes);
    JWK rs384 = new RSAKey.Builder(rsa).algorithm(JWSAlgorithm.RS384).build();
    return Stream.of(
        file("RS256_2048_F4", thumbprint, "rsa-pkcs8.pem"),
        file("PS256_2048_F4", named, "rsa.p12", PASSWORD, "import-alias=JWT", "import-kid=mine"),
        value("JWK with its own algorithm, and no kid", "ES256_RAW", rs384, rs384.toJSONString()),
        value("JWK of a curve", "ES512", ec, ec.toJSONString()),
        value("JWK of a secret", "HS256", oct, oct.toJSONString()),
        value(
            "JWK set",
            "ES512",
            ec,
            new JWKSet(List.of(named, ec)).toString(false),
            "import-alias=ec"),
        value("Base64", "HS512", oct, base64, "import-encoding=base64"),
        value(
            "Base64 for URLs",
            "HS384",
            oct,
            Base64URL.encode(bytes) + "\n",
            "import-encoding=base64"),
        value(
            "Base64 of JJWT",
            "HS256",
            secret(Arrays.copyOf(bytes, 63)),
            base64.substring(0, 86) + "!",
            "import-encoding=legacy-base64"),
        value("hex", "HS256", oct, HexFormat.of().formatHex(bytes), "import-encoding=hex"),
        value("text", "HS512", secret(SECRET.getBytes(UTF_8)), SECRET, "import-encoding=text"),
        value("only text", "HS256", secret((SECRET + " é!\n").getBytes(UTF_8)), SECRET + " é!\n"));
  }

  @ParameterizedTest
  @MethodSource("keys")
  void keepsOldTokensValidUntilTheKeyIsDisabled(
      String template, JWK old, String value, String[] properties) throws Exception {
    JWSAlgorithm algorithm =
        JWSAlgorithm.parse(
            old.getAlgorithm() != null ? old.getAlgorithm().getName() : template.substring(0, 5));
    List<String> tokens = List.of(sign(old, algorithm, null), sign(old, algorithm, old.getKeyID()));
    application(template, value, properties)
        .run(
            context -> {
              JwtDecoder decoder = context.getBean(JwtDecoder.class);
              KeysetOwner keyset =
                  context.getBean(RotationService.class).owned("tokens").orElseThrow();
              long imported = keyset.status().metadata().active().id();
              assertThat(subject(issue(context), List.of(old)))
                  .as("the previous version, and a cached JWK set")
                  .isEqualTo("new");

              assertThat(keyset.perform(KeyAction.ROTATE, null, true, "test")).isEmpty();

              assertThat(decoder.decode(issue(context)).getSubject()).isEqualTo("new");
              for (String token : tokens) {
                assertThat(decoder.decode(token).getSubject()).isEqualTo("old");
                if (!(old instanceof OctetSequenceKey)) {
                  assertThat(subject(token, published(context))).isEqualTo("old");
                }
              }

              assertThat(keyset.status().usage())
                  .hasEntrySatisfying(
                      imported, uses -> assertThat(uses.processedCount()).isEqualTo(tokens.size()));
              assertThat(keyset.perform(KeyAction.DISABLE, imported, true, "test"))
                  .get()
                  .asString()
                  .contains("are not counted");

              for (String token : tokens) {
                assertThatExceptionOfType(BadJwtException.class)
                    .isThrownBy(() -> decoder.decode(token));
              }
            });
  }

  @Test
  void opensAKeyStoreWithAPasswordThatIsLookedUp(@TempDir Path secrets, CapturedOutput output)
      throws Exception {
    Files.writeString(secrets.resolve("key-store"), "changeit");

    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Tokens.class)
            .web(WebApplicationType.NONE)
            .properties(
                "latchkey.store.type=memory",
                "latchkey.directory.root=" + secrets,
                "latchkey.security.jwt.keyset=tokens",
                TOKENS + "template=JWT_RS256_2048_F4",
                TOKENS + "import-from=classpath:keys/rsa.p12",
                TOKENS + "import-password=${dir@key-store#}")
            .run()) {
      String token = sign(rsa(), JWSAlgorithm.RS256, null);

      assertThat(context.getBean(JwtDecoder.class).decode(token).getSubject()).isEqualTo("old");
      assertThat(output).doesNotContain("changeit");
    }
  }

  @EnableAutoConfiguration
  static class Tokens {}

  static Stream<Named<byte[]>> formats() throws IOException {
    String pem = new String(resource("rsa-pkcs8.pem"), UTF_8);
    return Stream.of(
        named("PKCS#1", resource("rsa-pkcs1.pem")),
        named("PKCS#1 in DER", resource("rsa-pkcs1.der")),
        named("PKCS#1 without its frame", Base64.getEncoder().encode(resource("rsa-pkcs1.der"))),
        named("after a comment in Latin-1", ("Schlüssel\n" + pem).getBytes(ISO_8859_1)),
        named("DER", resource("rsa-pkcs8.der")),
        named("with a certificate", resource("rsa-with-certificate.pem")),
        named("encrypted", resource("rsa-encrypted.pem")),
        named("PKCS#12", resource("rsa.p12")),
        named("PKCS#12 in Base64", Base64.getMimeEncoder().encode(resource("rsa.p12"))),
        named("with escapes", pem.replace("\n", "\\n").getBytes(UTF_8)),
        named("with spaces", pem.replace("\n", " ").getBytes(UTF_8)),
        named("without its frame", pem.replaceAll("-----.*-----|\n", "").getBytes(UTF_8)),
        named("in Base64", Base64.getEncoder().encode(pem.getBytes(UTF_8))));
  }

  @ParameterizedTest
  @MethodSource("formats")
  void readsTheSameKeyFromEachFormat(byte[] content) throws Exception {
    assertThat(keyIds(content, "changeit"))
        .isEqualTo(keyIds(rsa().toJSONString().getBytes(UTF_8), null));
  }

  @Test
  void acceptsAnyKidOfAKeyThatWasImportedWithoutOne() throws Exception {
    JWK key = new ECKeyGenerator(Curve.P_256).generate();
    String token = sign(key, JWSAlgorithm.ES256, "unknown");
    application("ES256", key.toJSONString(), PROPERTY)
        .run(it -> assertThat(it.getBean(JwtDecoder.class).decode(token)).isNotNull());
  }

  @Test
  void verifiesWithTheOtherKeysOfAJwkSet() throws Exception {
    JWK active = new ECKeyGenerator(Curve.P_256).keyID("today").generate();
    JWK older = new ECKeyGenerator(Curve.P_384).keyID("before").generate();
    String token = sign(older, JWSAlgorithm.ES384, "before");
    String set = new JWKSet(List.of(older, active)).toString(false);
    application("ES256", set, PROPERTY, "import-alias=today")
        .run(it -> assertThat(it.getBean(JwtDecoder.class).decode(token)).isNotNull());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ec-sec1.pem", "ec-pkcs8.pem"})
  void readsAFileAsWindowsSavesIt(String name, @TempDir Path directory) throws Exception {
    Path file = Files.createTempFile(directory, "key", ".pem"); // only for its owner
    Files.writeString(file, new String(resource(name), UTF_8).replace("\n", "\r\n"), UTF_16);
    application("ES256", "", "import-from=file:" + file)
        .run(
            windows ->
                application("ES256", "", "import-from=classpath:keys/ec-sec1.pem")
                    .run(
                        it -> assertThat(subject(issue(windows), published(it))).isEqualTo("new")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM"})
  void saysHowToConvertAKeyFileInAnotherEncoding(Charset charset, @TempDir Path directory)
      throws Exception {
    Path file = Files.createTempFile(directory, "key", ".pem");
    Files.writeString(file, new String(resource("ec-sec1.pem"), UTF_8), charset);

    application("ES256", "", "import-from=file:" + file)
        .run(
            it ->
                assertThat(it.getStartupFailure())
                    .hasStackTraceContaining(file + " is not UTF-8 text: it has NUL bytes")
                    .hasStackTraceContaining("iconv -f"));
  }

  @Test
  void takesAShortSecretOnRequest() throws Exception {
    String signed =
        Base64URL.encode("{\"alg\":\"HS512\"}") + "." + Base64URL.encode("{\"sub\":\"old\"}");
    Mac mac = Mac.getInstance("HmacSHA512");
    mac.init(new SecretKeySpec("short!".getBytes(UTF_8), "HmacSHA512"));
    String token = signed + "." + Base64URL.encode(mac.doFinal(signed.getBytes(UTF_8)));
    application("HS512", "short!", PROPERTY, "import-short-secret=true")
        .run(
            context -> {
              assertThat(context.getBean(JwtDecoder.class).decode(token)).isNotNull();
              SignedJWT issued = SignedJWT.parse(issue(context));
              assertThat(issued.getSignature().decode())
                  .isEqualTo(mac.doFinal(issued.getSigningInput()));
            });
  }

  @Test
  void startsATestWithNewKeysWhenItLacksTheSecret() {
    application("HS512", "", "import-from=property:only.in.production")
        .withInitializer(
            context ->
                context
                    .getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource(StoreContext.TEST, Map.of())))
        .run(it -> assertThat(it.getBean(JwtDecoder.class).decode(issue(it))).isNotNull());
  }

  static Stream<Arguments> mistakes() throws Exception {
    String rs256 = "RS256_2048_F4";
    String keys = "import-from=classpath:keys/";
    JWK first = new ECKeyGenerator(Curve.P_256).keyID("a").generate();
    JWK second = new ECKeyGenerator(Curve.P_256).keyID("b").generate();
    return Stream.of(
        mistake("may be text or Base64", "import-encoding", "HS256", SECRET, PROPERTY),
        mistake(
            "is not in the encoding",
            "import-encoding",
            "HS256",
            SECRET,
            PROPERTY,
            "import-encoding=hex"),
        mistake(
            "7 bytes, but HS256 needs at least 32",
            "import-short-secret=true",
            "HS256",
            "canary!",
            PROPERTY),
        mistake(
            "is not set",
            "the name of a property",
            "HS256",
            SECRET,
            "import-from=property:${app.jwt.secret}"),
        mistake("Invalid", "'property:'", "HS256", SECRET, "import-from=${app.jwt.secret}"),
        mistake(
            "Invalid",
            "'property:'",
            "ES256",
            "",
            "import-from=file:" + first.toJSONString() + SECRET),
        mistake(
            "key for HS256, HS384, HS512",
            "JWT_HS256",
            "ES256",
            SECRET,
            PROPERTY,
            "import-encoding=text"),
        mistake("key for RS256", "JWT_RS256_2048_F4", "ES256", "", keys + "rsa-pkcs1.pem"),
        mistake("key for ES256", "JWT_ES256", "HS256", "", keys + "ec-sec1.pem"),
        mistake("contains no private key", "not a public key", rs256, "", keys + "rsa-public.pem"),
        mistake("RSA key of 1024 bits", "JwtDecoder of your own", rs256, "", keys + "rsa-1024.pem"),
        mistake("Tink cannot use", "JwtDecoder of your own", rs256, "", keys + "ed25519.pem"),
        mistake("needs a password", "import-password", rs256, "", keys + "rsa.p12"),
        mistake("needs a password", "import-password", rs256, "", keys + "rsa-encrypted.pem"),
        mistake(
            "does not open",
            "import-password",
            rs256,
            "",
            keys + "rsa.p12",
            "import-password=canary"),
        mistake(
            "no key named",
            "today: jwt",
            rs256,
            "",
            keys + "rsa.p12",
            PASSWORD,
            "import-alias=tls"),
        mistake(
            "several keys",
            "today: a, b",
            "ES256",
            new JWKSet(List.of(first, second)).toString(false),
            PROPERTY),
        mistake(
            "only the public part",
            "private keys",
            "ES256",
            first.toPublicJWK().toString(),
            PROPERTY),
        mistake("not valid JSON", "again", "HS256", "{\"kty\":\"oct\",\"k\":" + SECRET, PROPERTY),
        mistake("not a Tink keyset", "PEM", "ES256", SECRET + "!", PROPERTY),
        mistake("not a Tink keyset", "PEM", "ES256", "\n", PROPERTY),
        mistake("import-kid is set, but", "import-from", "ES256", "", "import-kid=mine"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void failsStartupWithTheFixAndWithoutTheSecret(
      String problem,
      String fix,
      String template,
      String value,
      String[] properties,
      CapturedOutput output) {
    application(template, value, properties)
        .run(
            context -> {
              Throwable failure = context.getStartupFailure();
              assertThat(NestedExceptionUtils.getMostSpecificCause(failure))
                  .hasMessageContaining(problem)
                  .isInstanceOfSatisfying(
                      LatchkeyException.class, it -> assertThat(it.action()).contains(fix));
              StringWriter trace = new StringWriter();
              failure.printStackTrace(new PrintWriter(trace));
              assertThat(trace + output.getAll()).doesNotContain("canary");
            });
  }

  private static Arguments file(String template, JWK key, String name, String... properties) {
    String[] all = with("import-from=classpath:keys/" + name, properties);
    return argumentSet(name, template, key, "", all);
  }

  private static Arguments value(
      String name, String template, JWK key, String value, String... properties) {
    return argumentSet(name, template, key, value, with(PROPERTY, properties));
  }

  private static Arguments mistake(
      String problem, String fix, String template, String value, String... properties) {
    return argumentSet(problem, problem, fix, template, value, properties);
  }

  private static String[] with(String first, String[] others) {
    return Stream.concat(Stream.of(first), Stream.of(others)).toArray(String[]::new);
  }
}
