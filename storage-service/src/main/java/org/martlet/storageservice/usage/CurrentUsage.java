package org.martlet.storageservice.usage;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;

/// The usage of a container or an account that is near its quota, with all acknowledged writes.
/// Cached counts lack those of the last seconds, and an account hears of them later still.
///
/// A proxy takes only a share of the room on cached counts. So a writer who sends one object after
/// the other does not pass a quota, also through several proxies.
///
/// - Cost: near a quota, a request for each write; for an account, two for each container to which
///   this proxy has just written, and two more if these are several.
/// - Bounds: [#MAX_ACCOUNTS], with [#MAX_CONTAINERS] each.
/// - Errors: none. If servers do not answer, the cached counts apply.
/// - Threads: any; blocks.
public final class CurrentUsage {
  /// Into so many shares the room is divided.
  private static final int SHARES = 16;

  /// Longer than a write takes to show in the cached counts of its account.
  private static final Duration DELAY = Duration.ofSeconds(10);

  private static final int MAX_ACCOUNTS = 10_000;
  private static final int MAX_CONTAINERS = 8;

  /// How often the rows of an account are read at most, if reports arrive meanwhile.
  private static final int ATTEMPTS = 3;

  /// More than any quota, and far from an overflow.
  private static final long ENDLESS = 1L << 56;

  private final ListingServers servers;
  private final StoragePolicies policies;
  private final Ticker ticker;
  private final Cache<String, Recent> recent;

  /// A number of objects, and their bytes.
  public record Amount(long objects, long bytes) {
    private static final Amount NONE = new Amount(0, 0);

    private Amount plus(Amount other) {
      return new Amount(objects + other.objects, Math.min(ENDLESS, bytes + other.bytes));
    }
  }

  /// What this proxy has stored in an account within one to two [#DELAY]s.
  private static final class Recent {
    private final SequencedMap<String, Long> containers = new LinkedHashMap<>();
    private Amount earlier = Amount.NONE;
    private Amount latest = Amount.NONE;
    private long since;

    Recent(long now) {
      this.since = now;
    }

    synchronized void add(String container, long bytes, long now) {
      if (now - since > DELAY.toNanos()) {
        earlier = latest;
        latest = Amount.NONE;
        since = now;
      }
      latest = latest.plus(new Amount(1, bytes));
      containers.putFirst(container, now);
      if (containers.size() > MAX_CONTAINERS) {
        containers.pollLastEntry();
      }
    }

    synchronized Amount sum() {
      return earlier.plus(latest);
    }

    synchronized List<String> containers(long now) {
      containers.values().removeIf(at -> now - at > DELAY.toNanos());
      return List.copyOf(containers.keySet());
    }
  }

  public CurrentUsage(ListingServers servers, StoragePolicies policies, Ticker ticker) {
    this.servers = servers;
    this.policies = policies;
    this.ticker = ticker;
    this.recent =
        CacheBuilder.newBuilder()
            .maximumSize(MAX_ACCOUNTS)
            .expireAfterWrite(DELAY)
            .ticker(ticker)
            .build();
  }

  /// Notes a write under a quota.
  public void add(ObjectPath container, long bytes) {
    long now = ticker.read();
    recent
        .asMap()
        .compute(container.account(), (name, known) -> known == null ? new Recent(now) : known)
        .add(String.valueOf(container.container()), bytes, now);
  }

  /// The room that a quota must have by the cached counts, if they are to decide about a write.
  ///
  /// @param size negative if it is not known
  public Amount margin(String account, long size) {
    @Nullable Recent known = recent.getIfPresent(account);
    Amount wanted = new Amount(1, size < 0 ? ENDLESS : Math.min(size, ENDLESS));
    Amount all = wanted.plus(known == null ? Amount.NONE : known.sum());
    return new Amount(all.objects * SHARES, all.bytes * SHARES);
  }

