package org.martlet.proxyserver.auth.operator;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ClusterSecret;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.TempAuthUser;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// Lends operators an S3 key with the rights of an account's owner, for ten minutes: in the S3 API,
/// the key decides whose buckets a request means.
///
/// - Shape: the id is a dot, the expiry in seconds, a dot, and the account in hexadecimal. The
///   secret is the id's HMAC with the cluster's secret.
/// - Borrowers: for a stored user, a zero stands before the expiry. An object then names the
///   user and the user's mark, and the key works only while that user is an enabled operator. For
///   others, and on full disks, nothing is stored.
/// - Threads: any.
public final class AccountKeys implements Authenticator {
  public static final Operation<None, Borrow, Lent> BORROW =
      Operation.change(
              "borrowAccountKey",
              "POST /account-keys",
              Right.OPERATOR,
              "key:Borrow",
              "Lends an S3 key with the rights of an account's owner, for ten minutes.")
          .takes(Borrow.class)
          .returns(Lent.class, 201)
          .refusing("Only operators, members of .reseller_admin, get account keys.")
          .lenient();

  private static final Duration LIFE = Duration.ofMinutes(10);
  private static final String PURPOSE = "martlet account keys";
  private static final Pattern ID = Pattern.compile("\\.([0-9]{1,12})\\.((?:[0-9a-f]{2}){1,256})");
  private static final String USER = ".operator";

  private static final String OF_STORED_USER = ".0";
  private static final String BORROWERS = "borrowed/";

  private final ClusterSecret secret;
  private final SmallObjects objects;
  private final ReloadableAuth users;
  private final InstantSource clock;

  public AccountKeys(
      ClusterSecret secret, SmallObjects objects, ReloadableAuth users, InstantSource clock) {
    this.objects = objects;
    this.secret = secret;
    this.users = users;
    this.clock = clock;
  }

  public record Borrow(@OrEmpty String account) {}

  /// @param storageAccount as in Swift's URLs
  public record Lent(
      String accessKeyId, String secretAccessKey, Instant expires, String storageAccount) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(BORROW.to(this::lend));
  }

  private Lent lend(AdminCall<None, Borrow> call) throws IOException, InterruptedException {
    String account = call.body().account;
    Instant latest = clock.instant().plus(LIFE).truncatedTo(ChronoUnit.SECONDS);
    if (!ID.matcher(id(".", latest, account)).matches()
        || !TempAuthUser.isAccount(account)
        || users.isReserved(account)) {
      throw ApiException.badRequest(
          "account must be what stands before the colon in the names of its users.");
    }
    String id;
    try {
      id = idFor(call.by(), latest, account);
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.FULL) {
        throw new ApiException(
                503,
                "The key cannot be stored now. Try again, or run the command on a machine of the cluster, without a log-in.")
            .because(failure);
      }
      // The operator may need the key to make room.
      id = id(".", latest, account);
    }
    Instant expires = Instant.ofEpochSecond(Long.parseLong(id.substring(1, id.lastIndexOf('.'))));
    call.changes(id).detail("account", account).detail("expires", expires);

    return new Lent(id, secretOf(id), expires, users.storageAccount(account));
  }

  private static String id(String beginning, Instant expires, String account) {
    return beginning + expires.getEpochSecond() + "." + HexFormat.of().formatHex(bytes(account));
  }

  private String idFor(Principal by, Instant latest, String account) throws InterruptedException {
    Optional<KnownUser> stored =
        Optional.of(by)
            .filter(OwnUsers::isOwn)
            .flatMap(who -> users.user(who.id()))
            .filter(KnownUser::isStored);
    if (stored.isEmpty()) {
      return id(".", latest, account);
    }
    byte[] borrower = bytes(borrower(stored.get()));
    // Another operator may have borrowed a key in the same second.
    for (Instant expires = latest; ; expires = expires.minusSeconds(1)) {
      String id = id(OF_STORED_USER, expires, account);
      if (objects.read(BORROWERS + id).filter(other -> !Arrays.equals(other, borrower)).isEmpty()) {
        objects.write(BORROWERS + id, borrower, Optional.of(latest));
        return id;
      }
    }
  }

  private static String borrower(KnownUser user) {
    return user.login() + "\n" + user.mark();
  }

  private boolean hasOperator(String id) {
    String noted =
        Failure.ifInterrupted(() -> objects.read(BORROWERS + id))
            .map(text -> new String(text, StandardCharsets.UTF_8))
            .orElse("");
    return users
        .enabledUser(noted.split("\n", 2)[0])
        .filter(user -> borrower(user).equals(noted))
        .filter(user -> users.principal(user.identity()).isResellerAdmin())
        .isPresent();
  }

  @Override
  public Result authenticate(Proof proof) {
    if (!(proof instanceof Proof.KeyId key)) {
      return Result.NOT_MINE;
    }
    Matcher parts = ID.matcher(key.id());
    if (!parts.matches()) {
      return Result.NOT_MINE;
    }
    if (Long.parseLong(parts.group(1)) <= clock.instant().getEpochSecond()
        || (key.id().startsWith(OF_STORED_USER) && !hasOperator(key.id()))) {
      return Result.REFUSED;
    }
    String account = new String(HexFormat.of().parseHex(parts.group(2)), StandardCharsets.UTF_8);
    String storage = users.storageAccount(account);
    return new Result.KeyPair(
        OwnUsers.owner(account + ":" + USER, storage).asStandIn(), storage, secretOf(key.id()));
  }

  private String secretOf(String id) {
    return HexFormat.of().formatHex(secret.sign(PURPOSE, bytes(id)));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
