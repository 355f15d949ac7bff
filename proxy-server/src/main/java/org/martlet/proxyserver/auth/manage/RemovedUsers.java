package org.martlet.proxyserver.auth.manage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.jobs.BucketDirectory;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.AccountAcl;
import org.martlet.storageservice.rights.ContainerAcl;
import org.martlet.storageservice.rights.OwnUsers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers the names of removed users, so that no new user inherits what ACLs and bucket policies
/// still grant to the name. A grant may well come before the first user of a name.
///
/// - Bounds: it looks at [#MOST_BUCKETS] of the user's account, and as many of all others. If
///   there are more, the name is refused.
/// - Errors: a [Failure] if the cluster does not answer.
/// - Threads: any; blocks. Searches take turns.
public final class RemovedUsers {
  public static final String CONTAINER = "removed";

  /// The content of a mark while the user may still have policies and memberships.
  private static final String OF_FILE = "configured";

  private static final int MOST_BUCKETS = 10_000;
  private static final int MOST_NAMED = 10;
  private static final int AT_ONCE = 16;
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Logger LOG = LoggerFactory.getLogger(RemovedUsers.class);

  private final SmallObjects marks;
  private final BucketDirectory catalog;
  private final InfoCache settings;
  private final ReloadableAuth auth;
  private final Lock turn = new ReentrantLock();

  public RemovedUsers(
      SmallObjects marks, BucketDirectory catalog, InfoCache settings, ReloadableAuth auth) {
    this.marks = marks;
    this.catalog = catalog;
    this.settings = settings;
    this.auth = auth;
  }

  /// Runs before a user is removed. No failure holds up the removal.
  void remember(String login) throws InterruptedException {
    mark(login, "");
  }

  /// Runs after users have left this proxy's configuration. It takes nothing away from them,
  /// because another proxy may still have them.
  public void rememberConfigured(Set<String> logins) {
    try {
      for (String login : logins) {
        mark(login, OF_FILE);
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private void mark(String login, String content) throws InterruptedException {
    try {
      marks.write(PercentCoding.encode(login), content.getBytes(UTF_8), Optional.empty());
    } catch (Failure failure) {
      LOG.warn("a new user {} could inherit grants: {}", login, failure.getMessage());
    }
  }

  /// Runs when the name has a user again. A mark that stays is written anew at the next removal.
  void forget(String login) throws InterruptedException {
    try {
      marks.delete(PercentCoding.encode(login));
    } catch (Failure failure) {
      LOG.debug("the mark of the removed user {} stays", login, failure);
    }
  }

  boolean has(String login) throws InterruptedException {
    return marks.read(PercentCoding.encode(login)).isPresent();
  }

  /// Whether a user has left a configuration, and nobody has removed the user since.
  boolean wasConfigured(String login) throws InterruptedException {
    byte[] mark = marks.read(PercentCoding.encode(login)).orElse(new byte[0]);
    return OF_FILE.equals(new String(mark, UTF_8));
  }

  /// @throws ApiException 409 if anything is granted to the name
  void mustHaveNoGrants(Manager manager, String login) throws InterruptedException {
    if (wasConfigured(login)) {
      throw refusal(
          login,
          "It has left proxy-server.toml, and a new one could inherit its policies and groups. End those with martlet users remove");
    }
    if (!turn.tryLock(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
      throw Failure.unavailable("another search for the grants of a removed user is under way");
    }
    try {
      var search = new Search(login);
      String own = auth.storageAccount(OwnUsers.tenantOf(login));
      List<String> places = search.in(own);
      if (search.left < 0) {
        throw refusal(login, "Its account has too many buckets to look for its grants");
      }
      if (places.isEmpty()) {
        places = search.inAllBut(own);
        if (!places.isEmpty() && !manager.by().readsAllAccounts()) {
          places = List.of("another account");
        }
      }
      if (places.isEmpty() && search.left < 0) {
        throw refusal(login, "The cluster has too many buckets to look for its grants");
      }
      if (!places.isEmpty()) {
        throw refusal(
            login,
            "A new one could inherit what is granted to that name in "
                + String.join(", ", Iterables.limit(places, MOST_NAMED))
                + (places.size() > MOST_NAMED ? " and others" : "")
                + ". End those grants");
      }
    } finally {
      turn.unlock();
    }
  }

  private static ApiException refusal(String login, String why) {
    return new ApiException(
        409,
        "There was a user %s. %s, or choose another name. If it is the same user, an operator says so with keep_access_keys."
            .formatted(login, why));
  }

  private final class Search {
    private final String login;
    private final Principal user;

    /// Another member, who has what is granted to the whole account.
    private final Principal peer;

    private int left = MOST_BUCKETS;

    Search(String login) {
      this.login = login;
      this.user = auth.principal(auth.identity(login, List.of()));
      this.peer = auth.principal(auth.identity(OwnUsers.tenantOf(login) + ":.", List.of()));
    }

    List<String> inAllBut(String own) throws InterruptedException {
      left = MOST_BUCKETS;
      List<String> places = new ArrayList<>();
      List<String> page = catalog.accounts("");
      while (!page.isEmpty()) {
        for (String account : page) {
          if (left-- <= 0) {
            return places;
          }
          if (!account.equals(own) && auth.serves(account)) {
            places.addAll(in(account));
          }
        }
        page = catalog.accounts(page.getLast());
      }
      return places;
    }

    List<String> in(String account) throws InterruptedException {
      List<String> places = new ArrayList<>();
      String acl = settings.accountInfo(account).header(ListingAttributes.ACCOUNT_ACL);
      if (AccountAcl.parse(acl).names().contains(login)) {
        places.add("the ACL of " + account);
      }
      List<String> page = catalog.containers(account, "");
      while (!page.isEmpty()) {
        places.addAll(
            FewAtOnce.found(
                page,
                AT_ONCE,
                name ->
                    Optional.of(account + "/" + name)
                        .filter(any -> grants(settings.containerInfo(account, name)))));
        left -= page.size();
        page = left < 0 ? List.of() : catalog.containers(account, page.getLast());
      }
      return places;
    }

    private boolean grants(ContainerInfo bucket) {
      return ContainerAcl.parse(bucket.readAcl()).allowsAnyOf(Set.of(login))
          || ContainerAcl.parse(bucket.writeAcl()).allowsAnyOf(Set.of(login))
          || bucket.mayHaveNamedInObjectAcl(login)
          || bucket.rules().policy().filter(policy -> policy.favours(user, peer)).isPresent();
    }
  }
}
