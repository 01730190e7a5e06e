package dev.latchkey.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.jks.JksSslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreDetails;
import org.springframework.util.FileSystemUtils;

/** A self-signed certificate for {@code localhost}, in a temporary key store. */
record LocalCertificate(Path store) implements AutoCloseable {

  private static final String PASSWORD = "changeit";

  static LocalCertificate create() throws IOException, InterruptedException {
    Path store = Files.createTempDirectory("latchkey-tls").resolve("localhost.jks");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-dname", "CN=localhost", "-ext", "san=dns:localhost"));
    // unlike PKCS #12, JKS lets a client read the certificate without deriving a key
    command.addAll(List.of("-storetype", "JKS", "-keystore", store.toString()));
    command.addAll(List.of("-storepass", PASSWORD, "-keypass", PASSWORD));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    List<String> output = keytool.inputReader().lines().toList();
    if (keytool.waitFor() != 0) {
      throw new IllegalStateException(String.join("\n", output));
    }
    return new LocalCertificate(store);
  }

  SSLContext serverContext() {
    JksSslStoreDetails keys =
        new JksSslStoreDetails("JKS", null, store.toUri().toString(), PASSWORD);
    return SslBundle.of(new JksSslStoreBundle(keys, null)).createSslContext();
  }

  /** The options with which a JVM trusts the certificate. */
  List<String> trustOptions() {
    return List.of("-Djavax.net.ssl.trustStore=" + store, "-Djavax.net.ssl.trustStoreType=JKS");
  }

  @Override
  public void close() throws IOException {
    FileSystemUtils.deleteRecursively(store.getParent());
  }
}
