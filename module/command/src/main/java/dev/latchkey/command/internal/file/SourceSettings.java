package dev.latchkey.command.internal.file;

import static java.lang.Integer.parseInt;
import static java.util.regex.Matcher.quoteReplacement;

import dev.latchkey.command.internal.file.Setting.Form;
import dev.latchkey.command.internal.file.SourceTokens.Token;
import dev.latchkey.command.internal.file.SourceTokens.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reads the string literals of sources and build scripts, named by the code before them. */
final class SourceSettings {

  /** Calls that expect a password or a key, as {@code name/index of the argument}. */
  private static final Pattern CREDENTIALS =
      Pattern.compile(
          "(?:(?:set|with)?(?:[pP]assword|(?:[cC]lientS|S|s)ecret|[sS]igningKey)|hmacShaKeyFor"
              + "|HMAC\\d+|SecretKeySpec|PBEKeySpec|(?:\\w*PasswordEncoder|(?!url|base64|get|[A-Z]\\w*[a-z])(?i:\\w*encoder))\\.encode|hashpw"
              + "|rememberMe\\.key|jedis\\.auth|RedisPassword\\.of|Encryptors\\.\\w++)/0"
              + "|(?:signWith|PasswordAuthentication|UsernamePassword(?:Token|Credentials(?:Provider)?)"
              + "|BasicAWSCredentials|BasicCOSCredentials|AwsBasicCredentials\\.create|setBasicAuth"
              + "|basicAuthentication|BasicAuth\\w+Interceptor|Credentials\\.basic|Twilio\\.init"
              + "|RazorpayClient)/1"
              + "|(?:getConnection|DriverManagerDataSource|OSSClient)/2");

  /** Calls whose arguments are a name and its value, not the elements of a list. */
  private static final Pattern PAIRS =
      Pattern.compile(
          "put|set\\w*|property|getProperty|getOrDefault|entry|asMap|systemProperty|environment|(?:get|with)[eE]nv\\w*");

  /** Annotations whose texts describe an API. */
  private static final Pattern DOCUMENTATION =
      Pattern.compile("Schema|Operation|Parameter|ExampleObject|ExampleProperty|Api[A-Z]\\w++");

  /** Calls that yield their argument if there is no other value. */
  private static final Pattern FALLBACKS = Pattern.compile("getOrElse|orElse|extra");

  /** Calls whose argument says which value they are about. */
  private static final Pattern LOOKUPS =
      Pattern.compile("get|(?:find|fetch|load|read|require|resolve|lookup|delete|remove)[A-Z]");

  /** Calls that give their receiver a value. */
  private static final Pattern SETTERS = Pattern.compile("set|convention");

  private static final Pattern COMPARISONS =
      Pattern.compile("equals|equalsIgnoreCase|contentEquals");

  /**
   * The names of secrets in comparisons. The word "token" is left out, since it more often belongs
   * to a parser.
   */
  private static final Pattern COMPARED =
      Pattern.compile("(?i)\\w*(?:password|passwd|pwd|secret|api_?key)");

  private static final Pattern KEYWORD = Pattern.compile("return|case|else|in|throw|yield|assert");

  private static final Pattern UNICODE = Pattern.compile("\\\\u++([0-9a-fA-F]{4})");

  private static final Pattern VARIABLE = Pattern.compile("(?<!\\\\)\\$([A-Za-z_]\\w*+)");

  private static final Pattern KEY = Pattern.compile("[\\w-][\\w.:\\[\\]-]*+");

  private static final int MAX_NAME = 120;

  private final Lines lines;
  private final boolean isJava;
  private final List<Setting> settings = new ArrayList<>();
  private final Deque<Call> calls = new ArrayDeque<>();

  /** The tokens before the current one, the nearest first. */
  private final Token[] before = new Token[5];

  /** The variable that was last assigned to. */
  private String assigned = "";

  /** Whether the statement of that assignment has not ended. */
  private boolean isAssigning;

  /** The name of Terraform's last {@code variable} block. */
  private String block = "";

  private SourceSettings(String text, boolean isJava) {
    this.lines = new Lines(text);
    this.isJava = isJava;
    Arrays.fill(before, Token.NONE);
  }

