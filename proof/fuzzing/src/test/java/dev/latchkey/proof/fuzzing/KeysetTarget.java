package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.subtle.Bytes;
import dev.latchkey.LatchkeyException;
import dev.latchkey.imports.internal.format.TinkKeyset;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.envelope.internal.DataKeys;
import dev.latchkey.key.envelope.internal.EnvelopeAead;
import dev.latchkey.key.envelope.internal.WrappedKey;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.core.JacksonException;

/** The document of a keyset, its envelope, the documents next to it, and imported Tink keysets. */
final class KeysetTarget implements Target {

  private static final KeysetId ID = FixedKeyset.ID;

  private static final byte[] METADATA =
      """
      {"owner":"shop","name":"orders","operation":"1","keys":[
      {"id":1,"s":"ACTIVE","t":"AES256_GCM","p":0,"g":1,"at":{}},
      {"id":2,"s":"PENDING","t":"AES256_GCM","p":0,"g":1,"at":{}}]}\
      """
          .getBytes(UTF_8);

  private final byte[] keys;

  /** Also wraps each data key. */
  private final Aead kek;

  KeysetTarget() throws GeneralSecurityException {
    keys =
        TinkProtoKeysetFormat.serializeKeyset(
            FixedKeyset.handle(), InsecureSecretKeyAccess.get(), RegistryConfiguration.get());
    kek = new AesGcmJce(Canary.bytes());
  }

  @Override
  public Map<String, Parser> parsers() {
    return Map.ofEntries(
        parser("document", content -> open(new String(content, UTF_8), kek)),
        parser("frame", content -> open(base64(Bytes.concat(content, keys)), authentic())),
        parser("metadata", content -> open(document(2, content, keys), authentic())),
        parser("metadata-1", content -> open(inFormat1(content), authentic())),
        Map.entry("keys", content -> open(document(2, METADATA, content), authentic())),
        parser("envelope", this::envelope),
        parser("header", this::header),
        parser("public", KeysetTarget::publicHalf),
        parser("usage", KeysetTarget::usage),
        parser("receipts", KeysetTarget::receipts),
        parser("references", KeysetTarget::references),
        parser("job", KeysetTarget::job),
        Map.entry("tink", KeysetTarget::tink));
  }

  /** A parser of content that is not secret, and that messages may therefore quote. */
  private static Map.Entry<String, Parser> parser(String name, Parser parser) {
    return Map.entry(
        name, content -> !Canary.isIn(new String(content, UTF_8)) && parser.parse(content));
  }

  private static boolean open(String document, Aead kek) {
    KeyEncryptionKeys keks =
        new KeyEncryptionKeys() {
          @Override
          public Aead forKeyset(KeysetId keyset) {
            return kek;
          }

          @Override
          public void createIfAbsent(KeysetId keyset) {}
        };
    return use(new KeysetRepository(store(document), keks).load(ID, null).orElseThrow());
  }

  /** What an instance does with each generation that it reads. */
  private static boolean use(KeysetReading reading) {
    KeysetSnapshot snapshot = reading.snapshot();
    Canary.refuseIn(snapshot.toString());
    assertThat(snapshot.rejectCompromised(true).with(same -> same).succeeds(snapshot)).isTrue();
    assertThat(snapshot.metadata().keys()).allMatch(key -> key.promotableFrom() != null);
    return true;
  }

  private boolean envelope(byte[] envelope) {
    DataKeys dataKeys =
        new DataKeys() {
          @Override
          public DataKey generate(byte[] associatedData) {
            throw new UnsupportedOperationException();
          }

          @Override
          public byte[] unwrap(WrappedKey wrapped, byte[] associatedData) {
            return Canary.bytes();
          }
        };
    EnvelopeAead aead = new EnvelopeAead("test", dataKeys);
    return open(document(2, METADATA, envelope), opening(bytes -> aead.decrypt(bytes, null)));
  }

