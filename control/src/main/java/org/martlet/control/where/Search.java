package org.martlet.control.where;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.status.BucketOwners;
import org.martlet.control.where.WhereReport.Copy;
import org.martlet.control.where.WhereReport.Listing;
import org.martlet.control.where.WhereReport.Row;

/// Finds an object, a bucket or an account.
///
/// @param handoffs how many to ask; null for as many as there are primaries
public record Search(Cluster cluster, Asking asking, @Nullable Integer handoffs)
    implements Wanted.Names {

  /// @param policyIndex null for that of the bucket
  /// @throws IllegalArgumentException if the text is not a path, or can mean several
  /// @throws UserMistake if no device answers, or there is no such policy
  public WhereReport find(String text, AccountNames names, @Nullable Integer policyIndex) {
    AccountNames accounts = names.orUsual();
    Wanted wanted = Wanted.read(text, accounts, this);
    ObjectPath path = wanted.path();
    WhereReport report = path.object() == null ? listing(path) : object(path, policyIndex);
    if (report.hasTrace()) {
      return report;
    }
    if (!wanted.unknown().isEmpty()) {
      return report.notFound(wanted.unknown());
    }
    return report.allAnswered() ? report.notFound(whatLacks(path, accounts, report)) : report;
  }

  private List<String> whatLacks(ObjectPath path, AccountNames accounts, WhereReport report) {
    String account = "account \"" + accounts.shown(path.account()) + "\"";
    String bucket = "bucket \"" + path.container() + "\"";
    if (path.object() != null && has(new ObjectPath(path.account(), path.container(), null))) {
      return List.of(
          "There is no such object.",
          "The %s of the %s does not list it, and %s."
              .formatted(
                  bucket,
                  account,
                  report.copies().size() == 1
                      ? "the only disk does not have it"
                      : "none of the " + report.copies().size() + " disks that were asked has it"));
    }
    return path.container() != null && has(ObjectPath.account(path.account()))
        ? List.of("There is no " + bucket + " in the " + account + ".")
        : List.of("There is no " + account + ", or it has never had a bucket.");
  }

  /// A deleted one counts, too: it has something to show.
  @Override
  public boolean has(ObjectPath path) {
    RingHolder ring = path.container() == null ? cluster.accountRing() : cluster.containerRing();
    return ListingSearch.listings(asking, Places.of(ring, cluster.hasher().hash(path), 0), path)
        .stream()
        .anyMatch(Listing::agrees);
  }

  @Override
  public BucketOwners owners(String bucket) {
    return BucketOwners.of(cluster, bucket);
  }

  private Places places(RingHolder rings, ObjectHash hash) {
    int primaries = rings.current().primaries(rings.current().partition(hash)).size();
    return Places.of(rings, hash, Objects.requireNonNullElse(handoffs, primaries));
  }

  private WhereReport object(ObjectPath path, @Nullable Integer policyIndex) {
    ObjectPath container = ObjectPath.container(path.account(), String.valueOf(path.container()));
    Places listing = Places.of(cluster.containerRing(), cluster.hasher().hash(container), 0);
    Integer told = policyIndex == null ? policyOf(listing, container) : policyIndex;
    StoragePolicy policy = policy(told);
    ObjectHash hash = cluster.hasher().hash(path);
    Places places = places(cluster.objectRing(policy), hash);
    List<Copy> copies = ObjectSearch.copies(asking, places.all(), path, policy.index());
    Map<String, @Nullable String> faults = new LinkedHashMap<>();
    copies.forEach(copy -> faults.put(copy.place().name(), copy.fault()));
    checkAnswers(faults);
    Copy winner = ObjectSearch.winner(copies);
    List<Row> rows =
        ListingSearch.rows(
            asking, listing, container, String.valueOf(path.object()), expected(winner));
    Verdict verdict = Verdict.ofObject(copies, rows);
    Optional<WhereReport.Body> body =
        Optional.ofNullable(winner)
            .map(Copy::form)
            .map(WhereReport.Form::coded)
            .map(coded -> body(hash, CodedBody.parse(coded)));
    body.map(BodyVerdict::new).ifPresent(verdict::body);
    Optional<WhereReport.Content> content =
        Optional.ofNullable(winner)
            .map(Copy::form)
            .filter(WhereReport.Form::manifest)
            .flatMap(any -> new PieceSearch(this).of(path));
    content.ifPresent(verdict::content);
    if (told == null && winner == null) {
      verdict.policyGuessed(policy.index());
    }
    return new WhereReport(
        WhereReport.FORMAT,
        path.toString(),
        "object",
        policy.index(),
        hash.toString(),
        policy.ringName(),
        places.ring().version(),
        places.partition().value(),
        verdict.healthy(),
        false,
        verdict.lines(),
        copies,
        List.of(),
        rows,
        body.orElse(null),
        content.orElse(null));
  }

  List<Copy> copies(ObjectPath path, int policy) {
    Places places = places(cluster.objectRing(policy(policy)), cluster.hasher().hash(path));
    return ObjectSearch.copies(asking, places.all(), path, policy);
  }

  WhereReport.Body body(ObjectHash hash, CodedBody coded) {
    StoragePolicy policy = policy(coded.policy());
    Places places = places(cluster.bodyRing(policy), hash);
    return new WhereReport.Body(
        coded.id().text(),
        policy.index(),
        policy.bodyRingName(),
        places.partition().value(),
        coded.scheme().data(),
        coded.fragmentLength(),
        new FragmentSearch(asking, new BodyName(hash, coded.id()), coded).in(places));
  }

  private static ListingSearch.Expected expected(@Nullable Copy winner) {
    if (winner == null) {
      return new ListingSearch.Expected(false, -1, null);
    }
    Long size = winner.size();
    return new ListingSearch.Expected(
        winner.state().equals("live"),
        size == null || winner.listedOtherwise() ? -1 : size,
        winner.etag());
  }

  /// @param index null for the cluster's default
  private StoragePolicy policy(@Nullable Integer index) {
    return index == null
        ? cluster.policies().byDefault()
        : cluster
            .policies()
            .find(index)
            .orElseThrow(() -> new UserMistake("there is no storage policy with index " + index));
  }

  /// The policy of the container; null if no replica reports it. A deleted container still has one.
  private @Nullable Integer policyOf(Places places, ObjectPath container) {
    List<Listing> found =
        ListingSearch.listings(asking, places, container).stream()
            .filter(one -> one.agrees() && one.policy() != null)
            .toList();
    return found.isEmpty() ? null : found.getFirst().policy();
  }

  /// @param path of a container or an account
  private WhereReport listing(ObjectPath path) {
    boolean container = path.container() != null;
    String kind = container ? "container" : "account";
    ObjectHash hash = cluster.hasher().hash(path);
    Places places = places(container ? cluster.containerRing() : cluster.accountRing(), hash);
    List<Listing> listings = ListingSearch.listings(asking, places, path);
    Map<String, @Nullable String> faults = new LinkedHashMap<>();
    listings.forEach(
        found ->
            faults.put(
                found.place().name(),
                found.state().equals("unknown") ? String.valueOf(found.fault()) : null));
    checkAnswers(faults);
    List<Row> rows = container ? rowsInAccount(path, listings) : List.of();
    Verdict verdict = Verdict.ofListing(container ? "bucket" : kind, listings, rows);
    return new WhereReport(
        WhereReport.FORMAT,
        path.toString(),
        kind,
        null,
        hash.toString(),
        kind,
        places.ring().version(),
        places.partition().value(),
        verdict.healthy(),
        false,
        verdict.lines(),
        List.of(),
        listings,
        rows,
        null,
        null);
  }

  /// Accounts get counts some seconds after changes, so these are shown, but not judged.
  private List<Row> rowsInAccount(ObjectPath path, List<Listing> listings) {
    ObjectPath account = ObjectPath.account(path.account());
    boolean live =
        listings.stream().anyMatch(found -> found.agrees() && found.state().equals("live"));
    return ListingSearch.rows(
        asking,
        Places.of(cluster.accountRing(), cluster.hasher().hash(account), 0),
        account,
        String.valueOf(path.container()),
        new ListingSearch.Expected(live, -1, null));
  }

  /// @param faults by device, null for one that answers
  private static void checkAnswers(Map<String, @Nullable String> faults) {
    if (faults.values().stream().allMatch(Objects::nonNull)) {
      StringBuilder told = new StringBuilder("no device answers:");
      faults.forEach((device, fault) -> told.append("\n  " + device + ": " + fault));
      throw new UserMistake(told.toString());
    }
  }
}
