package dev.latchkey.releases.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A database whose keysets are envelopes of AWS KMS. Moto cannot export its keys, so a small server
 * imitates KMS with one fixed key. Like KMS, it requires the encryption context to be the same.
 */
public final class AwsStore implements Store {

  private static final String ID = "1234abcd-12ab-34cd-56ef-1234567890ab";

  private static final String PLACE = "arn:aws:kms:eu-west-1:111122223333:";

  private static final String ARN = PLACE + "key/" + ID;

  private static final Map<String, String> CREDENTIALS =
      Map.of("aws.accessKeyId", "test", "aws.secretAccessKey", "test");

  private final DatabaseStore database;
  private final HttpServer server;

  private final AwsSigningAccount signingKeys = new AwsSigningAccount(PLACE);

  private volatile boolean deniesNewKeys;

  AwsStore(DatabaseStore database) throws IOException {
    this.database = database;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
    CREDENTIALS.forEach(System::setProperty);
  }

  public void denyNewKeys() {
    deniesNewKeys = true;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      int status = 200;
      Map<String, ?> response;
      try {
        response =
            answer(
                exchange.getRequestHeaders().getFirst("X-Amz-Target"),
                JsonMapper.shared().readTree(exchange.getRequestBody()));
      } catch (SecurityException ex) {
        status = 400;
        response = Map.of("__type", "AccessDeniedException");
      } catch (GeneralSecurityException ex) {
        status = 400;
        response = Map.of("__type", "InvalidCiphertextException");
      }
      byte[] body = JsonMapper.shared().writeValueAsBytes(response);
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Map<String, ?> answer(String operation, JsonNode request)
      throws GeneralSecurityException {
    if (deniesNewKeys && operation.equals("TrentService.CreateKey")) {
      throw new SecurityException();
    }
    if (signingKeys.has(request.path("KeyId").asString(""))) {
      return signingKeys.answer(operation, request);
    }
    Aead key = new AesGcmJce(new byte[32]);
    Map<String, String> sorted = new TreeMap<>();
    request
        .path("EncryptionContext")
        .forEachEntry((name, value) -> sorted.put(name, value.asString()));
    byte[] context = sorted.toString().getBytes(UTF_8);
    return switch (operation) {
      case "TrentService.GenerateDataKey" -> {
        byte[] dataKey = new byte[32];
        new SecureRandom().nextBytes(dataKey);
        yield Map.of(
            "KeyId", ARN, "Plaintext", dataKey, "CiphertextBlob", key.encrypt(dataKey, context));
      }
      case "TrentService.Decrypt" ->
          Map.of(
              "KeyId",
              ARN,
              "Plaintext",
              key.decrypt(request.get("CiphertextBlob").binaryValue(), context));
      case "TrentService.DescribeKey" ->
          Map.of(
              "KeyMetadata",
              Map.of("KeyId", ID, "Arn", ARN, "Enabled", true, "KeyState", "Enabled"));
      default -> signingKeys.answer(operation, request);
    };
  }

  @Override
  public Map<String, String> properties() {
    return database.with(
        Map.of(
            "latchkey.kms.type", "aws",
            "latchkey.kms.aws.region", "eu-west-1",
            "latchkey.kms.aws.endpoint", "http://127.0.0.1:" + server.getAddress().getPort()));
  }

  @Override
  public void save(Path recording) throws Exception {
    database.save(recording);
    signingKeys.save(recording);
  }

  @Override
  public void load(Path recording) throws Exception {
    database.load(recording);
    signingKeys.load(recording);
  }

  @Override
  public void close() {
    server.stop(0);
    CREDENTIALS.keySet().forEach(System::clearProperty);
  }
}
