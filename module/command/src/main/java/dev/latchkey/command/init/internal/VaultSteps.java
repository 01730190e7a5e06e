package dev.latchkey.command.init.internal;

import dev.latchkey.command.internal.Launcher;
import dev.latchkey.command.internal.Project;
import dev.latchkey.property.internal.StoreChoice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** The steps for the operator of Vault after a setup: engines, policy and the profile's login. */
record VaultSteps(Project project, Profile profile, Setup setup) {

  List<String> all() {
    if (setup.text(StoreChoice.VAULT).isEmpty()) {
      return List.of();
    }
    List<String> steps = new ArrayList<>();
    steps.add(
        "As an operator of Vault, enable each engine that `vault secrets list` does not show:\n\n"
            + vault(
                "secrets enable",
                "-path=" + mount("latchkey.store.vault.mount", "secret"),
                "-version=2",
                "kv")
            + vault(
                "secrets enable",
                "-path=" + mount("latchkey.store.vault.transit-mount", "transit"),
                "transit"));
    steps.add(
        "Later, once you have moved the secrets and declared the keysets, write the Vault policy that lets the application use them:\n\n    %s\n"
            .formatted(project.advice().writePolicy(setup.policy(), namespace())));
    steps.addAll(login());
    return Collections.unmodifiableList(steps);
  }

  /** A write to an inherited role would lock the other environments out. */
  private List<String> login() {
    String method = setup.text(Login.METHOD);
    if (Login.kubernetes.is(method)) {
      return setup.inherits(Login.KUBERNETES_ROLE)
          ? List.of(
              attach("kubernetes"),
              "If another environment logs in with the same role, it can then read the secrets of this profile.")
          : kubernetes();
    }
    return Login.approle.is(method)
            && setup.text(Login.ROLE_ID).equals(setup.name())
            && !setup.inherits(Login.ROLE_ID)
            && (setup.adds(Login.ROLE_ID) || !setup.text(Login.SECRET_ID).isEmpty())
        ? appRole()
        : List.of(attach(method.toLowerCase(Locale.ROOT).replace('_', '-')));
  }

  private List<String> appRole() {
    String mount = mount("latchkey.vault.app-role.app-role-path", "approle");
    String role = "auth/%s/role/%s".formatted(mount, setup.name());
    return List.of(
        "Then create the AppRole with which the application logs in. Skip the first line if `vault auth list` shows %s:\n\n"
                .formatted(mount)
            + vault("auth enable", "-path=" + mount, "approle")
            + vault("write", role, "role_id=" + setup.name(), "token_policies=" + setup.policy())
            + vault("write", "-f", "-field=secret_id", role + "/secret-id"),
        setup.text(Login.SECRET_ID).isEmpty()
            ? "The last command prints a secret ID. Give it to each server, in the variable for %s."
                .formatted(Login.SECRET_ID_TEXT)
            : "The last command prints a secret ID. Put it into %s on each server, readable by the application's user only."
                .formatted(setup.text(Login.SECRET_ID)));
  }

  /** A guessed service account or namespace could let another environment's pods log in. */
  private List<String> kubernetes() {
    String mount = mount("latchkey.vault.kubernetes.kubernetes-path", "kubernetes");
    String role = setup.text(Login.KUBERNETES_ROLE);
    boolean isKnown = !role.isEmpty() && !role.contains("${");
    return List.of(
        """
        Unless `vault auth list` shows %s, enable that login. If Vault runs outside the cluster, give it
        the API server's address instead, and add kubernetes_ca_cert and token_reviewer_jwt:

        """
                .formatted(mount)
            + vault("auth enable", "-path=" + mount, "kubernetes")
            + vault(
                "write",
                "auth/%s/config".formatted(mount),
                "kubernetes_host=https://kubernetes.default.svc"),
        """
        Then create the role. Replace SERVICE_ACCOUNT and NAMESPACE with those of this environment's pods.
        %sIf the role exists, list its other policies too, since the command replaces them:

        """
                .formatted(
                    isKnown
                        ? ""
                        : "Replace ROLE with the value of " + Login.KUBERNETES_ROLE + ".\n")
            + vault(
                "write",
                "auth/%s/role/%s".formatted(mount, isKnown ? role : "ROLE"),
                "bound_service_account_names=SERVICE_ACCOUNT",
                "bound_service_account_namespaces=NAMESPACE",
                "token_policies=" + setup.policy()));
  }

  private String attach(String method) {
    if (method.matches("|token|cubbyhole")) {
      return "Then give the application a token with that policy, unless its login already has the policy:\n\n"
          + vault("token create", "-policy=" + setup.policy(), "-field=token");
    }
    String role =
        setup.text(
            "latchkey.vault.%s.role"
                .formatted(
                    Login.approle.is(method) ? "app-role" : method.replaceAll("[^a-z0-9-]", "")));
    return "Then attach the policy %s to the login that the profile has (%s=%s): add it to token_policies of %s."
        .formatted(
            setup.policy(),
            Login.METHOD,
            method,
            method.equals("none")
                ? "the agent's role"
                : role.isEmpty() ? "its role or user" : "the role " + role);
  }

  private String vault(String command, String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    if (!namespace().isEmpty()) {
      words.addAll(0, List.of("-namespace", namespace()));
    }
    return "    vault %s %s\n".formatted(command, Launcher.line(words));
  }

  private String namespace() {
    return has("latchkey.vault.namespace") ? project.operatorNamespace(project.environment()) : "";
  }

  private String mount(String property, String fallback) {
    return has(property) ? setup.text(property) : fallback;
  }

  private boolean has(String property) {
    return profile.has(property) || setup.adds(property);
  }
}
