package org.martlet.storageservice.container;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.TimestampSource;

/// Operations on accounts. If accounts are created automatically, a missing one looks like an empty
/// one, and the first change creates it.
///
/// The caller of this class checks rights: a [Caller] only knows those to objects.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public final class Accounts {
  private final ListingServers servers;
  private final InfoCache cache;
  private final TimestampSource clock;
  private final StoragePolicies policies;
  private final boolean autocreate;

  /// @param autocreate whether the first change to an account creates it
  public Accounts(
      ListingServers servers,
      InfoCache cache,
      TimestampSource clock,
      StoragePolicies policies,
      boolean autocreate) {
    this.servers = servers;
    this.cache = cache;
    this.clock = clock;
    this.policies = policies;
    this.autocreate = autocreate;
  }

  /// The account with its containers.
  ///
  /// @param part the part of the listing; empty for no containers
  /// @param newest whether to ask all servers for the newest state
  public Listing read(Caller caller, String account, Optional<ListingPart> part, boolean newest)
      throws InterruptedException {
    ListingServers.Ask ask =
        new ListingServers.Ask(
            part.isPresent() ? "GET" : "HEAD",
            ObjectPath.account(account),
            part.map(ListingPart::query).orElse(""),
            new Headers(),
            caller.transactionId());
    Response answer = servers.read(ask, newest);
    if (answer.isSuccess()) {
      return new Listing(answer.headers(), answer.body());
    }
    answer.body().close();
    if (answer.status() != 404 && answer.status() != 410) {
      throw Failure.ofStatus(answer.status(), "reading the account");
    }
    if (isDeleted(answer)) {
      throw new Failure(Failure.Plain.GONE);
    }
    if (!autocreate) {
      throw new Failure(Failure.Plain.MISSING);
    }
    return empty(Timestamp.of(caller.at()));
  }

  /// A page with only those containers that the choice shows; see [OpenBuckets].
  public Listing read(Caller caller, String account, ListingPart part, OpenBuckets.Choice choice)
      throws InterruptedException {
    OpenBuckets.Source all = some -> read(caller, account, Optional.of(some), false);
    return new OpenBuckets(all, cache, account, choice, part).read();
  }

  /// Whether an answer says that the account was deleted, and its content is still being removed.
  static boolean isDeleted(Response answer) {
    return answer.status() == 410
        || answer.headers().getOr("X-Account-Status", "").equalsIgnoreCase("deleted");
  }

  /// The listing for an account that was never created.
  private Listing empty(Timestamp now) {
    Headers facts =
        Headers.of(
            "X-Account-Container-Count", "0",
            "X-Account-Object-Count", "0",
            "X-Account-Bytes-Used", "0",
            "X-Timestamp", now.normal(),
            "X-Put-Timestamp", now.normal());
    String prefix = "X-Account-Storage-Policy-";
    for (StoragePolicy policy : policies.all()) {
      facts.add(prefix + policy.name() + "-Container-Count", "0");
      facts.add(prefix + policy.name() + "-Object-Count", "0");
      facts.add(prefix + policy.name() + "-Bytes-Used", "0");
    }
    return new Listing(facts, Body.of("[]".getBytes(StandardCharsets.US_ASCII)));
  }

  /// Creates or changes an account.
  ///
  /// @param attributes as header fields for servers; an empty value removes an attribute
  /// @return whether it is new
  public boolean put(Caller caller, String account, Headers attributes)
      throws InterruptedException {
    return change(caller, account, "PUT", attributes).status() == 201;
  }

  /// Changes an account. Creates it if it is missing and accounts are created automatically.
  ///
  /// @param attributes as header fields for servers; an empty value removes an attribute
  public void update(Caller caller, String account, Headers attributes)
      throws InterruptedException {
    try {
      change(caller, account, "POST", attributes);
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.MISSING || !create(caller, account)) {
        throw failure;
      }
      change(caller, account, "POST", attributes);
    }
  }

  /// Marks an account as deleted. Its content is removed later.
  public void delete(Caller caller, String account) throws InterruptedException {
    change(caller, account, "DELETE", new Headers());
  }

  private Response change(Caller caller, String account, String method, Headers attributes)
      throws InterruptedException {
    Headers headers = attributes.copy().set(BackendHeaders.TIMESTAMP, nextClock().internal());
    Response answer =
        servers.change(
            new ListingServers.Ask(
                method, ObjectPath.account(account), "", headers, caller.transactionId()));
    cache.forgetAccount(account);
    if (answer.status() == 403) {
      throw new Failure(Failure.Plain.GONE);
    }
    if (!answer.isSuccess()) {
      throw Failure.ofStatus(answer.status(), "changing the account");
    }
    return answer;
  }

  /// Makes sure that the account exists before something in it changes.
  ///
  /// @throws Failure if it is missing and accounts are not created automatically, or it cannot be
  ///     created now
  void require(Caller caller, String account, boolean createIfMissing) throws InterruptedException {
    AccountInfo info = cache.accountInfo(account);
    if (info.exists()) {
      return;
    }
    if (!createIfMissing || info.state() == AccountInfo.State.DELETED || !create(caller, account)) {
      throw new Failure(Failure.Plain.MISSING);
    }
  }

  /// Makes sure that one of the cluster's own accounts exists.
  void requireOwn(Caller caller, String account) throws InterruptedException {
    if (!cache.accountInfo(account).exists() && !makeNow(caller, account)) {
      throw Failure.unavailable("the cluster's own account was not created");
    }
  }

  /// Creates the account, if accounts are created automatically.
  ///
  /// @return whether it exists now
  private boolean create(Caller caller, String account) throws InterruptedException {
    return autocreate && makeNow(caller, account);
  }

  private boolean makeNow(Caller caller, String account) throws InterruptedException {
    Headers headers = Headers.of(BackendHeaders.TIMESTAMP, nextClock().internal());
    Response answer =
        servers.change(
            new ListingServers.Ask(
                "PUT", ObjectPath.account(account), "", headers, caller.transactionId()));
    cache.forgetAccount(account);
    if (answer.status() >= 500) {
      throw answer.status() == 507
          ? Failure.full()
          : Failure.unavailable("creating the account ended with " + answer.status());
    }
    return answer.isSuccess();
  }

  /// A timestamp for a change.
  Timestamp nextClock() {
    return clock.next();
  }

  /// A timestamp for the same change that is later than the one on a server.
  Timestamp clockAfter(Timestamp stored) {
    return clock.nextAfter(stored);
  }
}
