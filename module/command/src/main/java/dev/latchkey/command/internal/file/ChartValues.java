package dev.latchkey.command.internal.file;

import dev.latchkey.command.internal.file.Setting.Form;
import java.util.List;
import java.util.regex.Pattern;

/** Rules for the values of a Helm chart, where "secret" usually means a Secret of Kubernetes. */
final class ChartValues {

  private static final Pattern FILE = Pattern.compile("(?:.*[._-])?values(?:[._-].*)?\\.ya?ml");

  /** The exceptions are the secrets of protocols. */
  private static final Pattern OF_SECRET =
      Pattern.compile(
          "(?is)(?!.*(?:jwt|client|auth|oidc|sign|cookie|session|hmac|hook|app|api|key|token|crypt|shared)"
              + "[\\w-]*\\.?secret$).*secret");

  private static final Pattern RESOURCE = Pattern.compile("[a-z]++(?:-[a-z]++)*+");

  private ChartValues() {}

  static boolean areIn(String path) {
    return FILE.matcher(FileKind.lastPart(path)).matches();
  }

  static List<Setting> withNames(List<Setting> settings) {
    return settings.stream().map(each -> isName(each) ? each.withForm(Form.NAME) : each).toList();
  }

  /** A single word can be a weak secret, unless the line only shows how to use a setting. */
  private static boolean isName(Setting setting) {
    return RESOURCE.matcher(setting.value()).matches()
        && (setting.value().contains("-") || setting.name().equals("secret"))
        && OF_SECRET.matcher(setting.name()).matches();
  }
}
