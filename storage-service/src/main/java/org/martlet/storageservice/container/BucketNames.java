package org.martlet.storageservice.container;

import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.policy.Principal;

/// Finds the account of a container if a request names only the container.
///
/// For each name the cluster's own account `.buckets` has a container with a [NameClaim] of each
/// account that claims it. The claimed container itself decides whether it exists and whom it gives
/// something. So a claim gives nobody a right, and an outdated one is ignored.
///
/// Where names are shared, a container has a claim while it has an [Audience]. The name means the
/// container that has been open to the sender for the longest time. No request tells when the last
/// object with a grant is gone; a lookup finds that out if another container waits for the name.
///
/// Where names are unique, each belongs to the account that claimed it, until that deletes the
/// container. If two accounts claim a name at the same time, at most one gets it: a claim is valid
/// once a majority has it, and a later read of a majority shows no other.
/// Swift's API creates containers without a claim; they get one with their first audience,
/// if the name is free.
///
/// - Source: docs/adr/0022-bucket-names.md.
/// - Errors: a [Failure] if too few servers answer.
/// - Threads: any; blocks.
public final class BucketNames implements ContainerListener {
  private static final String ACCOUNT = ".buckets";

  /// The most claims for one name. Further accounts must wait until one of these closes its
  /// container.
  private static final int MAX_CLAIMS = 16;

  /// How long a claim stays valid without its container. No request takes so long.
  private static final Duration PENDING = Duration.ofHours(1);

  private final Containers containers;
  private final DeletedBuckets deleted;
  private final OpenObjects objects;
  private final boolean unique;

  /// Looks at the ACLs of a container's objects.
  @FunctionalInterface
  public interface OpenObjects {
    /// Whether it is certain that no object is open to an audience now.
    boolean areGone(Caller caller, ObjectPath container, Audience audience)
        throws InterruptedException;
  }

  /// @param containers containers whose changes do not call this object
  /// @param unique whether each name belongs to a single account
  public BucketNames(Containers containers, OpenObjects objects, boolean unique) {
    this.containers = containers;
    this.deleted = new DeletedBuckets(containers);
    this.objects = objects;
    this.unique = unique;
  }

  /// Whether each name belongs to a single account.
  public boolean areUnique() {
    return unique;
  }

  /// The account whose container a name means for a sender whose own account has none.
  ///
  /// @param caller may read all containers and objects
  /// @param sender empty without a key
  public Optional<String> accountOf(Caller caller, String name, Optional<Principal> sender)
      throws InterruptedException {
    if (unique) {
      return claimants(name).stream().findFirst();
    }
    Iterator<Candidate> line =
        claims(name).stream()
            .flatMap(
                claim ->
                    Audience.with(sender, info(claim, name))
                        .map(audience -> new Candidate(claim, audience))
                        .stream())
            .sorted(Comparator.comparing(Candidate::since))
            .iterator();
    while (line.hasNext()) {
      Candidate first = line.next();
      if (!line.hasNext() || !losesRank(caller, name, first)) {
        return Optional.of(first.claim.account());
      }
    }
    return Optional.empty();
  }

  /// @param audience the one to which the sender belongs
  private record Candidate(NameClaim claim, Audience audience) {
    Timestamp since() {
      return claim.since(audience);
    }
  }

  /// Sends a container to the end of the line if it owes its rank to objects that are gone or
  /// closed. The name passes on only once that is stored: else the container could take it back.
  private boolean losesRank(Caller caller, String name, Candidate candidate)
      throws InterruptedException {
    ObjectPath container = ObjectPath.container(candidate.claim.account(), name);
    try {
      ContainerInfo info = containers.info(container);
      Audience needed = new ObjectGrants(info).neededFor(candidate.audience);
      if (Audience.withoutObjects(info).includes(candidate.audience)
          || BucketImport.mayOpenObjectsOf(info)
          || !objects.areGone(caller, container, needed)) {
        return false;
      }
      Place place = current(caller, container);
      Optional<NameClaim> claim = place.claimOf(container);
      if (claim.isPresent()) {
        Timestamp now = containers.nextClock();
        store(caller, place, claim.get().regaining(candidate.audience, now).attributes());
      }
      return true;
    } catch (Failure unknown) {
      return false;
    }
  }