  /// A container with its current counts.
  public ContainerInfo of(ObjectPath container, ContainerInfo cached) throws InterruptedException {
    return counted(container)
        .map(now -> cached.plus(now.objects() - cached.objects(), now.bytes() - cached.bytes()))
        .orElse(cached);
  }

  /// The account of a container, with what that and other containers have not reported yet.
  public AccountInfo ofAccount(ObjectPath container, AccountInfo cached)
      throws InterruptedException {
    @Nullable Recent known = recent.getIfPresent(container.account());
    List<ObjectPath> containers =
        Stream.concat(
                Stream.of(String.valueOf(container.container())),
                known == null ? Stream.of() : known.containers(ticker.read()).stream())
            .distinct()
            .map(name -> ObjectPath.container(container.account(), name))
            .toList();
    Optional<Reported> reported =
        containers.size() == 1 ? page(container) : together(container.account(), containers);
    if (reported.isEmpty()) {
      return cached;
    }
    AccountInfo usage = reported.get().account;
    for (Map.Entry<ObjectPath, Amount> row : reported.get().rows.entrySet()) {
      usage = withUnreported(usage, row.getKey(), row.getValue());
    }
    return usage;
  }

  private AccountInfo withUnreported(AccountInfo account, ObjectPath container, Amount reported)
      throws InterruptedException {
    return counted(container)
        .map(
            now ->
                account.plus(
                    policies.find(now.policy()).stream().toList(),
                    now.objects() - reported.objects,
                    now.bytes() - reported.bytes))
        .orElse(account);
  }

  private Optional<ContainerInfo> counted(ObjectPath container) throws InterruptedException {
    Settings now = servers.settings(container, false);
    return now.exists() ? Optional.of(ContainerInfo.of(now.headers())) : Optional.empty();
  }

  /// An account's sums, and the parts of some containers in them.
  private record Reported(AccountInfo account, Map<ObjectPath, Amount> rows) {}

  /// The sums of a page fit only its own row: a report may arrive before the next page, and another
  /// replica may give that. So the rows are read between two HEADs, until no report lies between
  /// these. If reports never pause, the later sums apply, in which a write can count twice.
  private Optional<Reported> together(String account, List<ObjectPath> containers)
      throws InterruptedException {
    ListingHead before = head(account);
    for (int attempt = 1; before.exists(); attempt++) {
      Map<ObjectPath, Amount> rows = new LinkedHashMap<>();
      for (ObjectPath container : containers) {
        Optional<Reported> page = page(container);
        if (page.isEmpty()) {
          return Optional.empty();
        }
        rows.putAll(page.get().rows);
      }
      ListingHead after = head(account);
      if (after.exists() && (after.weight().equals(before.weight()) || attempt == ATTEMPTS)) {
        return Optional.of(new Reported(AccountInfo.of(after.headers()), rows));
      }
      before = after;
    }
    return Optional.empty();
  }

  private ListingHead head(String account) throws InterruptedException {
    ObjectPath path = ObjectPath.account(account);
    Response head =
        servers.read(new ListingServers.Ask("HEAD", path, "", new Headers(), "-"), false);
    head.body().close();
    return new ListingHead(head.status(), head.headers());
  }

  private Optional<Reported> page(ObjectPath container) throws InterruptedException {
    String name = String.valueOf(container.container());
    String query = ListingPart.first(1).withPrefix(name).query();
    ObjectPath account = ObjectPath.account(container.account());
    Response page =
        servers.read(new ListingServers.Ask("GET", account, query, new Headers(), "-"), false);
    if (!page.isSuccess()) {
      page.body().close();
      return Optional.empty();
    }
    try {
      Amount row = Amount.NONE;
      for (ListedRow first : new Listing(page.headers(), page.body()).parsed()) {
        if (first.name().equals(name)) {
          row = new Amount(first.count().orElse(0L), first.size());
        }
      }
      return Optional.of(new Reported(AccountInfo.of(page.headers()), Map.of(container, row)));
    } catch (Failure broken) {
      return Optional.empty();
    }
  }
}
