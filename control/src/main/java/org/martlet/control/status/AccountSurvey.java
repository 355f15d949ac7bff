package org.martlet.control.status;

import static org.martlet.control.status.StorageNodes.Reader.lenient;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.recon.AccountsPage;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Quotas;
import org.martlet.storageservice.usage.OpenParts;
import org.martlet.storageservice.usage.OpenPartsCount;

/// Finds out what the accounts of the cluster use.
///
/// - Bound: a result serves ten times as long as it took, up to a minute;
///   20 seconds, and 200,000 accounts.
/// - Threads: any; callers at the same time share one result.
public final class AccountSurvey {
  private static final Duration FRESH = Duration.ofMinutes(1);

  /// After this time, no server is asked for another page.
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final int MOST = 400_000;
  private static final int SHOWN = 1_000;
  private static final int GLANCE_DEVICES = 64;
  private static final int GLANCE_PAGE = 50;
  private static final String QUOTA = Quotas.accountField(Quotas.Kind.BYTES, null);
  private static final String COUNT = Quotas.accountField(Quotas.Kind.COUNT, null);
  private static final String QUERY =
      AccountsPage.PATH + "?show=" + QUOTA + "," + COUNT + "," + Quotas.OLD_ACCOUNT_BYTES;

  private final Cluster cluster;
  private final InstantSource clock;

  /// It can take tens of megabytes, which requests may need more.
  private SoftReference<Report> last = new SoftReference<>(null);

  private Instant stale = Instant.EPOCH;

  public AccountSurvey(Cluster cluster, InstantSource clock) {
    this.cluster = cluster;
    this.clock = clock;
  }

  /// @param quotaBytes null for none
  /// @param quotaCount of objects; null for none
  public record Account(
      String account,
      long containers,
      long objects,
      long bytes,
      @Nullable Long quotaBytes,
      @Nullable Long quotaCount) {
    private Account with(OpenParts parts) {
      return new Account(
          account, containers, objects, bytes + parts.bytes(), quotaBytes, quotaCount);
    }
  }

  /// @param complete whether every device has told all its accounts
  /// @param count of all accounts
  /// @param objects the current ones of all accounts together
  /// @param bytes of all accounts together, with earlier versions and open uploads
  /// @param accounts those that use the most space, the largest first; but see [#all]
  public record Report(
      String time, boolean complete, int count, long objects, long bytes, List<Account> accounts) {
    private Report largest() {
      Comparator<Account> order =
          Comparator.comparingLong(Account::bytes).reversed().thenComparing(Account::account);
      return new Report(
          time,
          complete,
          count,
          objects,
          bytes,
          accounts.stream().collect(Comparators.least(SHOWN, order)));
    }
  }

  /// What a replica says of an account.
  ///
  /// @param rank 0 for the first primary; that of the lowest rank counts
  private record Told(int rank, Account account) {}

  /// @throws IOException if no server answers
  public Report accounts() throws IOException {
    return all().largest();
  }

  /// The same with all accounts, in the order of their names.
  public synchronized Report all() throws IOException {
    Report known = last.get();
    Instant start = clock.instant();
    if (known == null || stale.isBefore(start)) {
      try (StorageNodes nodes = new StorageNodes(cluster)) {
        known = takeAll(nodes);
      }
      last = new SoftReference<>(known);
      Instant end = clock.instant();
      stale = end.plus(Comparators.min(FRESH, Duration.between(start, end).multipliedBy(10)));
    }
    return known;
  }

  /// A report that costs the same with any number of accounts: one short page from each
  /// of a few devices. It is complete in a small cluster, but leaves out open uploads.
  public Report glance() {
    Ring ring = cluster.accountRing().current();
    Map<RingDevice, String> pages = new HashMap<>();
    ring.devices().stream()
        .limit(GLANCE_DEVICES)
        .forEach(device -> pages.put(device, "&limit=" + GLANCE_PAGE));
    Map<String, Told> found = new HashMap<>();
    try (StorageNodes nodes = new StorageNodes(cluster)) {
      boolean complete =
          read(nodes, ring, pages, found).values().stream()
                  .filter(page -> page.next() == null)
                  .count()
              == ring.devices().size();
      return report(found, complete).largest();
    }
  }

  /// @throws IOException if no server answers
  public Report take(StorageNodes nodes) throws IOException {
    return takeAll(nodes).largest();
  }

  private Report takeAll(StorageNodes nodes) throws IOException {
    long end = System.nanoTime() + PATIENCE.toNanos();
    Map<String, Told> found = new HashMap<>();
    boolean complete = collect(nodes, device -> true, end, found);
    boolean counted = addOpenParts(nodes, found, end);
    return report(found, complete && counted);
  }

  /// All accounts by their names, also those with the parts of uploads, as their listings are.
  ///
  /// @param end a moment of [System#nanoTime] after which it asks for no further page
  /// @throws IOException unless each of these devices tells all its accounts in time
  Map<String, Account> stored(StorageNodes nodes, Predicate<RingDevice> asked, long end)
      throws IOException {
    Map<String, Told> found = new HashMap<>();
    if (!collect(nodes, asked, end, found)) {
      throw new IOException("Some accounts are unknown.");
    }
    return Maps.transformValues(found, Told::account);
  }