  /**
   * @param isJava false for languages that replace {@code $name} in strings
   */
  static List<Setting> of(String text, boolean isJava) {
    SourceSettings reader = new SourceSettings(text, isJava);
    SourceTokens tokens = new SourceTokens(text);
    while (tokens.hasNext()) {
      Token token = tokens.next();
      if (token.type() != Type.COMMENT) {
        reader.read(token);
      }
    }
    return withFieldNames(reader.settings);
  }

  /** Next to a constant for the field {@code username}, one for {@code password} is a field too. */
  private static List<Setting> withFieldNames(List<Setting> settings) {
    return settings.stream().noneMatch(each -> isField(each, "username"))
        ? settings
        : settings.stream()
            .map(each -> isField(each, "password") ? each.withForm(Form.NAME) : each)
            .toList();
  }

  private static boolean isField(Setting constant, String field) {
    return constant.form() == Form.SOURCE
        && constant.value().equals(field)
        && constant.name().endsWith("_" + field.toUpperCase(Locale.ROOT));
  }

  private void read(Token token) {
    isAssigning = isAssigning && !endsStatement(token);
    if (token.isLiteral() && !token.text().isBlank()) {
      block = !isJava && before[0].is("variable") ? name(token) : block;
      settings.add(setting(token));
      FileLimit.check(settings);
    } else if (token.is("=") || (!isJava && token.is("by"))) {
      assigned = before[0].is("default") && !block.isEmpty() ? block : target();
      isAssigning = true;
    } else if (token.is("toCharArray")
        && follows(1)
        && !calls.isEmpty()
        && calls.element().argument() > 0) {
      // APIs such as KeyStore.load expect a password as characters
      renameLast(Form.CREDENTIAL, "password");
    } else if (token.isWord()
        && follows(3)
        && COMPARISONS.matcher(before[1].text()).matches()
        && COMPARED.matcher(name(token)).matches()) {
      renameLast(Form.SOURCE, name(token));
    } else if (token.isWord()
        && before[0].is("+")
        && before[1].isLiteral()
        && !before[1].text().isBlank()) {
      // only the beginning of a value
      renameLast(Form.TEXT, settings.getLast().name());
    } else if (token.is("(")) {
      Token receiver = before[2].is(")") ? before[4] : before[2];
      boolean describes =
          isDescribing()
              || (before[1].is("@") && DOCUMENTATION.matcher(before[0].text()).matches());
      calls.push(new Call(before[1].is(".") ? name(receiver) : "", name(before[0]), 0, describes));
    } else if (token.is(")")) {
      calls.poll();
    } else if (token.is(",") && !calls.isEmpty()) {
      Call call = calls.pop();
      if (call.argument() == 0 && before[1].is("(") && call.isEnumConstant(before[0], before[3])) {
        settings.set(settings.size() - 1, settings.getLast().withForm(Form.TEXT));
      }
      calls.push(new Call(call.receiver(), call.name(), call.argument() + 1, call.describes()));
    }
    System.arraycopy(before, 0, before, 1, before.length - 1);
    before[0] = token;
  }

  private boolean isDescribing() {
    return !calls.isEmpty() && calls.element().describes();
  }

  private boolean endsStatement(Token token) {
    boolean isOnNewLine = lines.at(token.start()) > lines.at(before[0].start());
    return token.is(";")
        || (isOnNewLine && !token.is(".") && !before[0].is("=") && !before[0].is("("));
  }

  /** Whether the token at a distance is a literal that is the receiver of a call. */
  private boolean follows(int distance) {
    return before[distance].isLiteral()
        && !before[distance].text().isBlank()
        && before[distance - 1].is(".");
  }

  private void renameLast(Form form, String name) {
    Setting last = settings.getLast();
    if (last.form() != Form.CREDENTIAL) {
      settings.set(settings.size() - 1, last.withForm(form).withName(name));
    }
  }

  /** The target of an assignment: {@code a}, {@code a: Type?} or {@code map["a"]}. */
  private String target() {
    int type = before[0].is("?") ? 1 : 0;
    if (!isJava && before[type + 1].is(":")) {
      return name(before[type + 2]);
    }
    return name(before[0].is("]") ? before[1] : before[0]);
  }

