package dev.latchkey.vault.internal.login;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.AwsCredentialErrors;
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.vault.authentication.AwsIamAuthentication;
import org.springframework.vault.authentication.AwsIamAuthenticationOptions;
import org.springframework.vault.authentication.ClientAuthentication;
import org.springframework.web.client.RestClient;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;

/** Logs in with the AWS identity that the AWS SDK finds. Loaded only if the SDK is present. */
final class AwsIamLogin {

  private AwsIamLogin() {}

  static ClientAuthentication with(VaultLoginProperties.AwsIam properties, RestClient client) {
    AwsIamAuthenticationOptions.AwsIamAuthenticationOptionsBuilder options =
        AwsIamAuthenticationOptions.builder()
            .path(properties.awsPath())
            .credentialsProvider(DefaultCredentialsProvider.builder().build());
    PropertyMapper map = PropertyMapper.get();
    StsEndpoint sts =
        StsEndpoint.of(
            properties.endpointUri(),
            properties.region(),
            SdkSystemSetting.AWS_REGION.getStringValue().orElse(""));
    options.endpointUri(sts.uri());
    map.from(sts.region()).as(Region::of).to(options::region);
    map.from(properties.role()).whenHasText().to(options::role);
    map.from(properties.serverName()).whenHasText().to(options::serverName);

    ClientAuthentication login = new AwsIamAuthentication(options.build(), client);
    return () -> {
      try {
        return login.login();
      } catch (SdkException ex) {
        LatchkeyException failure = VaultPlatformLogin.noIdentity("AWS", ex);
        throw new LatchkeyException(
            String.valueOf(failure.getMessage()),
            "%s The AWS SDK reports:\n%s"
                .formatted(
                    failure.action(),
                    AwsCredentialErrors.reasons(ex).orElse("  " + ex.getMessage())),
            ex);
      }
    };
  }
}
