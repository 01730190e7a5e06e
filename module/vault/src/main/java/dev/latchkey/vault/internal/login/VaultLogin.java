package dev.latchkey.vault.internal.login;

import static dev.latchkey.vault.internal.login.VaultLoginProperties.PREFIX;

import dev.latchkey.property.internal.CredentialOrigins;
import dev.latchkey.store.StoreContext;
import dev.latchkey.vault.internal.client.LoginMethod;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultSettings;
import dev.latchkey.vault.internal.login.VaultLoginProperties.Authentication;
import dev.latchkey.vault.internal.shell.HomeDirectory;
import dev.latchkey.vault.internal.shell.Variable;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.vault.authentication.AppRoleAuthentication;
import org.springframework.vault.authentication.AppRoleAuthenticationOptions;
import org.springframework.vault.authentication.AppRoleAuthenticationOptions.AppRoleAuthenticationOptionsBuilder;
import org.springframework.vault.authentication.AppRoleAuthenticationOptions.RoleId;
import org.springframework.vault.authentication.AppRoleAuthenticationOptions.SecretId;
import org.springframework.vault.authentication.ClientAuthentication;
import org.springframework.vault.authentication.ClientCertificateAuthentication;
import org.springframework.vault.authentication.ClientCertificateAuthenticationOptions;
import org.springframework.vault.authentication.ClientCertificateAuthenticationOptions.ClientCertificateAuthenticationOptionsBuilder;
import org.springframework.vault.authentication.CubbyholeAuthentication;
import org.springframework.vault.authentication.CubbyholeAuthenticationOptions;
import org.springframework.vault.authentication.GitHubAuthentication;
import org.springframework.vault.authentication.GitHubAuthenticationOptions;
import org.springframework.vault.authentication.JwtAuthentication;
import org.springframework.vault.authentication.JwtAuthenticationOptions;
import org.springframework.vault.authentication.JwtAuthenticationOptions.JwtAuthenticationOptionsBuilder;
import org.springframework.vault.authentication.KubernetesAuthentication;
import org.springframework.vault.authentication.KubernetesAuthenticationOptions;
import org.springframework.vault.authentication.UsernamePasswordAuthentication;
import org.springframework.vault.authentication.UsernamePasswordAuthenticationOptions;
import org.springframework.vault.support.VaultToken;
import org.springframework.web.client.RestClient;

/**
 * Creates the login that the properties configure, and names the property that is missing.
 * Credentials are read at each login: Spring Vault's options that hold a fixed token are therefore
 * built per login.
 */
public final class VaultLogin implements Function<RestClient, ClientAuthentication> {

  private static final ClientAuthentication BY_AGENT = () -> VaultSettings.TOKEN_OF_AGENT;

  private final VaultLoginProperties properties;
  private final Supplier<VaultLoginProperties.Methods> methods;
  private final @Nullable String sslBundle;
  private final Credentials credentials;
  private final RequiredInput required;
  private final LongSupplier nanoTime;

  public VaultLogin(StoreContext context, @Nullable String sslBundle) {
    this.properties = context.bind(PREFIX, VaultLoginProperties.class);
    this.methods =
        SingletonSupplier.of(() -> context.bind(PREFIX, VaultLoginProperties.Methods.class));
    this.sslBundle = sslBundle;
    this.nanoTime = context::nanoTime;
    this.credentials =
        new Credentials(
            new CredentialOrigins(context.environment()),
            properties,
            HomeDirectory.of(Variable.allIn(context.environment())));
    this.required = new RequiredInput(properties.authentication());
  }

  /**
   * Prepares a connection. A token or an agent needs no client for logins, which is slow to load.
   */
  public VaultConnection connect(VaultSettings settings) {
    return switch (properties.authentication()) {
      case TOKEN -> VaultConnection.withToken(settings, this::token, nanoTime);
      case NONE -> VaultConnection.withToken(settings, () -> BY_AGENT, nanoTime);
      default -> VaultConnection.to(settings, this, nanoTime);
    };
  }

  @Override
  public ClientAuthentication apply(RestClient client) {
    Authentication method = properties.authentication();
    boolean canBeLocked = method == Authentication.APPROLE || method == Authentication.USERPASS;
    String advice = "%sCheck %s (%s).".formatted(mountAdvice(method), toCheck(method), required);
    return new LoginMethod(
        create(client),
        canBeLocked,
        canBeLocked ? advice + LoginMethod.LOCKOUT : advice,
        credentials::version);
  }

