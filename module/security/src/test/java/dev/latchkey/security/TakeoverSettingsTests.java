package dev.latchkey.security;

import static dev.latchkey.security.Takeovers.PROPERTY;
import static dev.latchkey.security.Takeovers.TOKENS;
import static dev.latchkey.security.Takeovers.application;
import static dev.latchkey.security.Takeovers.issue;
import static dev.latchkey.security.Takeovers.published;
import static dev.latchkey.security.Takeovers.secret;
import static dev.latchkey.security.Takeovers.sign;
import static dev.latchkey.security.Takeovers.subject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Named.named;

import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.google.crypto.tink.jwt.RawJwt;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.OctetSequenceKeyGenerator;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jwt.SignedJWT;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.store.internal.ImportProblems;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;

/** Settings of an import that are guessed, checked with a token, or corrected too late. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class TakeoverSettingsTests {

  private static final String SECRET = "canary".repeat(16);
  private static final String TEXT = "import-encoding=text";
  private static final String SAMPLE = "import-sample-token=";

  private final MemoryKeysetStore store = new MemoryKeysetStore(Clock.systemUTC());
  private final MemoryKeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();

  @Test
  void leadsToTheSettingsOfASampleTokenWithoutPrintingIt(CapturedOutput output) throws Exception {
    String token = sign(secret(Base64.getDecoder().decode(SECRET)), JWSAlgorithm.HS512, "mine");
    String sample = SAMPLE + "Bearer " + token + "\n";
    String base64 = "import-encoding=base64";

    assertThat(failure("HS256", SECRET, sample)).contains(TOKENS + base64);
    assertThat(failure("HS256", SECRET, sample, TEXT)).contains(TOKENS + base64);
    assertThat(failure("HS256", SECRET, sample, base64)).contains(TOKENS + "template=JWT_HS512.");
    assertThat(failure("HS512", SECRET, sample, base64, "import-kid=typo")).contains("import-kid");
    assertThat(failure("HS512", "x" + SECRET, sample, base64)).contains("same environment");
    assertThat(failure("HS512", SECRET, SAMPLE + token.substring(3), base64)).contains("not a JWT");
    assertThat(problems("HS512", SECRET, sample, base64)).isEmpty();

    assertThat(output)
        .contains("the imported key verifies import-sample-token")
        .doesNotContain("canary")
        .doesNotContain(token.split("\\.", -1));
  }

  @Test
  void requiresTheKidOfASampleTokenForAKeyThatIsPublished() throws Exception {
    JWK key = new ECKeyGenerator(Curve.P_256).generate();
    String named = sign(key, JWSAlgorithm.ES256, "mine");
    String thumbprint = key.computeThumbprint().toString();

    assertThat(
            failure(
                "ES256_RAW", key.toString(), SAMPLE + sign(key, JWSAlgorithm.ES256, thumbprint)))
        .contains("import-kid");
    assertThat(failure("ES256", key.toString(), SAMPLE + named)).contains("import-kid");
    assertThat(
            problems("ES256", key.toString(), SAMPLE + sign(key, JWSAlgorithm.ES256, thumbprint)))
        .isEmpty();
    assertThat(problems("ES256", key.toString(), "import-kid=" + thumbprint)).isEmpty();
    assertThat(problems("ES256", key.toString(), SAMPLE + named))
        .as("the keyset exists")
        .contains("import-kid");
  }

  @ParameterizedTest
  @CsvSource({
    "HS512, import-encoding=text, 'for HS256, but the template or the JWK now says HS512'",
    "HS256, import-kid=mine, 'with no kid, but import-kid'",
    "HS256, import-encoding=base64, does NOT hold"
  })
  void reportsASettingThatIsCorrectedAfterTheImport(
      String template, String setting, String problem, CapturedOutput output) {
    assertThat(problems("HS256", SECRET, TEXT)).isEmpty();

    assertThat(problems(template, SECRET, TEXT, setting)).contains(problem, "another name");
    assertThat(output).contains(problem).doesNotContain("holds the keys", "canary");
    assertThat(problems("HS256", SECRET, TEXT)).isEmpty();
  }

  @Test
  void reportsACorrectedAliasButNoRotation() throws Exception {
    JWK second = jwk("b", KeyOperation.SIGN);
    String set = new JWKSet(List.of(jwk("a", KeyOperation.SIGN), second)).toString(false);
    assertThat(
            failure("HS256", set, "import-alias=a", SAMPLE + sign(second, JWSAlgorithm.HS256, "b")))
        .contains("import-alias names another key");
    restarted("HS256", set, "import-alias=a")
        .run(
            context ->
                context
                    .getBean(RotationService.class)
                    .owned("tokens")
                    .orElseThrow()
                    .perform(KeyAction.ROTATE, null, true, "test"));

    assertThat(problems("HS256", set, "import-alias=a")).isEmpty();
    assertThat(problems("HS256", set, "import-alias=b")).contains("as a retired key");
  }

  @Test
  void warnsOfAGuessedEncodingUntilItIsSetOrProven(CapturedOutput output) throws Exception {
    String text = SECRET + "!";

    assertThat(problems("HS256", text)).contains("is read as text", TOKENS + "import-encoding");
    assertThat(output).contains("is read as text").doesNotContain("canary");
    assertThat(problems("HS256", text, TEXT)).isEmpty();
    assertThat(
            problems(
                "HS256",
                text,
                SAMPLE + sign(secret(text.getBytes(UTF_8)), JWSAlgorithm.HS256, null)))
        .isEmpty();
  }

  @Test
  void warnsThatAnUnnamedKeyGetsANameAndSaysHowToPrepareVerifiers() throws Exception {
    ECKey key = new ECKeyGenerator(Curve.P_256).generate();
    String thumbprint = key.computeThumbprint().toString();
    String der = Base64.getEncoder().encodeToString(key.toPrivateKey().getEncoded());
    JWK prepared = new ECKey.Builder(key).keyID(thumbprint).build();

    assertThat(problems("ES256", key.toString())).contains("has no 'kid' today", thumbprint);
    assertThat(problems("ES256", der, SAMPLE + sign(key, JWSAlgorithm.ES256, null)))
        .contains(thumbprint);
    assertThat(problems("ES256", key.toString(), "import-kid=" + thumbprint)).isEmpty();
    restarted("ES256", der)
        .run(context -> assertThat(subject(issue(context), List.of(prepared))).isEqualTo("new"));
  }

  @Test
  void signsWithoutAKidOnceTheTemplateOfAnImportedKeyIsRaw() throws Exception {
    ECKey key = new ECKeyGenerator(Curve.P_256).generate();
    String der = Base64.getEncoder().encodeToString(key.toPrivateKey().getEncoded());
    List<String> named = new ArrayList<>();
    restarted("ES256", der).run(context -> named.add(issue(context)));
    assertThatExceptionOfType(BadJOSEException.class)
        .isThrownBy(() -> subject(named.get(0), List.of(key)));

    restarted("ES256_RAW", der)
        .run(
            context -> {
              RawJwt claims = RawJwt.newBuilder().setSubject("new").withoutExpiration().build();
              String ofTink =
                  context
                      .getBean(KeysetRegistry.class)
                      .primitive("tokens", JwtPublicKeySign.class)
                      .signAndEncode(claims);
              assertThat(subject(ofTink, List.of(key))).isEqualTo("new");
              assertThat(subject(issue(context), List.of(key))).isEqualTo("new");
              for (String token : List.of(named.get(0), issue(context))) {
                assertThat(context.getBean(JwtDecoder.class).decode(token).getSubject())
                    .isEqualTo("new");
                assertThat(subject(token, published(context))).isEqualTo("new");
              }
            });
    restarted("ES256", der)
        .run(
            context ->
                assertThat(SignedJWT.parse(issue(context)).getHeader().getKeyID())
                    .isEqualTo(key.computeThumbprint().toString()));
  }

  @Test
  void startsWithASampleTokenThatIsLeftOver(CapturedOutput output) {
    application("HS256", "", SAMPLE + "canary").run(context -> assertThat(context).hasNotFailed());

    assertThat(output).doesNotContain("canary");
  }

  @Test
  void warnsOfBase64ThatDecodersReadDifferently() {
    assertThat(problems("HS256", "--" + SECRET, "import-encoding=base64")).contains("Base64URL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"# production\n", "// {old}\r\n", "/* keys */ "})
  void readsAJwkSetAfterACommentAndFollowsItsKeyOps(String comment) throws Exception {
    JWK encrypting = jwk("e", KeyOperation.ENCRYPT);
    JWK verifying = jwk("v", KeyOperation.VERIFY);
    JWK signing = jwk("s", KeyOperation.SIGN);
    String set = comment + new JWKSet(List.of(encrypting, verifying, signing)).toString(false);

    restarted("HS256", set)
        .run(
            context -> {
              JwtDecoder decoder = context.getBean(JwtDecoder.class);
              assertThat(subject(issue(context), List.of(signing))).isEqualTo("new");
              assertThat(decoder.decode(sign(verifying, JWSAlgorithm.HS256, "v")).getSubject())
                  .isEqualTo("old");
              assertThatExceptionOfType(BadJwtException.class)
                  .isThrownBy(() -> decoder.decode(sign(encrypting, JWSAlgorithm.HS256, "e")));
            });
  }

  @Test
  void warnsIfTheOnlyKeyIsNotMeantToSign() throws Exception {
    assertThat(problems("HS256", jwk("e", KeyOperation.ENCRYPT).toString())).contains("key_ops");
  }

  private static JWK jwk(String kid, KeyOperation operation) throws JOSEException {
    return new OctetSequenceKeyGenerator(256)
        .keyID(kid)
        .keyOperations(Set.of(operation))
        .generate();
  }

  private String problems(String template, String value, String... settings) {
    StringBuilder texts = new StringBuilder();
    restarted(template, value, settings)
        .run(
            context ->
                context
                    .getBean(ImportProblems.class)
                    .problems()
                    .forEach(problem -> texts.append(problem.text())));
    return texts.toString();
  }

  /** Also prints the failure, as an application does. */
  private String failure(String template, String value, String... settings) {
    StringWriter trace = new StringWriter();
    restarted(template, value, settings)
        .run(
            context ->
                assertThat(context).getFailure().actual().printStackTrace(new PrintWriter(trace)));
    trace.toString().lines().filter(line -> !line.startsWith("\t")).forEach(System.out::println);
    return trace.toString();
  }

  private ApplicationContextRunner restarted(String template, String value, String... settings) {
    return application(template, value, settings)
        .withPropertyValues(
            TOKENS + PROPERTY,
            "spring.application.name=shop",
            "latchkey.owner=shop",
            "latchkey.store.type=bean",
            "latchkey.kms.type=bean")
        .withBean(MemoryKeysetStore.class, () -> store)
        .withBean(MemoryKeyEncryptionKeys.class, () -> kms);
  }
}
