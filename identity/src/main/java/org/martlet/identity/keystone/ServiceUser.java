package org.martlet.identity.keystone;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;
import org.martlet.identity.ProviderLink;

/// Where Keystone is, and how Martlet logs in there. The keys are those of OpenStack's services.
///
/// @param url ends with `/v3/`
public record ServiceUser(URI url, ProviderLink link, Credential credential) {
  private enum AuthType {
    PASSWORD,
    V3APPLICATIONCREDENTIAL
  }

  /// One way to log in.
  public sealed interface Credential {
    /// The field `auth` of the request.
    Map<String, Object> auth();
  }

  public record Password(
      String user, String userDomain, Secret password, String project, String projectDomain)
      implements Credential {
    @Override
    public Map<String, Object> auth() {
      Map<String, Object> who =
          Map.of("name", user, "domain", Map.of("name", userDomain), "password", password.reveal());
      return Map.of(
          "identity", identity("password", Map.of("user", who)),
          "scope",
              Map.of("project", Map.of("name", project, "domain", Map.of("name", projectDomain))));
    }
  }

  /// With a token for the whole system, in place of a project.
  record OfSystem(Password user) implements Credential {
    @Override
    public Map<String, Object> auth() {
      Map<String, Object> auth = new HashMap<>(user.auth());
      auth.put("scope", Map.of("system", Map.of("all", true)));
      return auth;
    }
  }

  ServiceUser inSystemScope() {
    if (credential instanceof Password password) {
      return new ServiceUser(url, link, new OfSystem(password));
    }
    throw new IllegalArgumentException(
        "system_scope needs username and password: an application credential has its own scope");
  }

  public record Application(String id, Secret secret) implements Credential {
    @Override
    public Map<String, Object> auth() {
      return Map.of(
          "identity",
          identity("application_credential", Map.of("id", id, "secret", secret.reveal())));
    }
  }

  private static Map<String, Object> identity(String method, Map<String, Object> proof) {
    return Map.of("methods", List.of(method), method, proof);
  }

  /// Call it after the table's other keys are read: a refusal would make them look unknown.
  ///
  /// @return empty if the table names neither a server nor a user
  public static Optional<ServiceUser> read(ConfigTable table) {
    Optional<String> url = table.optionalText("auth_url");
    AuthType type = table.choice("auth_type", AuthType.PASSWORD);
    Optional<String> user = table.optionalText("username");
    Optional<Secret> password = table.optionalSecret("password");
    String userDomain = table.text("user_domain_name", "Default");
    String project = table.text("project_name", "service");
    String projectDomain = table.text("project_domain_name", "Default");
    Optional<String> id = table.optionalText("application_credential_id");
    Optional<Secret> secret = table.optionalSecret("application_credential_secret");
    ProviderLink link = ProviderLink.read(table);
    if (url.isEmpty()) {
      if (Stream.of(user, password, id, secret).anyMatch(Optional::isPresent)) {
        throw new IllegalArgumentException(
            "set auth_url, such as \"https://keystone.example.com:5000/v3\"");
      }
      return Optional.empty();
    }
    Supplier<IllegalArgumentException> incomplete =
        () ->
            new IllegalArgumentException(
                "set username and password; or auth_type = \"v3applicationcredential\", "
                    + "application_credential_id and application_credential_secret");
    Credential credential =
        switch (type) {
          case PASSWORD ->
              new Password(
                  user.orElseThrow(incomplete),
                  userDomain,
                  password.orElseThrow(incomplete),
                  project,
                  projectDomain);
          case V3APPLICATIONCREDENTIAL ->
              new Application(id.orElseThrow(incomplete), secret.orElseThrow(incomplete));
        };
    return Optional.of(
        new ServiceUser(versioned(link.checked("auth_url", url.get())), link, credential));
  }

  private static URI versioned(URI url) {
    if (url.getRawQuery() != null
        || url.getRawFragment() != null
        || url.getRawPath().matches(".*/(v2\\.0/*|v3/[^/].*)")) {
      throw new IllegalArgumentException("auth_url must end with /v3, or before it");
    }
    return URI.create(url.toASCIIString().replaceFirst("(/v3)?/*$", "/v3/"));
  }
}
