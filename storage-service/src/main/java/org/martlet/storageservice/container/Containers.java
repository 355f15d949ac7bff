package org.martlet.storageservice.container;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.S3Rows;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.container.ContainerChanges.Sender;
import org.martlet.storageservice.policy.Action;

/// Operations on containers.
///
/// The caller of this class checks the right to change a container. The right to list one is
/// checked here, since it depends on the container's ACL.
///
/// - Errors: a [Failure], or the caller's own exception if a right is missing.
/// - Threads: any; blocks.
public final class Containers {
  private static final int SMALL_FIELDS = 2 << 10;
  private static final int MAX_FIELDS = 52 << 10;

  private static final List<String> ACLS = List.of("X-Container-Read", "X-Container-Write");

  private final ListingServers servers;
  private final Accounts accounts;
  private final InfoCache cache;
  private final ContainerChanges changes;
  private final StoragePolicies policies;
  private final AccountLimits limits;
  private final List<ContainerListener> listeners;
  private final Optional<SourceRows> sources;

  public Containers(
      ListingServers servers,
      Accounts accounts,
      InfoCache cache,
      StoragePolicies policies,
      AccountLimits limits) {
    this(servers, accounts, cache, policies, limits, List.of(), Optional.empty());
  }

  private Containers(
      ListingServers servers,
      Accounts accounts,
      InfoCache cache,
      StoragePolicies policies,
      AccountLimits limits,
      List<ContainerListener> listeners,
      Optional<SourceRows> sources) {
    this.servers = servers;
    this.accounts = accounts;
    this.cache = cache;
    this.changes = new ContainerChanges(servers, accounts, cache);
    this.policies = policies;
    this.limits = limits;
    this.listeners = listeners;
    this.sources = sources;
  }

  /// The same, but reports changes to these listeners.
  public Containers followedBy(List<ContainerListener> others) {
    return new Containers(servers, accounts, cache, policies, limits, List.copyOf(others), sources);
  }

  /// The same, but attached buckets also list what only their sources have.
  public Containers showing(SourceRows rows) {
    return new Containers(servers, accounts, cache, policies, limits, listeners, Optional.of(rows));
  }

  /// The cached facts about a container.
  public ContainerInfo info(ObjectPath container) {
    return cache.containerInfo(container.account(), String.valueOf(container.container()));
  }

  /// The facts about a container from the servers, with current counts and without a lease. The
  /// caller of this method checks the right to them.
  public ContainerInfo fresh(Caller caller, ObjectPath container) throws InterruptedException {
    Listing found = read(new FollowUp(caller), container, Optional.empty(), true);
    found.rows().close();
    ContainerInfo info = ContainerInfo.of(found.facts());
    caller.concerns(info.policy());
    return info;
  }

