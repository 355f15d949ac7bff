package org.martlet.proxyserver.auth.keystone;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.identity.Provider;
import org.martlet.identity.keystone.Keystone;
import org.martlet.identity.keystone.KeystoneToken;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.ClientNetwork;
import org.martlet.proxyserver.auth.TempAuthConfig;
import org.martlet.proxyserver.front.Filter;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.AclNames;

/// Knows Keystone's tokens and EC2 credentials. As in Swift, a request with a token that Keystone
/// refuses counts as one without a token.
///
/// - Threads: any; blocks.
public final class KeystoneAuth implements Authenticator {
  private final KeystoneConfig config;
  private final Keystone keystone;
  private final ProjectAcls acls;
  private final KeystonePrincipals principals;

  public KeystoneAuth(KeystoneConfig config, TempAuthConfig local, InstantSource clock) {
    this.config = config;
    this.keystone = new Keystone(config.client(), clock);
    this.acls = new ProjectAcls(keystone, local.accountPrefixes(), config.namesDomain());
    this.principals = new KeystonePrincipals(config.roles(), config.prefixes(local), acls);
  }

  @Override
  public Result authenticate(Proof proof) {
    Optional<Result> result =
        switch (proof) {
          case Proof.Token token -> holder(token).map(Result.Known::new);
          case Proof.KeyId key -> keystone.ec2(key.id()).flatMap(this::pair);
          default -> Optional.empty();
        };
    return result.orElse(Result.NOT_MINE);
  }

  private Optional<Principal> holder(Proof.Token proof) {
    String sender = ClientNetwork.of(proof.from().get());
    if (proof.service().isEmpty()) {
      return keystone.validate(proof.token(), sender).flatMap(principals::of);
    }
    return proof
        .service()
        .filter(any -> Keystone.mayBeToken(proof.token()))
        .flatMap(token -> keystone.validate(token, sender))
        .flatMap(service -> holder(proof.token(), service, sender));
  }

  private Optional<Principal> holder(String token, KeystoneToken service, String sender) {
    Optional<KeystoneToken> user =
        service.hasAnyOf(config.roles().service())
            ? keystone.validateEvenIfExpired(token, sender)
            : keystone.validate(token, sender);
    return user.flatMap(found -> principals.of(found, Optional.of(service)));
  }

  private Optional<Result> pair(Keystone.Ec2Credential key) {
    return principals
        .of(key.holder())
        .map(who -> new Result.KeyPair(who, principals.account(who), key.secret().reveal()));
  }

  /// Who a user would be with these roles. Names are not known without a token.
  ///
  /// @param login see [#isLogin]
  public Principal withRoles(String login, List<String> roles) {
    String[] ids = login.split(":", 2);
    String user = PercentCoding.decodeLeniently(ids[1].replace("@" + Keystone.NAME, ""));
    KeystoneToken token =
        new KeystoneToken(
            nameless(user), Optional.of(nameless(ids[0])), Set.copyOf(roles), Instant.MAX, false);
    return principals.of(token, Optional.empty()).orElseThrow();
  }

  private static KeystoneToken.Named nameless(String id) {
    return new KeystoneToken.Named(id, id, "");
  }

  public Provider provider() {
    return keystone;
  }

  public AclNames aclNames() {
    return acls;
  }

  /// Whether a text has the form of a principal's id.
  public static boolean isLogin(String text) {
    String[] parts = text.split(":", 2);
    return parts.length == 2 && Keystone.isId(parts[0]) && isUser(parts[1]);
  }

  private static boolean isUser(String name) {
    return Keystone.isId(name) || name.endsWith("@" + Keystone.NAME);
  }

  /// Whether a name in an ACL has the form of one of a principal's groups.
  public boolean mayMeanAnybody(String name) {
    return isLogin(name)
        || Keystone.isId(name.replaceFirst(":\\*$", ""))
        || (name.startsWith("*:") && isUser(name.substring(2)))
        || acls.projectOf(name).isPresent();
  }

  /// Adds to each 401 where Keystone is.
  public Filter challenge() {
    return (request, next) -> {
      Response response = next.handle(request);
      if (response.status() == 401) {
        response.headers().add("Www-Authenticate", "Keystone uri=\"" + config.publicUrl() + "\"");
      }
      return response;
    };
  }
}
