package dev.latchkey.key.document.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.HybridEncrypt;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.PrivateKey;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.hybrid.HpkeParameters;
import com.google.crypto.tink.hybrid.HpkeParameters.KemId;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.NewFile;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.TinkKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The key of backup files: the public half seals them, and the private half opens them. A file is
 * one ciphertext, so that none of its keysets can be exchanged without the others.
 */
@AccessesKeyMaterial
public final class BackupKey {

  /** The size of the largest file, in bytes. */
  public static final int MAX_FILE_SIZE = 16 << 20;

  private static final String TEMPLATE = "DHKEM_X25519_HKDF_SHA256_HKDF_SHA256_AES_256_GCM";
  private static final byte[] CONTEXT = "latchkey-backup".getBytes(UTF_8);

  /**
   * What password managers and mail programs insert into a long line. A key has no such character.
   */
  private static final Pattern INSERTED = Pattern.compile("[\\s\\p{Z}\\p{Cf}]+");

  private static final Pattern PART_OF_KEY = Pattern.compile("primaryKeyId|outputPrefixType");
  private static final Pattern OTHER_TYPE =
      Pattern.compile("\"SYMMETRIC\"|tink\\.(?:Jwt|Ecdsa|Ed25519|Rsa)");

  /** The kinds of HPKE for which the JDK is enough. The command has no other provider. */
  private static final Set<KemId> WITHOUT_PROVIDER =
      Set.of(
          KemId.DHKEM_X25519_HKDF_SHA256,
          KemId.DHKEM_P256_HKDF_SHA256,
          KemId.DHKEM_P384_HKDF_SHA384,
          KemId.DHKEM_P521_HKDF_SHA512);

  private final KeysetHandle keys;

  private BackupKey(KeysetHandle keys) {
    this.keys = keys;
  }

  /** Generates a private key. */
  public static BackupKey generate() {
    try {
      return new BackupKey(
          KeysetHandle.generateNew(
              TinkKeys.parameters(KeysetTemplate.of(TEMPLATE)), RegistryConfiguration.get()));
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException("Tink could not generate a key", ex);
    }
  }

  /** Parses a public key. {@code source} names it in messages. */
  public static BackupKey parsePublic(String json, String source) {
    BackupKey key = parse(json, source);
    if (key.isPrivate()) {
      throw new LatchkeyException(
          source + " is a private key, which must stay offline",
          "Use the file of --public-key. If the private key was committed or deployed, generate a new pair.");
    }
    return key;
  }

  /** Parses a private key. {@code source} names it in messages. */
  public static BackupKey parsePrivate(String json, String source) {
    BackupKey key = parse(json, source);
    if (!key.isPrivate()) {
      throw new LatchkeyException(
          source + " is a public key, which cannot open a backup",
          "Use the other file that `latchkey backup keygen` wrote.");
    }
    return key;
  }

  private static BackupKey parse(String text, String source) {
    String json = INSERTED.matcher(text).replaceAll("").replaceAll("[“”„]", "\"");
    TinkKeys.register(PrimitiveFamily.HYBRID);
    try {
      KeysetHandle keys =
          TinkJsonProtoKeysetFormat.parseKeyset(
              json, RegistryConfiguration.get(), InsecureSecretKeyAccess.get());
      if (!needsProvider(keys)) {
        HybridEncrypt ignored = TinkKeys.primitive(keys, HybridEncrypt.class);
      }
      return new BackupKey(keys);
    } catch (GeneralSecurityException | RuntimeException ex) { // its message may quote the key
      if (PART_OF_KEY.matcher(json).find() && !OTHER_TYPE.matcher(json).find()) {
        throw new LatchkeyException(
            source + " is a damaged copy of a key: characters are missing, added or changed",
            "Copy the key again, from its first { to its last }, or use your second copy. Line breaks do no harm.");
      }
      throw new LatchkeyException(
          source + " is not a key for backups", "Use a file that `latchkey backup keygen` wrote.");
    }
  }

