package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.martlet.launcher.role.ConsoleUsers.reached;

import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.martlet.common.config.Secret;
import org.martlet.console.ExternalUsers;
import org.martlet.console.Users;
import org.martlet.identity.ExternalUser;
import org.martlet.identity.Subject;
import org.martlet.identity.oidc.OidcProvider;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.Providers;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Attached;
import org.martlet.storageservice.seal.SealingKeys;

/// The users of the proxy's identity providers, for the console.
record FederatedUsers(
    Federation federation,
    Function<Principal, Attached> policies,
    SealingKeys keys,
    RandomGenerator random)
    implements ExternalUsers {
  @Override
  public List<OidcProvider> issuers() {
    return federation.issuers();
  }

  @Override
  public boolean hasDirectory() {
    return federation.hasDirectory();
  }

  Optional<Users.User> logIn(String name, String password) {
    return federation.logIn(name, password).map(this::admit);
  }

  @Override
  public Users.User admit(ExternalUser user) {
    return holder(reached(() -> firstToken(user)))
        .orElseThrow(() -> new Users.Refusal(401, "Your sessions have just been revoked."));
  }

  private String firstToken(ExternalUser user) {
    Providers.checkComplete(user, () -> policies.apply(federation.admit(user)));
    return federation.token(user, Users.TOKEN_LIFE);
  }

  @Override
  public Optional<Users.User> holder(String token) {
    return reached(() -> federation.holder(token)).map(holder -> shown(token, holder));
  }

  /// Another token for the holder of a pass; empty if the pass has ended.
  String token(Users.Pass pass, Duration life) {
    return reached(
        () ->
            federation
                .holder(pass.token().reveal())
                .map(holder -> federation.token(holder.user(), life))
                .orElse(""));
  }

  private Users.User shown(String token, Federation.Holder holder) {
    ExternalUser user = holder.user();
    String name =
        Subject.NAMES.stream()
            .flatMap(claim -> user.facts().getOrDefault("jwt:" + claim, List.of()).stream())
            .findFirst()
            .orElse(user.login());
    Set<String> groups = new HashSet<>(holder.known().identity().groups());
    // Whoever can change rings can get at all data.
    if (holder.principal().isResellerAdmin()
        && reached(() -> policies.apply(holder.principal()).restricts())) {
      groups.remove(".reseller_admin");
    }
    return new Users.User(
        user.login(),
        "",
        holder.known().account(),
        groups,
        Optional.of(new Users.Pass(new Secret(token), holder.expires(), name)));
  }

  @Override
  public String seal(String text, String context) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(keys.seal(text.getBytes(UTF_8), context, random));
  }

  @Override
  public Optional<String> open(String sealed, String context) {
    try {
      return keys.open(Base64.getUrlDecoder().decode(sealed), context)
          .map(bytes -> new String(bytes, UTF_8));
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }
}