  /** Vault denies a login at a path without an auth method just as it denies a locked role. */
  private String mountAdvice(Authentication method) {
    return switch (method) {
      case APPROLE -> mountAdvice("app-role.app-role-path", methods.get().appRole().appRolePath());
      case AWS_EC2 -> mountAdvice("aws-ec2.aws-ec2-path", methods.get().awsEc2().awsEc2Path());
      case AWS_IAM -> mountAdvice("aws-iam.aws-path", methods.get().awsIam().awsPath());
      case AZURE_MSI -> mountAdvice("azure-msi.azure-path", methods.get().azureMsi().azurePath());
      case CERT -> mountAdvice("cert.cert-path", methods.get().cert().certPath());
      case GCP_GCE -> mountAdvice("gcp-gce.gcp-path", methods.get().gcpGce().gcpPath());
      case GCP_IAM -> mountAdvice("gcp-iam.gcp-path", methods.get().gcpIam().gcpPath());
      case GITHUB -> mountAdvice("github.github-path", methods.get().github().githubPath());
      case JWT -> mountAdvice("jwt.jwt-path", methods.get().jwt().jwtPath());
      case KUBERNETES ->
          mountAdvice("kubernetes.kubernetes-path", methods.get().kubernetes().kubernetesPath());
      case PCF -> mountAdvice("pcf.pcf-path", methods.get().pcf().pcfPath());
      case USERPASS ->
          mountAdvice("userpass.userpass-path", methods.get().userpass().userpassPath());
      case TOKEN, CUBBYHOLE, NONE -> "";
    };
  }

  private static String mountAdvice(String property, String mount) {
    return "If `vault auth list` does not show the auth method at %s/, set %s.%s to its path. "
        .formatted(mount, PREFIX, property);
  }

  private static String toCheck(Authentication method) {
    return switch (method) {
      case APPROLE -> "the role ID, and that the secret ID is neither expired nor used up";
      case USERPASS -> "the username and the password";
      case KUBERNETES ->
          "that the role is bound to this service account, namespace and audience, and that Vault"
              + " reaches Kubernetes' API server";
      case JWT ->
          "that the JWT has not expired, that the role accepts its claims, and that Vault reaches"
              + " its issuer";
      case CERT -> "that the client certificate is valid, and that a role trusts its issuer";
      case GITHUB -> "the token, the user's organization, and that Vault reaches GitHub";
      case TOKEN, CUBBYHOLE, NONE -> "that the token is valid";
      case AWS_EC2, AWS_IAM, AZURE_MSI, GCP_GCE, GCP_IAM, PCF ->
          "that the role is bound to this identity, and that Vault reaches the platform's API";
    };
  }

  private ClientAuthentication create(RestClient client) {
    return switch (properties.authentication()) {
      case TOKEN -> token();
      case APPROLE -> appRole(client);
      case CERT -> certificate(client);
      case CUBBYHOLE -> cubbyhole(client);
      case GITHUB -> gitHub(client);
      case JWT -> jwt(client);
      case KUBERNETES -> kubernetes(client);
      case NONE -> BY_AGENT;
      case USERPASS -> userpass(client);
      case AWS_EC2, AWS_IAM, AZURE_MSI, GCP_GCE, GCP_IAM, PCF -> {
        if (StringUtils.hasText(methods.get().gcpIam().credentials().encodedKey())) {
          credentials.check("gcp-iam.credentials.encoded-key", "gcp-iam.credentials.location");
        }
        yield new VaultPlatformLogin(properties.authentication(), methods.get()).apply(client);
      }
    };
  }

  private ClientAuthentication token() {
    Credential token = credentials.token();
    if (token == null) {
      throw new MissingCredentialException(
          "No token is configured for the login to Vault",
          "Set latchkey.vault.token-file to a file that contains a token, set the environment"
              + " variable LATCHKEY_VAULT_TOKEN, or select another method with"
              + " latchkey.vault.authentication.");
    }
    return () -> VaultToken.of(token.get());
  }

  /** With {@code app-role.role}, Vault provides the IDs that are not configured. */
  private ClientAuthentication appRole(RestClient client) {
    VaultLoginProperties.AppRole appRole = methods.get().appRole();
    Credential configured =
        credentials.find(
            "app-role.secret-id", appRole.secretId(), appRole.secretIdFile(), "secret id");
    boolean hasRole = StringUtils.hasText(appRole.role());
    if (hasRole && (configured == null || !StringUtils.hasText(appRole.roleId()))) {
      return pulledAppRole(appRole, configured, client);
    }
    String roleId = required.value("app-role.role-id", appRole.roleId(), "the ID of the role");
    Credential wrapping = configured == null ? credentials.wrappingToken() : null;
    Supplier<String> secretId =
        wrapping == null ? configured : new WrappedSecretId(wrapping, client);
    return () ->
        logIn(
            AppRoleAuthenticationOptions.builder()
                .path(appRole.appRolePath())
                .roleId(RoleId.provided(roleId))
                .secretId(secretId == null ? SecretId.absent() : SecretId.provided(secretId.get())),
            client);
  }

