package dev.latchkey.vault.internal.login;

import dev.latchkey.LatchkeyException;
import dev.latchkey.vault.internal.client.HttpRequests;
import dev.latchkey.vault.internal.login.VaultLoginProperties.Authentication;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.util.StringUtils;
import org.springframework.vault.authentication.AwsEc2Authentication;
import org.springframework.vault.authentication.AwsEc2AuthenticationOptions;
import org.springframework.vault.authentication.AwsEc2AuthenticationOptions.Nonce;
import org.springframework.vault.authentication.AzureMsiAuthentication;
import org.springframework.vault.authentication.AzureMsiAuthenticationOptions;
import org.springframework.vault.authentication.ClientAuthentication;
import org.springframework.vault.authentication.GcpComputeAuthentication;
import org.springframework.vault.authentication.GcpComputeAuthenticationOptions;
import org.springframework.vault.authentication.PcfAuthentication;
import org.springframework.vault.authentication.PcfAuthenticationOptions;
import org.springframework.vault.authentication.ResourceCredentialSupplier;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientResponseException;

/** Logs in with the identity that a platform provides to its instances. */
final class VaultPlatformLogin implements Function<RestClient, ClientAuthentication> {

  static final String AWS = "software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider";

  static final String GOOGLE_CLOUD = "com.google.cloud.iam.credentials.v1.IamCredentialsClient";

  static final String BOUNCY_CASTLE = "org.bouncycastle.crypto.signers.PSSSigner";

  private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(3);

  private final VaultLoginProperties.Methods properties;
  private final Authentication method;
  private final RequiredInput required;

  VaultPlatformLogin(Authentication method, VaultLoginProperties.Methods properties) {
    this.properties = properties;
    this.method = method;
    this.required = new RequiredInput(method);
  }

  @Override
  public ClientAuthentication apply(RestClient client) {
    return switch (method) {
      case AWS_EC2 -> ofPlatform("AWS", ec2(client));
      case AWS_IAM -> ofPlatform("AWS", iam(client));
      case AZURE_MSI -> ofPlatform("Azure", azure(client));
      case GCP_GCE -> ofPlatform("Google Cloud", computeEngine(client));
      case GCP_IAM -> ofPlatform("Google Cloud", serviceAccount(client));
      case PCF -> cloudFoundry(client);
      default -> throw new IllegalStateException("Not a platform identity: " + method);
    };
  }

  private ClientAuthentication ec2(RestClient client) {
    VaultLoginProperties.AwsEc2 ec2 = properties.awsEc2();
    AwsEc2AuthenticationOptions.AwsEc2AuthenticationOptionsBuilder options =
        AwsEc2AuthenticationOptions.builder()
            .path(ec2.awsEc2Path())
            .identityDocumentUri(ec2.identityDocument())
            .metadataTokenRequestUri(ec2.identityDocument().resolve("/latest/api/token"));
    PropertyMapper map = PropertyMapper.get();
    map.from(ec2.role()).whenHasText().to(options::role);
    map.from(ec2.nonce())
        .whenHasText()
        .as(nonce -> Nonce.provided(nonce.toCharArray()))
        .to(options::nonce);
    AwsEc2AuthenticationOptions withNonce = options.build();
    return withMetadata(metadata -> new AwsEc2Authentication(withNonce, client, metadata));
  }

  private ClientAuthentication iam(RestClient client) {
    required.library(AWS, "software.amazon.awssdk:auth");
    return AwsIamLogin.with(properties.awsIam(), client);
  }

  private ClientAuthentication azure(RestClient client) {
    VaultLoginProperties.AzureMsi azure = properties.azureMsi();
    AzureMsiAuthenticationOptions options =
        AzureMsiAuthenticationOptions.builder()
            .path(azure.azurePath())
            .role(role("azure-msi.role", azure.role()))
            .instanceMetadataUri(azure.metadataService())
            .identityTokenServiceUri(azure.identityTokenService())
            .build();
    return withMetadata(metadata -> new AzureMsiAuthentication(options, client, metadata));
  }