  /// @return whether each of these devices has told all its accounts
  private boolean collect(
      StorageNodes nodes, Predicate<RingDevice> devices, long end, Map<String, Told> found)
      throws IOException {
    Ring ring = cluster.accountRing().current();
    Map<RingDevice, String> next = new HashMap<>();
    ring.devices().stream().filter(devices).forEach(device -> next.put(device, ""));
    boolean complete = true;
    boolean answered = false;
    while (!next.isEmpty() && found.size() < MOST && System.nanoTime() - end < 0) {
      Map<RingDevice, AccountsPage> pages = read(nodes, ring, next, found);
      complete &= pages.size() == next.size();
      answered |= !pages.isEmpty();
      next.clear();
      pages.forEach(
          (device, page) -> {
            if (page.next() != null && page.next().matches("[0-9a-f]{32}")) {
              next.put(device, "&from=" + page.next());
            }
          });
    }
    if (!answered) {
      throw new IOException("No account server answers.");
    }
    return complete && next.isEmpty();
  }

  /// Asks each device for one page, and notes its accounts.
  ///
  /// @param wanted by device, the end of the query
  /// @return the pages of those that answer
  private Map<RingDevice, AccountsPage> read(
      StorageNodes nodes, Ring ring, Map<RingDevice, String> wanted, Map<String, Told> found) {
    Map<RingDevice, StorageNodes.Question> questions = new HashMap<>();
    wanted.forEach((device, more) -> questions.put(device, question(device, more)));
    Map<StorageNodes.Question, StorageNodes.Reply<AccountsPage>> replies =
        nodes.ask("GET", questions.values().stream(), lenient(AccountsPage.class));
    Map<RingDevice, AccountsPage> pages = new HashMap<>();
    questions.forEach(
        (device, question) ->
            Optional.ofNullable(replies.get(question))
                .map(StorageNodes.Reply::message)
                .ifPresent(page -> pages.put(device, page)));
    pages.forEach((device, page) -> page.accounts().forEach(one -> note(one, ring, device, found)));
    return pages;
  }

  private static StorageNodes.Question question(RingDevice device, String more) {
    return new StorageNodes.Question(
        new Endpoint(device.ip(), device.port()), "/" + device.device() + QUERY + more);
  }

  /// Leaves out accounts that belong to the cluster itself, except those with the parts of uploads.
  private void note(
      AccountsPage.Account told, Ring ring, RingDevice device, Map<String, Told> found) {
    String name = told.account();
    String owner = UploadNames.ownerOf(name).orElse(name);
    if (owner.isEmpty() || owner.startsWith(".") || owner.indexOf('/') >= 0) {
      return;
    }
    int primary =
        ring.assigned(ring.partition(cluster.hasher().hash(ObjectPath.account(name))))
            .indexOf(device.id());
    int rank = primary < 0 ? Integer.MAX_VALUE : primary;
    Told known = found.get(name);
    if (known == null || rank < known.rank()) {
      Account account =
          new Account(
              name,
              told.containers(),
              told.objects(),
              told.bytes(),
              quota(told),
              number(attribute(told, COUNT)));
      found.put(name, new Told(rank, account));
    }
  }

  private static @Nullable Long quota(AccountsPage.Account told) {
    String newer = attribute(told, QUOTA);
    return number(newer.isEmpty() ? attribute(told, Quotas.OLD_ACCOUNT_BYTES) : newer);
  }

  private static String attribute(AccountsPage.Account told, String name) {
    return told.attributes().getOrDefault(name.toLowerCase(Locale.ROOT), "");
  }

  private static @Nullable Long number(String value) {
    return value.matches("[0-9]{1,18}") ? Long.valueOf(value) : null;
  }

  /// Adds the parts of open uploads to the accounts that have any parts.
  ///
  /// @param end a moment of [System#nanoTime] after which it begins no account
  /// @return whether all were counted
  private static boolean addOpenParts(StorageNodes nodes, Map<String, Told> found, long end) {
    boolean complete = true;
    for (Map.Entry<String, Told> entry : found.entrySet()) {
      Told uploads = found.get(UploadNames.account(entry.getKey()));
      if (uploads == null || uploads.account().bytes() == 0) {
        continue;
      }
      if (System.nanoTime() - end >= 0) {
        return false;
      }
      try {
        OpenParts parts = new OpenPartsCount(nodes::list).of(ObjectPath.account(entry.getKey()));
        entry.setValue(new Told(entry.getValue().rank(), entry.getValue().account().with(parts)));
      } catch (Failure unknown) {
        complete = false;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return complete;
  }

  /// Leaves out the accounts with the parts of uploads.
  static long currentObjects(Collection<Account> accounts) {
    return accounts.stream()
        .filter(one -> UploadNames.ownerOf(one.account()).isEmpty())
        .mapToLong(Account::objects)
        .sum();
  }

  private Report report(Map<String, Told> found, boolean complete) {
    List<Account> accounts = new ArrayList<>();
    found.forEach(
        (name, told) -> {
          if (UploadNames.ownerOf(name).isEmpty()) {
            accounts.add(told.account());
          }
        });
    accounts.sort(Comparator.comparing(Account::account));
    return new Report(
        clock.instant().truncatedTo(ChronoUnit.SECONDS).toString(),
        complete,
        accounts.size(),
        currentObjects(accounts),
        accounts.stream().mapToLong(Account::bytes).sum(),
        List.copyOf(accounts));
  }
}
