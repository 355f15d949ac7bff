package org.martlet.storageservice.container;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.FinalDeletion;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.BucketRules;

/// The facts about a container that a proxy caches under a lease.
///
/// @param exists whether it exists; if not, only `life` means something
/// @param policy the storage policy's index
/// @param objects the number of objects, as last counted
/// @param bytes the sum of their sizes
/// @param headers its `X-Container-Meta-*`, `X-Container-Sysmeta-*`, `X-Container-Read`, `-Write`,
///     `-Sync-Key`, `-Sync-To` and `X-Versions-Location` fields, names in lower case
/// @param rules the owner's rules in these fields, parsed
/// @param life when the last container of this name was deleted; zero for the first one
public record ContainerInfo(
    boolean exists,
    int policy,
    long objects,
    long bytes,
    SortedMap<String, String> headers,
    BucketRules rules,
    Timestamp life,
    BucketMirrors mirrors) {

  /// The word for a container without ACLs.
  public static final String NO_ACLS = "BucketOwnerEnforced";

  private static final ContainerInfo MISSING =
      new ContainerInfo(false, 0, 0, 0, Collections.emptySortedMap());

  public ContainerInfo(
      boolean exists, int policy, long objects, long bytes, SortedMap<String, String> headers) {
    this(
        exists,
        policy,
        objects,
        bytes,
        headers,
        BucketRules.of(headers),
        Timestamp.ZERO,
        BucketMirrors.of(headers));
  }

  /// Stands for a container that does not exist.
  public static ContainerInfo missing() {
    return MISSING;
  }

  /// @param settings of a container that exists or is missing
  static ContainerInfo from(Settings settings) {
    if (settings.exists()) {
      return of(settings.headers());
    }
    Timestamp life = ListingHead.of(settings).deleted();
    return new ContainerInfo(
        false, 0, 0, 0, MISSING.headers, MISSING.rules, life, BucketMirrors.NONE);
  }

  /// Reads the answer of a container server to HEAD.
  public static ContainerInfo of(Headers answer) {
    SortedMap<String, String> headers =
        select(
            answer,
            "x-container-meta-",
            FieldName.lower(ListingAttributes.CONTAINER),
            "x-container-read",
            "x-container-write",
            "x-container-sync-",
            "x-versions-location");
    return new ContainerInfo(
        true,
        (int) Math.min(Integer.MAX_VALUE, number(answer, BackendHeaders.POLICY_INDEX)),
        number(answer, "X-Container-Object-Count"),
        number(answer, "X-Container-Bytes-Used"),
        headers,
        BucketRules.of(headers),
        new ListingHead(204, answer).deleted(),
        BucketMirrors.of(headers));
  }

  /// The index of the storage policy for bodies without a storage class. It differs from [#policy]
  /// after a change in place.
  public int bodyPolicy() {
    String changed = header(ListingAttributes.BODY_POLICY);
    return changed == null ? policy : (int) number(changed);
  }

  /// Whether the container with those earlier facts has been deleted since.
  public boolean isAfterDeletionOf(ContainerInfo earlier) {
    return !exists || life.isAfter(earlier.life);
  }

  /// Whether a write that was stored under those earlier facts stays. If the container has been
  /// created again, it may have replaced an object of the new one, and cannot be taken back. If it
  /// is missing, only a final deletion proves that the write has replaced no acknowledged object.
  public boolean keepsWriteTo(ContainerInfo earlier) {
    return !life.isAfter(earlier.life)
        || (exists ? policy == earlier.policy : !FinalDeletion.is(life));
  }

  /// The ACL for reading, as a parameter of [RequestContext#authorize].
  public @Nullable String readAcl() {
    return header("x-container-read");
  }

  /// The ACL for writing, as a parameter of [RequestContext#authorize].
  public @Nullable String writeAcl() {
    return header("x-container-write");
  }

  /// The same facts for an object with an ACL of its own. That replaces the rights that the
  /// container gives to everybody. Users whom the container's ACL names keep theirs.
  public ContainerInfo forObject(String acl) {
    if (refusesAcls()) {
      return this;
    }
    SortedMap<String, String> changed = new TreeMap<>(headers);
    String all =
        Stream.concat(
                Stream.of(headers.getOrDefault("x-container-read", "").split(","))
                    .filter(element -> !PublicAcl.isOfPublic(element)),
                Stream.of(acl))
            .filter(element -> !element.isEmpty())
            .collect(Collectors.joining(","));
    changed.put("x-container-read", all);
    return new ContainerInfo(exists, policy, objects, bytes, changed, rules, life, mirrors);
  }

  /// The same facts for an object with these tags, which policies may compare.
  public ContainerInfo forObject(Tags tags) {
    return !tags.values().equals(rules.tags())
        ? new ContainerInfo(
            exists, policy, objects, bytes, headers, rules.withTags(tags.values()), life, mirrors)
        : this;
  }

  /// The stored lifecycle rules, unless a restore has paused them.
  public Optional<String> activeLifecycle() {
    return Optional.ofNullable(header(ListingAttributes.LIFECYCLE))
        .filter(any -> header(ListingAttributes.LIFECYCLE_PAUSED) == null);
  }

  /// The same container with more usage.
  public ContainerInfo plus(long moreObjects, long moreBytes) {
    return new ContainerInfo(
        exists, policy, objects + moreObjects, bytes + moreBytes, headers, rules, life, mirrors);
  }

  /// The same container as if it had no bucket policy.
  public ContainerInfo withoutBucketPolicy() {
    return withBucketPolicy(Optional.empty());
  }

  /// The same container as if it had another bucket policy.
  public ContainerInfo withBucketPolicy(Optional<BucketPolicy> other) {
    BucketRules others = new BucketRules(other, rules.block());
    return new ContainerInfo(exists, policy, objects, bytes, headers, others, life, mirrors);
  }

  /// Whether neither the container nor its objects can have ACLs. Those that objects had before do
  /// not count.
  public boolean refusesAcls() {
    return NO_ACLS.equals(header(ListingAttributes.OWNERSHIP));
  }

  /// Returns if the container, or an object in it, may have this ACL.
  ///
  /// @throws Failure `DENIED`
  public void mayHave(String acl) {
    if (refusesAcls() && !acl.isEmpty() && !acl.equals(PublicAcl.NOBODY)) {
      throw new Failure(
          Failure.Kind.DENIED,
          "The bucket does not allow ACLs: its ownership controls say " + NO_ACLS + ".");
    }
    if (rules.blocked().blockAcls() && PublicAcl.isOpen(acl)) {
      throw new Failure(
          Failure.Kind.DENIED,
          "The ACL is public, which the bucket's public access block forbids.");
    }
  }

  /// The value of a field in [#headers] by its full name, e.g. `X-Container-Meta-Quota-Bytes`.
  public @Nullable String header(String name) {
    return ((Map<String, String>) headers).get(FieldName.lower(name));
  }

  public static long number(Headers answer, String name) {
    return number(answer.get(name));
  }

  public static long number(@Nullable String value) {
    if (value == null || value.isEmpty() || value.length() > 18) {
      return 0;
    }
    return value.chars().allMatch(c -> c >= '0' && c <= '9') ? Long.parseLong(value) : 0;
  }

  static SortedMap<String, String> select(Headers answer, String... prefixes) {
    SortedMap<String, String> selected = new TreeMap<>();
    answer.forEach(
        (name, value) -> {
          String lower = FieldName.lower(name);
          for (String prefix : prefixes) {
            if (lower.startsWith(prefix) && !value.isEmpty()) {
              selected.put(lower, value);
            }
          }
        });
    return Collections.unmodifiableSortedMap(selected);
  }

  /// Whether the ACL of one of its objects may have named a user or a group.
  public boolean mayHaveNamedInObjectAcl(String name) {
    return new ObjectGrants(this).mayName(name);
  }
}
