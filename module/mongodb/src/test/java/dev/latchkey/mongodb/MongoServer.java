package dev.latchkey.mongodb;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.process.ServerProcess;
import dev.latchkey.test.internal.software.Software;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bson.Document;

/** MongoDB from conda-forge: a replica set of one, as transactions and change streams require. */
final class MongoServer {

  static final String ROOT = "root";
  static final String ROOT_PASSWORD = "root-password";

  private final int port = BaoServer.freePort();
  private final MongoClient admin;

  private MongoServer() {
    ServerProcess process =
        ServerProcess.start(command(), Pattern.compile("Waiting for connections"));
    try (MongoClient local = MongoClients.create(direct(""))) {
      MongoDatabase database = local.getDatabase("admin");
      Document member = new Document("_id", 0).append("host", address());
      database.runCommand(
          new Document(
              "replSetInitiate", new Document("_id", "rs").append("members", List.of(member))));
      process.await(
          "MongoDB is primary",
          () -> database.runCommand(new Document("hello", 1)).getBoolean("isWritablePrimary"));
      database.runCommand(user(ROOT, ROOT_PASSWORD, "root"));
    }
    admin = MongoClients.create(direct(ROOT + ":" + ROOT_PASSWORD + "@"));
  }

  private static final class Shared {
    static final MongoServer SERVER = new MongoServer();
  }

  static MongoServer shared() {
    return Shared.SERVER;
  }

  private ProcessBuilder command() {
    Software software = Software.fromCondaForge("mongodb", "mongodb=8.0.23");
    try {
      Path data = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "mongodb-");
      // only its owner can read a temporary file, as MongoDB demands
      Path key = Files.writeString(Files.createTempFile(data, "key", ""), "testkey");
      return software.command(
          "mongod",
          "--dbpath=" + data,
          "--bind_ip=127.0.0.1",
          "--port=" + port,
          "--nounixsocket",
          "--replSet=rs",
          "--keyFile=" + key,
          "--oplogSize=50",
          "--wiredTigerCacheSizeGB=0.25",
          "--setParameter=scramSHA256IterationCount=5000",
          "--setParameter=diagnosticDataCollectionEnabled=false");
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private String direct(String userInfo) {
    return "mongodb://%s%s/?directConnection=true".formatted(userInfo, address());
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  /** Users are in the database {@code admin}, and data is in {@code shop}. */
  String uri() {
    return "mongodb://%s/shop?authSource=admin&w=1".formatted(address());
  }

  MongoDatabase shop() {
    return admin.getDatabase("shop");
  }

  void allow(String username, String password) {
    run(user(username, password, "readWriteAnyDatabase"));
  }

  void changePassword(String username, String password) {
    run(new Document("updateUser", username).append("pwd", password));
  }

  void drop(String username) {
    run(new Document("dropUser", username));
  }

  boolean exists(String username) {
    return !run(new Document("usersInfo", username)).getList("users", Document.class).isEmpty();
  }

  /** Logins that have begun and have not succeeded, such as those with a mixed pair. */
  long unsuccessfulLogins() {
    Document logins =
        run(new Document("serverStatus", 1))
            .getEmbedded(
                List.of(
                    "security", "authentication", "mechanisms", "SCRAM-SHA-256", "authenticate"),
                Document.class);
    return logins.getLong("received") - logins.getLong("successful");
  }

  /** How many connections a user has logged in on. */
  long connections(String username) {
    Document all = new Document("allUsers", true).append("idleConnections", true);
    return admin
        .getDatabase("admin")
        .aggregate(
            List.of(
                new Document("$currentOp", all),
                new Document("$match", new Document("effectiveUsers.user", username))))
        .into(new ArrayList<>())
        .size();
  }

  /** Whether a cursor waits for further documents of a collection. */
  boolean isAwaited(String collection) {
    Document waiting = new Document("currentOp", 1).append("command.collection", collection);
    return !run(waiting).getList("inprog", Document.class).isEmpty();
  }

  private Document run(Document command) {
    return admin.getDatabase("admin").runCommand(command);
  }

  private static Document user(String username, String password, String role) {
    return new Document("createUser", username)
        .append("pwd", password)
        .append("roles", List.of(role));
  }
}