  /// The accounts whose containers a name can mean for anybody.
  public List<String> claimants(String name) {
    return claims(name).stream()
        .filter(claim -> unique ? info(claim, name).exists() : has(Audience.WEB_PAGES, claim, name))
        .map(NameClaim::account)
        .limit(unique ? 1 : MAX_CLAIMS)
        .toList();
  }

  /// Whether a container exists and gives a sender from another account anything.
  public boolean isOpenTo(Optional<Principal> sender, ObjectPath container) {
    return Audience.with(sender, containers.info(container)).isPresent();
  }

  /// Whether the account has ever deleted a container of that name.
  public boolean wasDeleted(ObjectPath container) throws InterruptedException {
    return deleted.contains(container);
  }

  private List<NameClaim> claims(String name) {
    return NameClaim.in(containers.info(place(name)));
  }

  private ContainerInfo info(NameClaim claim, String name) {
    return containers.info(ObjectPath.container(claim.account(), name));
  }

  private boolean has(Audience audience, NameClaim claim, String name) {
    return Audience.of(info(claim, name)).includes(audience);
  }

  /// The accounts that claim a name, for those who read its [#place] themselves.
  public static List<String> claimsIn(ContainerInfo place) {
    return NameClaim.in(place).stream().map(NameClaim::account).toList();
  }

  /// The container with the claims to a name.
  public static ObjectPath place(String name) {
    return ObjectPath.container(ACCOUNT, name);
  }

  private static String nameOf(ObjectPath container) {
    return String.valueOf(container.container());
  }

  /// Ends what is left of an earlier claim, so that a container that opens again does not get its
  /// old rank back. Earlier releases leave claims behind, as do requests that fail.
  @Override
  public void changing(Caller caller, ObjectPath container, Headers attributes)
      throws InterruptedException {
    if (!unique) {
      changed(caller, container, attributes);
    }
  }

  @Override
  public void changed(Caller caller, ObjectPath container, Headers attributes)
      throws InterruptedException {
    if (!Audience.dependsOn(attributes)) {
      return;
    }
    try {
      follow(caller, container);
    } catch (Failure failure) {
      // Nothing may keep an owner from closing a container.
      if (Audience.of(ContainerInfo.of(attributes)) != Audience.NOBODY) {
        throw failure;
      }
    }
  }

  /// Makes the account's claim fit the audience that the container has now.
  private void follow(Caller caller, ObjectPath container) throws InterruptedException {
    Audience audience = Audience.of(containers.current(caller, container));
    if (audience == Audience.NOBODY) {
      if (!unique) {
        release(caller, container);
      }
      return;
    }
    Place place = current(caller, container);
    Optional<NameClaim> own = place.claimOf(container);
    Timestamp now = containers.nextClock();
    if (unique) {
      if (own.isEmpty()) {
        reserve(caller, container);
      }
    } else if (own.isPresent() || makeRoom(caller, place, audience)) {
      NameClaim wanted =
          own.orElse(new NameClaim(container.account(), now)).reaching(audience, now);
      if (!own.equals(Optional.of(wanted))) {
        store(caller, place, wanted.attributes());
      }
    }
  }

  /// If a name has all its claims, removes those of closed containers. CORS rules alone keep a
  /// claim only against other CORS rules.
  ///
  /// @return whether there is room for another claim
  private boolean makeRoom(Caller caller, Place place, Audience wanting)
      throws InterruptedException {
    String name = place.name;
    List<NameClaim> claims = place.claims();
    if (claims.size() < MAX_CLAIMS) {
      return true;
    }
    Audience kept = wanting == Audience.WEB_PAGES ? wanting : Audience.GRANTEES;
    Optional<NameClaim> spare =
        claims.stream()
            .filter(claim -> !has(kept, claim, name))
            .min(Comparator.comparing(claim -> Audience.of(info(claim, name))));
    if (spare.isPresent()) {
      store(caller, place, spare.get().removal());
    }
    return spare.isPresent();
  }

