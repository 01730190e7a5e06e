package dev.latchkey.fields;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.test.internal.RotatingKeyset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Plaintext that was written with other names is not read as empty fields. */
class UnknownNamesTests {

  private final RotatingKeyset keys = new RotatingKeyset("AES256_GCM");
  private final FieldCipher cipher = new FieldCiphers(keys.registry()).of(RotatingKeyset.ID.name());

  record Account(String accountNumber, int limit) {}

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Lenient(String accountNumber, int dailyLimit) {}

  record Aliased(
      @JsonAlias("account_number") String accountNumber, @JsonAlias("more") Object rest) {}

  record Bank(List<Account> all, Map<String, Account> byName) {}

  static Stream<Arguments> renamed() {
    return Stream.of(
        arguments(Account.class, "{'account_number':'secret','limit':1}"),
        arguments(Lenient.class, "{'account_number':'secret'}"),
        arguments(Lenient.class, "{'accountNumber':'secret','daily_limit':5}"),
        arguments(
            Bank.class, "{'all':[{'accountNumber':'a','limit':1},{'no':'secret','limit':1}]}"),
        arguments(Bank.class, "{'byName':{'secret':{'account_number':'secret'}}}"));
  }

  @ParameterizedTest
  @MethodSource("renamed")
  void refusesAnUnknownNameInPlaceOfAKnownOne(Class<Object> type, String json) {
    assertThatIllegalStateException()
        .isThrownBy(() -> column(type).fromText(json.replace('\'', '"')))
        .withMessageContainingAll("shop.account", "@JsonAlias", "@Formerly(converter = ...)")
        .withMessageNotContaining("secret");
  }

  static Stream<Arguments> healthy() {
    return Stream.of(
        arguments(Account.class, "{'limit': 1, 'accountNumber': 'a'}"),
        arguments(Account.class, "{'accountNumber':'a'}"),
        arguments(Account.class, "{'accountNumber':null,'limit':1,'removed':'b'}"),
        arguments(Account.class, "{'accountNumber':'a','removed':null}"),
        arguments(Aliased.class, "{'account_number':'a','more':{'b':1}}"),
        arguments(Bank.class, "{'byName':{'ann':{'limit':1},'bob':null}}"),
        arguments(Map.class, "{'a': {'b': null}}"));
  }

  @ParameterizedTest
  @MethodSource("healthy")
  void readsNamesThatAreOnlyAddedOrRemovedOrAliased(Class<Object> type, String json) {
    String stored = json.replace('\'', '"');

    assertThat(column(type).fromText(stored))
        .isEqualTo(
            JsonMapper.builderWithJackson2Defaults()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build()
                .readValue(stored, type));
  }

  private EncryptedColumn<Object> column(Class<Object> type) {
    return cipher.column("shop", "account", type).with(Plaintext.ACCEPT);
  }
}
