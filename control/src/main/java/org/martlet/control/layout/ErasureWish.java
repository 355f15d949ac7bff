package org.martlet.control.layout;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;

/// A storage policy with erasure coding that an operator asks for. What is empty gets a default in
/// a new policy, and stays as it is in one that exists.
///
/// @param recordReplicas the fewest replicas of records and listings
/// @param keepsOthers whether the rings of other policies keep their replicas. They have the
///     records of existing buckets, and the users and keys that coded objects need, too
public record ErasureWish(
    Scheme scheme,
    Optional<String> name,
    Optional<String> storageClass,
    Optional<Boolean> isDefault,
    Optional<Integer> recordReplicas,
    boolean keepsOthers) {
  private static final String USUAL_CLASS = "STANDARD_IA";

  /// A record that has no data yet, with a default policy of this scheme and nothing pending.
  public static Layout founding(Layout first, Scheme scheme, Instant now) {
    var wish =
        new ErasureWish(
            scheme, Optional.empty(), Optional.empty(), Optional.of(true), Optional.empty(), false);
    return Steps.all(wish.in(first, StoragePolicies.single(Consistency.STRONG)), now).getLast();
  }

  /// The record with this policy; it can be repeated. A new policy has its rings at once, and the
  /// last of the [Steps] opens it.
  ///
  /// @param ofFile the policies of `cluster.toml`
  /// @throws IllegalArgumentException if the cluster cannot have it
  public Layout in(Layout layout, StoragePolicies ofFile) {
    Optional<AddedPolicy> known = layout.policies().stream().filter(this::means).findFirst();
    known.ifPresentOrElse(this::checkSame, () -> checkNoTwin(ofFile));
    AddedPolicy policy = known.orElseGet(() -> newPolicy(layout, ofFile));
    int replicas = recordReplicas.orElseGet(() -> usualReplicas(layout, policy));
    SchemeFit.checkRecords(scheme, replicas);

    List<AddedPolicy> policies = new ArrayList<>(layout.policies());
    if (known.isEmpty()) {
      policies.add(policy);
    }
    isDefault.ifPresent(
        wanted ->
            policies.replaceAll(
                one -> one.withDefault(one.equals(policy) ? wanted : one.isDefault() && !wanted)));
    // Refuses a name or a class that is taken.
    AddedPolicy.join(
        ofFile, policies.stream().map(AddedPolicy::opened).toList(), Consistency.STRONG);

    Layout with = known.isPresent() ? layout : withRings(layout, policy, replicas);
    return with.withPolicies(policies)
        .withRings(with.rings().stream().map(ring -> raised(ring, policy, replicas)).toList());
  }

  private boolean means(AddedPolicy policy) {
    return name.map(policy.name()::equalsIgnoreCase).orElse(policy.scheme().equals(scheme));
  }

  private void checkSame(AddedPolicy known) {
    if (!known.scheme().equals(scheme)
        || !storageClass.map(known.storageClass()::equals).orElse(true)) {
      throw new IllegalArgumentException(
          "the policy %s has the scheme %s and the storage class %s, which never change: add one with another --policy-name"
              .formatted(known.name(), known.scheme(), known.storageClass()));
    }
  }

  /// A policy cannot be removed, so nobody should get a second one by mistake.
  private void checkNoTwin(StoragePolicies ofFile) {
    for (StoragePolicy policy : ofFile.all()) {
      if (name.isEmpty() && policy.erasure().equals(Optional.of(scheme))) {
        throw new IllegalArgumentException(
            "the policy %s of cluster.toml has erasure coding %s already: change it there. For more replicas, use --replicas instead; for a second policy, add --policy-name"
                .formatted(policy.name(), scheme));
      }
    }
  }

  private AddedPolicy newPolicy(Layout layout, StoragePolicies ofFile) {
    int index = 1;
    while (ofFile.find(index).isPresent()
        || layout.ring(StoragePolicy.ringName(index)).isPresent()) {
      index++;
    }
    boolean taken =
        ofFile.ofClass(USUAL_CLASS).isPresent()
            || layout.policies().stream()
                .map(AddedPolicy::storageClass)
                .anyMatch(USUAL_CLASS::equals);
    // Clients may send the usual class already, and buckets with too few replicas would refuse it.
    String otherwise =
        taken || keepsOthers ? "EC_" + scheme.data() + "_" + scheme.parity() : USUAL_CLASS;
    return new AddedPolicy(
        index,
        name.orElse("ec-" + scheme.data() + "-" + scheme.parity()),
        scheme,
        storageClass.orElse(otherwise),
        false,
        false);
  }

  /// Of a policy that exists, no more than were chosen for it.
  private int usualReplicas(Layout layout, AddedPolicy policy) {
    List<Zone> zones =
        layout.members().stream()
            .filter(one -> one.presence() == Presence.STAYING)
            .map(Member::zone)
            .distinct()
            .toList();
    long regions = zones.stream().map(Zone::region).distinct().count();
    int usual =
        Math.max(
            SchemeFit.usualReplicas(scheme, zones.size()),
            SchemeFit.usualReplicas(scheme, regions));
    return layout
        .ring(policy.recordRing())
        .map(ring -> Math.clamp((long) ring.wantedReplicas(), scheme.parity() + 1, usual))
        .orElse(usual);
  }

  private LayoutRing raised(LayoutRing ring, AddedPolicy policy, int replicas) {
    boolean kept = keepsOthers && ring.hasObjects() && !ring.name().equals(policy.recordRing());
    return kept || ring.wantedReplicas() >= replicas ? ring : ring.wanting(replicas);
  }

  private Layout withRings(Layout layout, AddedPolicy policy, int replicas) {

    Layout with;
    try {
      with = NewRings.withFragments(layout, policy.fragmentRing(), scheme);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          e.getMessage()
              + SchemeOffer.best(layout)
                  .map(offer -> ". A scheme that fits now is " + offer.scheme())
                  .orElse(""),
          e);
    }
    return NewRings.withRecords(with, policy.recordRing(), replicas);
  }
}