  private ClientAuthentication pulledAppRole(
      VaultLoginProperties.AppRole appRole, @Nullable Credential secretId, RestClient client) {
    Credential token = credentials.token();
    if (token == null) {
      throw required.missing(
          PREFIX + ".token-file", "a token that may read the IDs of the role in app-role.role");
    }
    return () -> {
      VaultToken initial = VaultToken.of(token.get());
      return logIn(
          AppRoleAuthenticationOptions.builder()
              .path(appRole.appRolePath())
              .appRole(String.valueOf(appRole.role()))
              .roleId(
                  StringUtils.hasText(appRole.roleId())
                      ? RoleId.provided(appRole.roleId())
                      : RoleId.pull(initial))
              .secretId(
                  secretId == null ? SecretId.pull(initial) : SecretId.provided(secretId.get())),
          client);
    };
  }

  private static VaultToken logIn(AppRoleAuthenticationOptionsBuilder options, RestClient client) {
    return new AppRoleAuthentication(options.build(), client).login();
  }

  private ClientAuthentication certificate(RestClient client) {
    if (!StringUtils.hasText(sslBundle)) {
      throw required.missing(
          PREFIX + ".ssl.bundle", "the SSL bundle that contains the certificate and its key");
    }
    ClientCertificateAuthenticationOptionsBuilder options =
        ClientCertificateAuthenticationOptions.builder().path(methods.get().cert().certPath());
    PropertyMapper.get().from(methods.get().cert().role()).whenHasText().to(options::role);
    return new ClientCertificateAuthentication(options.build(), client);
  }

  private ClientAuthentication cubbyhole(RestClient client) {
    Credential wrapping = credentials.wrappingToken();
    if (wrapping == null) {
      throw required.missing(PREFIX + ".token-file", "the token that wraps the login token");
    }
    return () ->
        new CubbyholeAuthentication(
                CubbyholeAuthenticationOptions.builder()
                    .wrapped()
                    .initialToken(VaultToken.of(wrapping.get()))
                    .build(),
                client)
            .login();
  }

  private ClientAuthentication gitHub(RestClient client) {
    VaultLoginProperties.Github gitHub = methods.get().github();
    return new GitHubAuthentication(
        GitHubAuthenticationOptions.builder()
            .path(gitHub.githubPath())
            .tokenSupplier(
                credentials.require(
                    "github.token", gitHub.token(), gitHub.tokenFile(), "GitHub token"))
            .build(),
        client);
  }

  private ClientAuthentication jwt(RestClient client) {
    VaultLoginProperties.Jwt jwt = methods.get().jwt();
    JwtAuthenticationOptionsBuilder options =
        JwtAuthenticationOptions.builder()
            .path(jwt.jwtPath())
            .jwtSupplier(credentials.require("jwt.token", jwt.token(), jwt.tokenFile(), "JWT"));
    PropertyMapper.get().from(jwt.role()).whenHasText().to(options::role);
    return new JwtAuthentication(options.build(), client);
  }

  private ClientAuthentication kubernetes(RestClient client) {
    VaultLoginProperties.Kubernetes kubernetes = methods.get().kubernetes();
    return new KubernetesAuthentication(
        KubernetesAuthenticationOptions.builder()
            .path(kubernetes.kubernetesPath())
            .role(required.value("kubernetes.role", kubernetes.role(), "the name of the role"))
            .jwtSupplier(
                credentials.inFile(
                        PREFIX + ".kubernetes.service-account-token-file",
                        kubernetes.serviceAccountTokenFile(),
                        "service account token")
                    ::get)
            .build(),
        client);
  }

  private ClientAuthentication userpass(RestClient client) {
    VaultLoginProperties.Userpass userpass = methods.get().userpass();
    String password =
        required.value("userpass.password", userpass.password(), "the user's password");
    credentials.check("userpass.password", null);
    return new UsernamePasswordAuthentication(
        UsernamePasswordAuthenticationOptions.builder()
            .path(userpass.userpassPath())
            .username(required.value("userpass.username", userpass.username(), "the username"))
            .password(password)
            .build(),
        client);
  }
}