  private static boolean needsProvider(KeysetHandle keys) {
    return IntStream.range(0, keys.size())
        .anyMatch(
            i ->
                keys.getAt(i).getKey().getParameters() instanceof HpkeParameters hpke
                    && !WITHOUT_PROVIDER.contains(hpke.getKemId()));
  }

  private boolean isPrivate() {
    return keys.getPrimary().getKey() instanceof PrivateKey;
  }

  /** The {@code primaryKeyId} of both halves. */
  public long id() {
    return Integer.toUnsignedLong(keys.getPrimary().getId());
  }

  /** Writes both halves to new files, or neither. */
  public void save(Path privateFile, Path publicFile) throws IOException {
    savePublic(publicFile);
    try {
      savePrivate(privateFile);
    } catch (LatchkeyException ex) {
      Files.delete(publicFile);
      throw ex;
    }
  }

  /** Writes the public half to a new file. */
  public void savePublic(Path file) {
    NewFile.write(file, json(false));
  }

  /** Writes the private key to a new file that only its owner can read. */
  public void savePrivate(Path file) {
    NewFile.writeForOwner(file, json(true));
  }

  private byte[] json(boolean isPrivate) {
    try {
      return TinkJsonProtoKeysetFormat.serializeKeyset(
              isPrivate ? keys : TinkKeys.publicHalf(keys),
              RegistryConfiguration.get(),
              InsecureSecretKeyAccess.get())
          .getBytes(UTF_8);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException("Tink could not serialize a key", ex);
    }
  }

  /** Returns the bytes of a backup file. */
  public byte[] seal(Backup backup) {
    if (needsProvider(keys)) {
      throw new LatchkeyException(
          "Backup key %s needs a security provider, so `latchkey backup recover` could not open the file"
              .formatted(id()),
          "Generate a new pair with `latchkey backup keygen`, and configure its public key.");
    }
    try {
      byte[] file =
          TinkKeys.primitive(keys, HybridEncrypt.class)
              .encrypt(BackupDocument.write(backup), CONTEXT);
      requireSize(
          file,
          "The backup",
          "Destroy keys that no data needs, or move large secrets to another source.");
      return file;
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "The backup cannot be encrypted for key " + id(),
          "Generate a new pair with `latchkey backup keygen`.",
          ex);
    }
  }

  /** Opens the bytes of a backup file. {@code name} names it in messages. */
  public Backup open(byte[] file, String name) {
    requireSize(file, name, "Check that it is the right file.");
    try {
      return BackupDocument.read(decryption().decrypt(file, CONTEXT), name);
    } catch (GeneralSecurityException ex) {
      // a ciphertext of Tink begins with the byte 1 and the ID of its key
      long recipient =
          file.length > 5 && file[0] == 1
              ? Integer.toUnsignedLong(ByteBuffer.wrap(file).getInt(1))
              : id();
      throw recipient == id()
          ? new LatchkeyException(
              name + " is damaged, or is not a backup",
              "Compare its SHA-256 with the log of the job that wrote it. Copy it again as a binary file, or use another backup.")
          : new LatchkeyException(
              "%s is encrypted for key %s, but the private key is %s"
                  .formatted(name, recipient, id()),
              "Use the private key with that primaryKeyId. If you never had such a key, the file is damaged.");
    }
  }

  private HybridDecrypt decryption() {
    try {
      return TinkKeys.primitive(keys, HybridDecrypt.class);
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "Private key %s needs a security provider that this process lacks".formatted(id()),
          "Keep the key, and open the file in a JVM that has the provider, such as Conscrypt. For new backups, generate a pair with `latchkey backup keygen`.",
          ex);
    }
  }

  private static void requireSize(byte[] file, String name, String fix) {
    if (file.length > MAX_FILE_SIZE) {
      throw new LatchkeyException(
          "%s is larger than %s MiB, the limit of a backup".formatted(name, MAX_FILE_SIZE >> 20),
          fix);
    }
  }

  /** The SHA-256 of a backup file, as {@code sha256sum} prints it. */
  public static String digest(byte[] file) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file));
    } catch (NoSuchAlgorithmException ex) {
      throw new IllegalStateException("Every Java runtime has SHA-256", ex);
    }
  }
}