  private boolean header(byte[] content) throws GeneralSecurityException {
    byte[] header = Bytes.concat(content, new byte[] {'\n'});
    return envelope(Bytes.concat(header, kek.encrypt(keys, header)));
  }

  private static boolean publicHalf(byte[] content) {
    return use(new PublicHalves(store(content)).load(ID, null).orElseThrow());
  }

  private static boolean usage(byte[] content) {
    Map<Long, Long> totals =
        new UsageTotals(store(content)).add(ID, Map.of(1L, 5L), Set.of(), false).orElseThrow();
    assertThat(totals.get(1L)).isGreaterThanOrEqualTo(5);
    return true;
  }

  private static boolean receipts(byte[] content) {
    DestructionReceipts receipts = new DestructionReceipts(store(content));
    return receipts.add(ID, receipts.load(ID), false).isPresent();
  }

  private static boolean references(byte[] content) {
    MemoryKeysetStore store = new MemoryKeysetStore(Clock.systemUTC());
    store.save(ID.companion("references"), new String(content, UTF_8), 0);
    ReferenceNames names = new ReferenceNames(store);
    assertThat(names.change(ID, false, before -> before.forgetting("rows")))
        .isEqualTo(names.load(ID));
    return true;
  }

  /** The progress of a re-encryption, whose job turns Jackson's exceptions into a refusal. */
  private static boolean job(byte[] content) throws ClassNotFoundException {
    Class<?> type = Class.forName("dev.latchkey.reencryption.JobState");
    Object state;
    try {
      state = ReflectionTestUtils.invokeMethod(type, "read", new String(content, UTF_8));
    } catch (JacksonException ex) {
      return false;
    }
    ReflectionTestUtils.invokeMethod(requireNonNull(state), "isClaimable", Duration.ZERO);
    Object skipped = requireNonNull(ReflectionTestUtils.invokeMethod(state, "skipped"));
    return ReflectionTestUtils.invokeMethod(state, "status", skipped, false, 500L) != null;
  }

  private static boolean tink(byte[] content) {
    try {
      KeysetDraft draft =
          TinkKeyset.inTheClear("keyset.json", content)
              .start(ID, KeysetTemplate.of("AES256_GCM"), Duration.ZERO)
              .draft(false);
      assertThat(draft.contradiction(ID, 1)).isEmpty();
      return true;
    } catch (LatchkeyException refusal) {
      if (String.valueOf(refusal.getMessage()).contains("cannot be used here: ")) {
        return false; // it lists the types of keys, into which a mutation can copy the canary
      }
      throw refusal;
    }
  }

  private String inFormat1(byte[] metadata) throws GeneralSecurityException {
    byte[] length = ByteBuffer.allocate(4).putInt(metadata.length).array();
    return document(1, metadata, Bytes.concat(length, metadata, keys));
  }

  private static String document(int format, byte[] metadata, byte[] ciphertext) {
    return base64(
        ByteBuffer.allocate(13 + metadata.length + ciphertext.length)
            .put("LATCHKEY".getBytes(UTF_8))
            .put((byte) format)
            .putInt(metadata.length)
            .put(metadata)
            .put(ciphertext)
            .array());
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static KeysetStore store(byte[] document) {
    return store(new String(document, UTF_8));
  }

  private static KeysetStore store(String document) {
    KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());
    store.save(ID, document, 0);
    return store;
  }

  /** Takes anything for an authentic plaintext, so that it reaches the parsers behind the KEK. */
  private static Aead authentic() {
    return opening(byte[]::clone);
  }

  private static Aead opening(Decryption decryption) {
    return new Aead() {
      @Override
      public byte[] encrypt(byte[] plaintext, byte[] associatedData) {
        throw new UnsupportedOperationException();
      }

      @Override
      public byte[] decrypt(byte[] ciphertext, byte[] associatedData)
          throws GeneralSecurityException {
        return decryption.apply(ciphertext);
      }
    };
  }

  private interface Decryption {
    byte[] apply(byte[] ciphertext) throws GeneralSecurityException;
  }
}