  /// The container with the claims to a name, as it was just read.
  private record Place(String name, ContainerInfo info) {
    List<NameClaim> claims() {
      return NameClaim.in(info);
    }

    Optional<NameClaim> claimOf(ObjectPath container) {
      return claims().stream().filter(one -> one.account().equals(container.account())).findAny();
    }
  }

  private Place current(Caller caller, ObjectPath container) throws InterruptedException {
    String name = nameOf(container);
    return new Place(name, containers.current(caller, place(name)));
  }

  private Place confirmed(ObjectPath container) throws InterruptedException {
    String name = nameOf(container);
    return new Place(name, containers.confirmed(place(name)));
  }

  private void store(Caller caller, Place read, Headers changes) throws InterruptedException {
    containers.note(caller, place(read.name), read.info, changes);
  }

  private void release(Caller caller, ObjectPath container) throws InterruptedException {
    Place place = current(caller, container);
    Optional<NameClaim> own = place.claimOf(container);
    if (own.isPresent()) {
      store(caller, place, own.get().removal());
    }
  }

  @Override
  public void deleted(Caller caller, ObjectPath container) throws InterruptedException {
    try {
      deleted.add(caller, container);
    } catch (Failure later) {
      // The tombstone stands in for the marker. Full disks must not stop deletions.
    }
    try {
      release(caller, container);
    } catch (Failure later) {
      // Lookups of the name check whether the container exists.
    }
  }

  /// The result of a claim.
  public enum Claimed {
    /// The account may use the name. Always the answer if names are not unique.
    YES,
    /// Another account has a container of that name.
    TAKEN,
    /// Another account claims it at the same time, and perhaps neither got it.
    CONTESTED
  }

  /// Claims the name of a container that does not exist and is about to be created.
  public Claimed claim(Caller caller, ObjectPath container) throws InterruptedException {
    return unique ? reserve(caller, container) : Claimed.YES;
  }

  private Claimed reserve(Caller caller, ObjectPath container) throws InterruptedException {
    Place before = confirmed(container);
    Claimed earlier = rival(container, before.claims());
    if (earlier != Claimed.YES) {
      return earlier;
    }
    NameClaim own = new NameClaim(container.account(), containers.nextClock());
    store(caller, before, own.attributes());
    Place after = confirmed(container);
    Claimed result = rival(container, after.claims());
    if (result != Claimed.YES) {
      store(caller, after, own.removal());
      return result;
    }
    if (after.claimOf(container).isEmpty()) {
      throw Failure.unavailable("the claim of the bucket's name was gone after it was stored");
    }
    // Outdated claims are older than this one: with a container of Swift's API they would win.
    for (NameClaim outdated : after.claims()) {
      if (!outdated.account().equals(own.account())) {
        store(caller, after, outdated.removal());
      }
    }
    return Claimed.YES;
  }

  /// Whether another account prevents the claim.
  private Claimed rival(ObjectPath container, List<NameClaim> claims) throws InterruptedException {
    Timestamp forgotten = Timestamp.of(containers.nextClock().toInstant().minus(PENDING));
    Claimed result = Claimed.YES;
    for (NameClaim claim : claims) {
      if (claim.account().equals(container.account())) {
        continue;
      }
      ObjectPath theirs = ObjectPath.container(claim.account(), nameOf(container));
      if (containers.confirmed(theirs).exists()) {
        return Claimed.TAKEN;
      }
      if (claim.at().isAfter(forgotten)) {
        result = Claimed.CONTESTED;
      }
    }
    return result;
  }
}
