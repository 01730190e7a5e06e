package dev.latchkey.command.audit.internal.rule;

import dev.latchkey.command.audit.internal.file.Setting;
import dev.latchkey.command.audit.internal.file.Setting.Form;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides whether a setting contains a plaintext secret. */
public final class SecretRules {

  /** In {@code ${env:NAME}} and the like, the text after the colon is not a default. */
  private static final Pattern DEFAULT =
      Pattern.compile(
          "\\$\\{(?!(?:env|sys|sm|ssm|vault|file|secrets?Manager):)([\\w.\\[\\]-]++)"
              + ":(?![?+]|\\d++:\\d)[-=]?+((?:\\{noop})?+[^{}]*+)}");

  /** The forms in which any random text is suspect, since they hold no data. */
  private static final Set<Form> CONFIGURATION =
      Set.of(Form.PROPERTIES, Form.YAML, Form.YAML_FLOW, Form.EMBEDDED, Form.VARIABLE);

  private final PropertyMetadata metadata;
  private final JasyptMarks jasypt;

  public SecretRules(PropertyMetadata metadata) {
    this(metadata, JasyptMarks.among(List.of()));
  }

  private SecretRules(PropertyMetadata metadata, JasyptMarks jasypt) {
    this.metadata = metadata;
    this.jasypt = jasypt;
  }

  /** Rules that know how the configuration of a project marks encrypted values. */
  public SecretRules in(List<Setting> configuration) {
    return new SecretRules(metadata, JasyptMarks.among(configuration));
  }

  /** The first secret in a setting. */
  public Optional<PlaintextSecret> find(Setting setting) {
    return findOrExample(setting).filter(each -> !each.isExample());
  }

  /** The first secret in a setting, or else the first likely example of one. */
  public Optional<PlaintextSecret> findOrExample(Setting setting) {
    Name name = Name.of(setting.name());
    Optional<PlaintextSecret> found = Optional.empty();
    Matcher withDefault = DEFAULT.matcher(setting.value());
    while (!PlaintextSecret.isCertain(found) && withDefault.find()) {
      found = PlaintextSecret.either(found, () -> inDefault(withDefault, name, setting.form()));
    }
    return PlaintextSecret.either(found, () -> decide(name, setting.value(), setting.form()))
        .map(each -> name.isOfDocumentation() ? each.asExample() : each);
  }

  private Optional<PlaintextSecret> inDefault(Matcher placeholder, Name name, Form form) {
    String variable = placeholder.group(1);
    String value = placeholder.group(2);
    return PlaintextSecret.either(
            decide(Name.of(variable), value, Form.VARIABLE), () -> decide(name, value, form))
        .map(each -> each.within(placeholder.start(2), "default of ${%s}".formatted(variable)));
  }

  private Optional<PlaintextSecret> decide(Name name, String value, Form form) {
    if (Values.isNone(value) || jasypt.enclose(value.strip())) {
      return Optional.empty();
    }
    String masked = Placeholders.masked(value);
    Optional<PlaintextSecret> known = KnownFormats.find(masked);
    if (!PlaintextSecret.isCertain(known)) {
      return PlaintextSecret.either(known, () -> byName(name, masked, form));
    }
    // a password that happens to contain "pw=" is a secret as a whole
    boolean isPartOfWord =
        known.get().end() - known.get().start() < value.length()
            && name.isOfPassword()
            && !Values.isMessage(masked)
            && !value.contains("://");
    return isPartOfWord ? PlaintextSecret.either(byName(name, masked, form), () -> known) : known;
  }

  private Optional<PlaintextSecret> byName(Name name, String masked, Form form) {
    if (name.words().isEmpty() || metadata.isNoText(name.text())) {
      return Optional.empty();
    }
    String value = masked.strip();
    Optional<String> described = metadata.describesSecret(name.text());
    boolean isNamed =
        name.isOfSecret()
            || form == Form.CREDENTIAL
            || (described.isPresent() && !name.isOfPublic() && !name.isOfDescription());
    String why = described.orElse("named like a secret");
    Optional<PlaintextSecret> found;
    if (Placeholders.areIn(value)) {
      String rest = value.replace(String.valueOf(Placeholders.MASK), "");
      boolean hasSecret = isNamed && Values.isMixed(rest) && !rest.contains("/");
      found = (hasSecret ? Verdict.of(name, rest, form) : Verdict.NONE).on(masked, why);
    } else {
      found = isNamed ? Verdict.of(name, value, form).on(masked, why) : byValue(name, masked, form);
    }
    return found.filter(each -> !name.isOfReference());
  }

  /** A value whose name is not that of a secret has to look like one. */
  private static Optional<PlaintextSecret> byValue(Name name, String value, Form form) {
    if (name.isOfPublic()) {
      return Optional.empty();
    }
    Verdict verdict = Examples.isLikely(value) ? Verdict.EXAMPLE : Verdict.SECRET;
    if (form == Form.KUBERNETES_SECRET) {
      boolean isOrdinary =
          Values.isWords(value) || Values.isQuantity(value) || Values.isLocation(value);
      return (name.isOfDescription() ? Verdict.NONE : isOrdinary ? Verdict.EXAMPLE : verdict)
          .on(value, "value of a Kubernetes Secret");
    }
    if (name.isNearSecret() && Values.isMixed(value)) {
      return verdict.on(value, "named like a secret");
    }
    // in data, a member "key" identifies a record
    boolean isKey = name.isOfKey() && (form != Form.DATA || !name.last(0).equals("key"));
    boolean isRandom =
        ((isKey || CONFIGURATION.contains(form)) && RandomText.isIn(value))
            || (isKey && !name.last(0).equals("salt") && RandomText.isKey(value));
    return isRandom ? verdict.on(value, "random text") : Optional.empty();
  }
}
