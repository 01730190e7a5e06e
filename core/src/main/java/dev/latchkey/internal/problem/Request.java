package dev.latchkey.internal.problem;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * An action that an operator can request. The endpoint shows it as a body, and the application's
 * jar as a command. A risky request cannot be created without its risk.
 *
 * @param fields the fields of its body, beginning with {@code action}
 * @param keyset the keyset to act on, or null for the subject of the problem
 * @param property a setting that the acting process needs, or null
 * @param needsInstance whether only a running instance can perform it
 * @param risk what can go wrong, as a sentence; or null
 */
public record Request(
    Map<String, Object> fields,
    @Nullable String keyset,
    @Nullable String property,
    boolean needsInstance,
    @Nullable String risk) {

  /** The option with which an operator confirms the plaintext that a converter passes on. */
  public static final String ACCEPT_UNCHANGED = "--latchkey.accept-unchanged=true";

  private static final String UNCHANGED = "accept-unchanged";

  public static Request reencrypt() {
    return of("reencrypt");
  }

  public static Request acceptUnchanged() {
    return reencrypt()
        .with(UNCHANGED, true)
        .risking("Each such text becomes the value of its row.");
  }

  public static Request count() {
    return of("count");
  }

  public static Request rotate() {
    return of("rotate");
  }

  public static Request rewrap() {
    return of("rewrap");
  }

  public static Request restore() {
    return of("restore").onInstance();
  }

  public static Request enable(Object key) {
    return of("enable").with("key", key.toString());
  }

  public static Request cancelDestroy(Object key) {
    return of("cancel-destroy").with("key", key.toString());
  }

  public static Request scheduleDestroy(Object key) {
    return of("schedule-destroy")
        .with("key", key.toString())
        .risking(
            "The key stops decrypting. Backups, data that your own code encrypts, tokens and other applications may still need it.");
  }

  public static Request destroy(Object key) {
    return of("destroy")
        .with("key", key.toString())
        .risking("This cannot be undone: data and backups that still need the key are lost.");
  }

  public static Request forget(String data) {
    return of("forget")
        .with("data", data)
        .risking("Forgotten data that still needs a key is lost when that key is destroyed.");
  }

  public static Request decrypt() {
    return of("decrypt").forced("The database, its logs and its backups get the plaintext.");
  }

  /** A decryption of columns that all have a converter, and so get no plaintext. */
  public static Request decryptThrough(String converters) {
    return decrypt()
        .risking("Only the old key of %s then protects the rows.".formatted(converters));
  }

  private static Request of(String action) {
    return new Request(Map.of("action", action), null, null, false, null);
  }

  /** This request with force, which overrides a precaution. */
  public Request forced(String risk) {
    return with("force", true).risking(risk);
  }

  /** This request for another keyset than the subject of the problem. */
  public Request to(@Nullable String keyset) {
    return new Request(fields, keyset, property, needsInstance, risk);
  }

  /** Returns this request for a keyset, unless it names another. */
  public Request orTo(String subject) {
    return keyset == null ? to(subject) : this;
  }

  /** This request for a process with a setting, such as {@code a.b=c}. */
  public Request withProperty(String property) {
    return new Request(fields, keyset, property, needsInstance, risk);
  }

  /** This request for a running instance, since it depends on that instance's memory. */
  public Request onInstance() {
    return new Request(fields, keyset, property, true, risk);
  }

  /** This request with a risk that it has only in some situations. */
  public Request risking(String risk) {
    return new Request(fields, keyset, property, needsInstance, risk);
  }

  private Request with(String field, Object value) {
    Map<String, Object> all = new LinkedHashMap<>(fields);
    all.put(field, value);
    return new Request(Collections.unmodifiableMap(all), keyset, property, needsInstance, risk);
  }

  /** Returns the key to act on, or null if the action takes none. */
  public @Nullable String key() {
    return (String) fields.get("key");
  }

  /** Returns what this request has in common with those for other keys. */
  public Request forAnyKey() {
    return key() == null ? this : with("key", "");
  }

  /** Whether only the application's jar can perform it, and not the endpoint. */
  public boolean needsJar() {
    return fields.containsKey(UNCHANGED);
  }

  /** The body for the endpoint, as JSON. */
  public String body() {
    return fields.entrySet().stream()
        .map(
            each ->
                "\"%s\": %s"
                    .formatted(
                        each.getKey(), JsonMapper.shared().writeValueAsString(each.getValue())))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /** The body, and where to send it. */
  @Override
  public String toString() {
    return (needsJar() ? "reencrypt from the application's jar, with " + ACCEPT_UNCHANGED : body())
        + (keyset == null ? "" : " to keyset " + keyset)
        + (property == null
            ? ""
            : " on an instance that runs with %s until the action is complete".formatted(property));
  }
}