  private Setting setting(Token literal) {
    Token previous = before[0];
    if (isDescribing()) {
      return setting(Form.TEXT, "example", literal);
    }
    if (previous.is("=") || previous.is("?:")) {
      return setting(Form.SOURCE, assigned, literal);
    }
    if ((previous.is("==") || previous.is("!=")) && COMPARED.matcher(name(before[1])).matches()) {
      return setting(Form.SOURCE, name(before[1]), literal);
    }
    if ((previous.is("(") || previous.is(",")) && !calls.isEmpty()) {
      return argument(calls.element(), literal);
    }
    if (!isJava && (previous.is(":") || previous.is("to"))) {
      return setting(Form.SOURCE, name(before[1]), literal);
    }
    if (previous.is(",") && before[1].isLiteral()) {
      boolean isValue = !isJava && PAIRS.matcher(before[2].text()).matches();
      return setting(isValue ? Form.SOURCE : Form.TEXT, key(before[1]), literal);
    }
    // Groovy calls methods without parentheses
    boolean isCall =
        !isJava
            && previous.isWord()
            && lines.at(previous.start()) == lines.at(literal.start())
            && !KEYWORD.matcher(previous.text()).matches();
    return setting(Form.SOURCE, isCall ? name(previous) : "", literal);
  }

  private Setting argument(Call call, Token literal) {
    String position = call.name() + "/" + call.argument();
    if (CREDENTIALS.matcher(position).matches()
        || CREDENTIALS.matcher(call.receiver() + "." + position).matches()) {
      String name = call.name().equals("getConnection") ? "password" : call.name();
      return setting(Form.CREDENTIAL, name, literal);
    }
    if (before[0].is("(")) {
      return setting(isLabeled(call) ? Form.TEXT : Form.SOURCE, subject(call), literal);
    }
    boolean isValue =
        call.argument() % 2 == 1
            && (PAIRS.matcher(call.name()).matches() || call.receiver().endsWith("Map"));
    return setting(isValue ? Form.SOURCE : Form.TEXT, key(before[1]), literal);
  }

  /**
   * Whether the first argument of a call describes or identifies something: that of an enum
   * constant, a constructor or a lookup.
   */
  private static boolean isLabeled(Call call) {
    String name = call.name();
    return !name.isEmpty()
        && (Character.isUpperCase(name.charAt(0))
            || (LOOKUPS.matcher(name).lookingAt() && !FALLBACKS.matcher(name).matches()));
  }

  /** Returns the name whose value is the first argument of a call. */
  private String subject(Call call) {
    if (SETTERS.matcher(call.name()).matches() && !call.receiver().isEmpty() && !isJava) {
      return call.receiver();
    }
    if (COMPARISONS.matcher(call.name()).matches() && COMPARED.matcher(call.receiver()).matches()) {
      return call.receiver();
    }
    if (call.name().equals("credentials")) {
      return ""; // an ID in Jenkins, and a username elsewhere
    }
    return isAssigning && FALLBACKS.matcher(call.name()).matches() ? assigned : call.name();
  }

  private Setting setting(Form form, String name, Token literal) {
    String value =
        isJava || literal.type() == Type.CHARACTERS || literal.text().indexOf('$') < 0
            ? literal.text()
            : VARIABLE.matcher(literal.text()).replaceAll("\\${$1}");
    int start = literal.start();
    return new Setting(form, 0, name, unescaped(value), lines.at(start), start, literal.end());
  }

  private static String name(Token token) {
    boolean isName =
        (token.isWord() || token.isLiteral())
            && token.text().length() <= MAX_NAME
            && token.text().chars().noneMatch(Character::isWhitespace);
    return isName ? token.text() : "";
  }

  /** In a list of paths or patterns, an element is not the name of the next one. */
  private static String key(Token token) {
    return token.isLiteral() && KEY.matcher(name(token)).matches() ? token.text() : "";
  }

  private static String unescaped(String literal) {
    if (literal.indexOf('\\') < 0) {
      return literal;
    }
    try {
      return UNICODE
          .matcher(literal.replace("\\$", "$"))
          .replaceAll(each -> quoteReplacement((char) parseInt(each.group(1), 16) + ""))
          .translateEscapes();
    } catch (IllegalArgumentException ex) {
      return literal;
    }
  }

  /** A call whose parenthesis is open, and the index of its current argument. */
  private record Call(String receiver, String name, int argument, boolean describes) {

    /** Generators write enum constants in lowercase, as in {@code password("password", …)}. */
    boolean isEnumConstant(Token firstArgument, Token beforeName) {
      return firstArgument.isLiteral()
          && !name.isEmpty()
          && firstArgument.text().equals(name)
          && (beforeName.is(",") || beforeName.is("{"));
    }
  }
}