  private ClientAuthentication computeEngine(RestClient client) {
    VaultLoginProperties.GcpGce gce = properties.gcpGce();
    GcpComputeAuthenticationOptions options =
        GcpComputeAuthenticationOptions.builder()
            .path(gce.gcpPath())
            .role(role("gcp-gce.role", gce.role()))
            .serviceAccount(gce.serviceAccount())
            .build();
    return withMetadata(metadata -> new GcpComputeAuthentication(options, client, metadata));
  }

  private ClientAuthentication serviceAccount(RestClient client) {
    required.library(GOOGLE_CLOUD, "com.google.cloud:google-cloud-iamcredentials");
    return GcpIamLogin.with(
        properties.gcpIam(), role("gcp-iam.role", properties.gcpIam().role()), client);
  }

  private ClientAuthentication cloudFoundry(RestClient client) {
    VaultLoginProperties.Pcf pcf = properties.pcf();
    required.library(BOUNCY_CASTLE, "org.bouncycastle:bcpkix-jdk18on");
    PcfAuthenticationOptions.PcfAuthenticationOptionsBuilder options =
        PcfAuthenticationOptions.builder().path(pcf.pcfPath()).role(role("pcf.role", pcf.role()));
    options.instanceCertificate(
        instanceFile("pcf.instance-certificate", pcf.instanceCertificate(), "CF_INSTANCE_CERT"));
    options.instanceKey(instanceFile("pcf.instance-key", pcf.instanceKey(), "CF_INSTANCE_KEY"));
    return new PcfAuthentication(options.build(), client);
  }

  private ResourceCredentialSupplier instanceFile(
      String name, @Nullable String location, String variable) {
    String place = StringUtils.hasText(location) ? location : System.getenv(variable);
    try {
      return new ResourceCredentialSupplier(
          ApplicationResourceLoader.get()
              .getResource(
                  required.value(name, place, "the file that Cloud Foundry stores it in")));
    } catch (IllegalArgumentException ex) {
      throw new LatchkeyException(
          "Invalid %s.%s: the file %s does not exist"
              .formatted(VaultLoginProperties.PREFIX, name, place),
          "Correct the property, or remove it to use the environment variable %s."
              .formatted(variable),
          ex);
    }
  }

  private String role(String name, @Nullable String role) {
    return required.value(name, role, "the name of the role");
  }

  /**
   * Gives each login a client for the platform's metadata service, which ends with that login. The
   * client has none of Vault's namespace, TLS settings and timeouts.
   */
  private static ClientAuthentication withMetadata(
      Function<RestClient, ClientAuthentication> login) {
    HttpClient.Builder http =
        HttpClient.newBuilder().followRedirects(Redirect.NEVER).connectTimeout(METADATA_TIMEOUT);
    return () -> {
      try (HttpRequests requests = new HttpRequests(http.build(), METADATA_TIMEOUT)) {
        return login.apply(RestClient.builder().requestFactory(requests).build()).login();
      }
    };
  }

  /** Distinguishes an unavailable platform from an unavailable Vault server. */
  private static ClientAuthentication ofPlatform(String platform, ClientAuthentication login) {
    return () -> {
      try {
        return login.login();
      } catch (ResourceAccessException | RestClientResponseException ex) {
        throw noIdentity(platform, ex);
      }
    };
  }

  static LatchkeyException noIdentity(String platform, Exception cause) {
    return new LatchkeyException(
        "%s provides no identity for the login to Vault (%s)"
            .formatted(
                platform,
                cause instanceof IOException || cause.getCause() instanceof IOException
                    ? "its metadata service is not reachable"
                    : cause.getClass().getSimpleName()),
        "Run the application on %s with an identity, or select another method with"
                .formatted(platform)
            + " latchkey.vault.authentication.",
        cause);
  }
}