  /// The same without a check of rights, and also for a container that does not exist.
  public ContainerInfo current(Caller caller, ObjectPath container) throws InterruptedException {
    try {
      return fresh(caller, container);
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return ContainerInfo.missing();
      }
      throw failure;
    }
  }

  /// The same for a request that creates the container if it is missing.
  public ContainerLookup lookUp(Caller caller, ObjectPath container) throws InterruptedException {
    if (!cache.accountInfo(container.account()).exists()) {
      return new ContainerLookup(ContainerInfo.missing(), false);
    }
    Settings found = servers.settings(container, false);
    if (found.exists()) {
      caller.concerns(ListingHead.of(found).policy().orElse(0));
    } else if (!found.isMissing()) {
      throw Failure.ofStatus(found.status(), "reading the container");
    }
    return new ContainerLookup(ContainerInfo.from(found), found.isConfirmed());
  }

  /// When a container was created. It checks no right.
  public Timestamp creation(Caller caller, ObjectPath bucket) throws InterruptedException {
    var head = read(new FollowUp(caller), bucket, Optional.empty(), true);
    head.rows().close();
    return Timestamp.parse(head.facts().getOr(BackendHeaders.STATUS_CHANGED_AT, "0"));
  }

  /// The facts about a container that a majority confirms, whatever its storage policy allows.
  public ContainerInfo confirmed(ObjectPath container) throws InterruptedException {
    Settings found = servers.settings(container, false);
    if (!found.isConfirmed()) {
      throw Failure.unavailable("no majority confirms the container's settings");
    }
    return found.exists() ? ContainerInfo.of(found.headers()) : ContainerInfo.missing();
  }

  /// The same as [#info], but asks no server about a container whose account is missing.
  public ContainerInfo known(ObjectPath container) {
    return cache.accountInfo(container.account()).exists()
        ? info(container)
        : ContainerInfo.missing();
  }

  /// The container with its objects.
  ///
  /// @param part the part of the listing; empty for no objects
  /// @param newest whether to ask all servers for the newest state
  public Listing read(Caller caller, ObjectPath path, Optional<ListingPart> part, boolean newest)
      throws InterruptedException {
    Effect effect =
        part.map(some -> Effect.listing(Action.LIST_BUCKET, path, some))
            .orElseGet(() -> Effect.of(Action.LIST_BUCKET, path));
    return read(
        caller, effect, part.isPresent() ? "GET" : "HEAD", query(part), new Headers(), newest);
  }

  /// Lists the current objects of a container as [S3Rows].
  public Listing objectRows(Caller caller, ObjectPath path, ListingPart part)
      throws InterruptedException {
    Headers form = Headers.of(BackendHeaders.ROW_FORM, S3Rows.TYPE);
    return read(
        caller, Effect.listing(Action.LIST_BUCKET, path, part), "GET", part.query(), form, false);
  }

  /// A listing in JSON whose rows also say when their content was written.
  public Listing detailed(Caller caller, ObjectPath path, ListingPart part, boolean newest)
      throws InterruptedException {
    Effect effect = Effect.listing(Action.LIST_BUCKET, path, part);
    return read(caller, effect, "GET", part.query() + "&details=true", new Headers(), newest);
  }

  private static String query(Optional<ListingPart> part) {
    return part.map(ListingPart::query).orElse("");
  }

  /// The container with all versions of its objects.
  ///
  /// @param part must not have a path
  /// @param after the last version of the previous page, which belongs to the part's marker; empty
  ///     for none
  public Listing versions(Caller caller, ObjectPath path, ListingPart part, String after)
      throws InterruptedException {
    return versions(caller, path, part, after, new Headers());
  }

  /// Lists all versions in a container as [S3Rows].
  public Listing versionRows(Caller caller, ObjectPath path, ListingPart part, String after)
      throws InterruptedException {
    return versions(caller, path, part, after, Headers.of(BackendHeaders.ROW_FORM, S3Rows.TYPE));
  }

  /// Up to 1,000 rows that are stored here, with tombstones and choices. Those up to
  /// [ContainerInfo#life] are left of an earlier container.
  ///
  /// @param part only its limit, markers and prefix count
  /// @param after the [RowClocks#version] of the last row before; empty to skip the name of the
  ///     marker
  public List<RowClocks> allRows(Caller caller, ObjectPath path, ListingPart part, String after)
      throws InterruptedException {
    String query =
        part.query() + ListingPager.versionsAfter(after) + "&" + RowClocks.PARAMETER + "=true";
    Effect effect = Effect.listing(Action.LIST_BUCKET_VERSIONS, path, part);
    return read(caller, effect, "GET", query, new Headers(), false).clocks();
  }

  private Listing versions(
      Caller caller, ObjectPath path, ListingPart part, String after, Headers form)
      throws InterruptedException {
    String query = part.query() + ListingPager.versionsAfter(after);
    Effect effect = Effect.listing(Action.LIST_BUCKET_VERSIONS, path, part);
    form.set(BackendHeaders.FOREIGN_IDS, "true");
    return read(caller, effect, "GET", query, form, false);
  }

  private Listing read(
      Caller caller, Effect effect, String method, String query, Headers headers, boolean newest)
      throws InterruptedException {
    ObjectPath path = effect.path();
    if (!cache.accountInfo(path.account()).exists()) {
      caller.must(effect, ContainerInfo.missing());
      throw new Failure(Failure.Plain.MISSING);
    }
    Response answer =
        servers.read(
            new ListingServers.Ask(method, path, query, headers, caller.transactionId()), newest);
    ContainerInfo info =
        answer.isSuccess() ? ContainerInfo.of(answer.headers()) : ContainerInfo.missing();
    try {
      caller.must(effect, info);
    } catch (RuntimeException denial) {
      answer.body().close();
      throw denial;
    }
    if (!answer.isSuccess()) {
      answer.body().close();
      throw Failure.ofStatus(answer.status(), "reading the container");
    }
    caller.concerns(info.policy());
    Optional<BucketImport> attached =
        sources.isPresent() && method.equals("GET")
            ? BucketImport.attachedTo(info)
            : Optional.empty();
    if (attached.isPresent()) {
      UnwantedBody.discard(answer.body());
      BackendRequest page =
          BackendRequest.of(method, path, headers, caller.transactionId()).withQuery(query);
      return new Listing(
          answer.headers(), sources.orElseThrow().merged(attached.get(), info, page));
    }
    return new Listing(answer.headers(), answer.body());
  }

  /// The storage policy for new containers that name none.
  private int usualPolicy() {
    return policies.byDefault().index();
  }

  /// The storage policy with that name, if new containers can have it.
  public Optional<StoragePolicy> offeredPolicy(String name) {
    return policies.find(name).filter(policy -> !policy.deprecated());
  }

  /// Creates or changes a container. Creates its account, too, if accounts are created
  /// automatically.
  ///
  /// @param attributes as header fields for servers; an empty value removes an attribute
  /// @param policy the storage policy of its objects; empty for the default
  /// @return whether it is new
  /// @throws Failure `CONFLICT` if it exists with another policy, `DENIED` if the account has
  ///     reached its limit of containers
  public boolean put(
      Caller caller, ObjectPath path, Headers attributes, Optional<StoragePolicy> policy)
      throws InterruptedException {
    return put(caller, path, attributes, policy, Optional.empty());
  }

  /// The same for a request that has done a [#lookUp], and has not waited for its client since.
  public boolean put(
      Caller caller,
      ObjectPath path,
      Headers attributes,
      Optional<StoragePolicy> policy,
      Optional<ContainerLookup> known)
      throws InterruptedException {
    accounts.require(caller, path.account(), true);
    mustHaveRoom(path, 0);
    checkAcls(path, attributes);
    checkRoom(path, attributes);
    Headers headers = attributes.copy();
    policy.ifPresentOrElse(
        chosen -> headers.set(BackendHeaders.POLICY_INDEX, chosen.index()),
        () -> headers.set(BackendHeaders.POLICY_DEFAULT, policies.byDefault().index()));
    Optional<ContainerLookup> before =
        known.filter(ContainerLookup::isConfirmed).or(() -> cached(path));
    if (before.isPresent() && !before.get().info().exists()) {
      for (ContainerListener listener : listeners) {
        listener.creating(caller, path, before.get().info().life());
      }
    }
    Sender sender = before.map(this::after).orElse(servers::change);
    boolean isNew = changeAndReport(caller, path, "PUT", headers, sender).status() == 201;
    if (isNew && limits.maxContainers() > 0) {
      cache.forgetAccount(path.account());
    }
    return isNew;
  }

  /// Empty if nobody can tell: then the policy decides whether the container may be created.
  private Optional<ContainerLookup> cached(ObjectPath path) {
    try {
      return Optional.of(cache.lookUp(path));
    } catch (Failure unknown) {
      return Optional.empty();
    }
  }

  /// How a PUT goes out after this lookup.
  private Sender after(ContainerLookup before) {
    return before.isSurelyMissing()
        ? put -> servers.create(put, before.info().life())
        : servers::change;
  }

  /// Repeats the creation of a container that exists. This changes nothing, unless the attributes
  /// differ, or the first creation was cut off.
  public void putAgain(Caller caller, ObjectPath path, Headers attributes)
      throws InterruptedException {
    Settings stored = servers.settings(path, false);
    boolean isSame =
        attributes.names().stream()
            .allMatch(name -> attributes.getOr(name, "").equals(stored.headers().getOr(name, "")));
    if (!isSame || !stored.exists()) {
      put(caller, path, attributes, Optional.empty());
    } else {
      servers.list(path, stored);
    }
  }

  /// Creates one of the cluster's own containers, with its account. Limits for clients do not
  /// apply.
  ///
  /// @param policy the storage policy of its objects; empty for the default
  public void putOwn(Caller caller, ObjectPath path, Headers attributes, OptionalInt policy)
      throws InterruptedException {
    putOwn(caller, path, attributes, policy, servers::change);
  }

  /// The same, unless it exists.
  public void ensureOwn(Caller caller, ObjectPath path, Headers attributes, OptionalInt policy)
      throws InterruptedException {
    ContainerLookup before = cache.lookUp(path);
    if (!before.info().exists()) {
      putOwn(caller, path, attributes, policy, after(before));
    }
  }

  private void putOwn(
      Caller caller, ObjectPath path, Headers attributes, OptionalInt policy, Sender sender)
      throws InterruptedException {
    accounts.requireOwn(caller, path.account());
    Headers headers = attributes.copy();
    if (policy.isPresent()) {
      headers.set(BackendHeaders.POLICY_INDEX, policy.getAsInt());
    } else {
      headers.set(BackendHeaders.POLICY_DEFAULT, policies.byDefault().index());
    }
    changes.send(caller, path, "PUT", headers, sender);
  }

  /// Stores attributes in one of the cluster's own containers that holds nothing else, is found by
  /// its name alone, and is never deleted.
  ///
  /// @param before as this request has read it
  void note(Caller caller, ObjectPath path, ContainerInfo before, Headers attributes)
      throws InterruptedException {
    if (before.exists()) {
      Headers headers = attributes.copy().set(BackendHeaders.POLICY_INDEX, before.policy());
      changes.send(caller, path, "POST", headers, servers::note);
    } else {
      putOwn(caller, path, attributes, OptionalInt.empty(), servers::note);
    }
  }

  /// Whether the cluster's own containers may not be used without a majority.
  public boolean areOwnStrong() {
    return servers.isStrong(usualPolicy());
  }

  Timestamp nextClock() {
    return accounts.nextClock();
  }

  /// Checks the limit of containers in an account. Existing ones may always be changed.
  ///
  /// @param others how many are created before this one
  public void mustHaveRoom(ObjectPath path, int others) {
    String account = path.account();
    if (limits.maxContainers() > 0
        && !limits.allowAnother(account, cache.accountInfo(account).containers() + others)
        && !info(path).exists()) {
      throw new Failure(
          Failure.Kind.DENIED, "Reached container limit of " + limits.maxContainers());
    }
  }

  /// Changes a container.
  ///
  /// @param attributes as header fields for servers; an empty value removes an attribute
  public void update(Caller caller, ObjectPath path, Headers attributes)
      throws InterruptedException {
    accounts.require(caller, path.account(), false);
    checkAcls(path, attributes);
    checkRoom(path, attributes);
    changeAndReport(caller, path, "POST", attributes, servers::change);
  }

  private Response changeAndReport(
      Caller caller, ObjectPath path, String method, Headers headers, Sender sender)
      throws InterruptedException {
    for (ContainerListener listener : listeners) {
      listener.changing(caller, path, headers);
    }
    Response answer = changes.send(caller, path, method, headers, sender);
    for (ContainerListener listener : listeners) {
      listener.changed(caller, path, headers);
    }
    return answer;
  }

  /// Checks that a container's fields still fit into the head of one answer: otherwise nobody could
  /// read the container any more. Small changes are not checked, since clients' own metadata has a
  /// limit.
  private void checkRoom(ObjectPath path, Headers attributes) {
    long wanted = 0;
    for (String name : attributes.names()) {
      wanted += name.length() + attributes.getOr(name, "").length();
    }
    if (wanted < SMALL_FIELDS) {
      return;
    }
    for (Map.Entry<String, String> field : info(path).headers().entrySet()) {
      if (!attributes.contains(field.getKey())) {
        wanted += field.getKey().length() + field.getValue().length();
      }
    }
    if (wanted > MAX_FIELDS) {
      throw new Failure(
          Failure.Kind.INVALID,
          "Bucket policy, lifecycle rules, CORS rules and tags take too much space together:"
              + " shorten or remove some.");
    }
  }

  private void checkAcls(ObjectPath path, Headers attributes) {
    for (String field : ACLS) {
      String acl = attributes.getOr(field, "");
      if (!acl.isEmpty()) {
        info(path).mayHave(acl);
      }
    }
  }

  /// Prepares a container for an object with this ACL. This alone opens no object.
  ///
  /// @throws Failure `DENIED` if its objects may not have the ACL
  public void allowOpenObjects(Caller caller, ObjectPath container, String acl)
      throws InterruptedException {
    ContainerInfo info = info(container);
    Headers missing = new ObjectGrants(info).missingFor(acl);
    if (!missing.names().isEmpty()) {
      info.mayHave(acl);
      update(caller, container, missing);
    }
  }

  /// Deletes an empty container. Of this and a write to it, at most one succeeds.
  ///
  /// @throws Failure `CONFLICT` if it is not empty, `UNAVAILABLE` if too few replicas answer,
  ///     `DENIED` if the caller may not end its [OwnersSettings]
  public void delete(Caller caller, ObjectPath path) throws InterruptedException {
    accounts.require(caller, path.account(), false);
    OwnersSettings.mustAllowEnd(caller, path, info(path));
    if (BucketImport.attachedTo(info(path)).isPresent()) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "The bucket is being imported. It can be deleted when the cluster's operator has finished or cancelled that.");
    }
    info(path).mirrors().mustAllowDeletion();
    Runnable forget = () -> cache.forgetContainer(path.account(), String.valueOf(path.container()));
    Headers headers = Headers.of(BackendHeaders.TIMESTAMP, nextClock().internal());
    Response answer =
        servers.delete(
            new ListingServers.Ask("DELETE", path, "", headers, caller.transactionId()),
            new ListingServers.Deleter(forget, this::nextClock));
    forget.run();
    if (!answer.isSuccess()) {
      throw Failure.ofStatus(answer.status(), "deleting the container");
    }
    for (ContainerListener listener : listeners) {
      listener.deleted(caller, path);
    }
  }

  /// Whether any server remembers a deletion of the container.
  boolean hasTombstone(ObjectPath path) throws InterruptedException {
    return changes.hasTombstone(path);
  }
}
