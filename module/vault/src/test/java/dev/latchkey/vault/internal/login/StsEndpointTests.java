package dev.latchkey.vault.internal.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StsEndpointTests {

  @ParameterizedTest
  @CsvSource({
    ", , eu-west-1, sts.amazonaws.com, us-east-1",
    ", , cn-north-1, sts.cn-north-1.amazonaws.com.cn, cn-north-1",
    ", us-east-1, eu-west-1, sts.amazonaws.com, us-east-1",
    ", eu-west-2, eu-west-1, sts.eu-west-2.amazonaws.com, eu-west-2",
    "https://sts.amazonaws.com, , eu-west-1, sts.amazonaws.com, us-east-1",
    "https://v.sts.us-gov-west-1.vpce.amazonaws.com, , '', v.sts.us-gov-west-1.vpce.amazonaws.com, us-gov-west-1",
    "https://sts.example.org, eu-west-2, '', sts.example.org, eu-west-2"
  })
  void signsForTheRegionOfTheEndpoint(
      @Nullable URI uri, @Nullable String region, String ambient, String host, String signed) {
    StsEndpoint endpoint = StsEndpoint.of(uri, region, ambient);

    assertThat(endpoint.uri()).hasHost(host);
    assertThat(endpoint.region()).isEqualTo(signed);
  }

  @Test
  void refusesARegionThatTheEndpointRejects() {
    assertThatThrownBy(
            () -> StsEndpoint.of(URI.create("https://sts.amazonaws.com"), "eu-west-1", ""))
        .hasMessageEndingWith("accepts only signatures for us-east-1");
  }
}
