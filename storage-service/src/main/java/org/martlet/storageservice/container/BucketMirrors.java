package org.martlet.storageservice.container;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorSettings;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;

/// The mirrors from and to a bucket. They are parsed once for each lease.
///
/// - Errors: `UNAVAILABLE` if this release does not understand their settings.
/// - Threads: any.
public final class BucketMirrors {
  static final BucketMirrors NONE = new BucketMirrors(List.of(), List.of(), true);

  private final List<Mirror> mirrors;
  private final List<Inflow> inflows;
  private final boolean isUnderstood;

  private BucketMirrors(List<Mirror> mirrors, List<Inflow> inflows, boolean isUnderstood) {
    this.mirrors = mirrors;
    this.inflows = inflows;
    this.isUnderstood = isUnderstood;
  }

  static BucketMirrors of(Map<String, String> settings) {
    Headers fields = new Headers();
    settings.forEach(
        (name, value) -> {
          if (FieldName.startsWith(name, ListingAttributes.INFLOW)) {
            fields.set(name, value);
          }
        });
    try {
      List<Mirror> mirrors = MirrorSettings.read(settings::get);
      List<Inflow> inflows = Inflow.in(fields);
      return mirrors.isEmpty() && inflows.isEmpty()
          ? NONE
          : new BucketMirrors(mirrors, inflows, true);
    } catch (IllegalArgumentException e) {
      return new BucketMirrors(List.of(), List.of(), false);
    }
  }

  /// Its own mirrors, also the broken ones.
  public List<Mirror> all() {
    return understood(mirrors);
  }

  public Optional<Mirror> find(String id) {
    return all().stream().filter(mirror -> mirror.id().equals(id)).findAny();
  }

  /// The mirror of its `X-Container-Sync-To`.
  public Optional<Mirror> containerSync() {
    return all().stream()
        .filter(mirror -> mirror.target().kind() == MirrorTarget.Kind.SWIFT)
        .findAny();
  }

  /// The mirrors that send to it.
  public List<Inflow> inflows() {
    return understood(inflows);
  }

  /// Whether versions travel from or to it.
  public boolean needVersioning() {
    return !inflows().isEmpty()
        || all().stream().anyMatch(mirror -> mirror.target().kind() != MirrorTarget.Kind.SWIFT);
  }

  /// Its own working mirror to the source of an inflow, if replication goes both ways.
  private Optional<Mirror> backTo(Inflow inflow) {
    return all().stream()
        .filter(
            mirror ->
                !mirror.broken()
                    && mirror.targetId().equals(inflow.bucketId())
                    && mirror.rules().stream().anyMatch(MirrorRule::enabled))
        .findAny();
  }

  /// Returns if conditional writes and changes of locks are decided here. Of two buckets that
  /// mirror each other, the one with the older mirror is their *home*.
  ///
  /// @throws Failure `DENIED`
  public void mustBeHomeOf(ObjectPath object) {
    for (Inflow inflow : inflows()) {
      Optional<Mirror> younger =
          backTo(inflow)
              .filter(
                  back ->
                      !inflow.begun().isAfter(back.begun())
                          && back.concerns(String.valueOf(object.object())));
      if (younger.isPresent()) {
        throw new Failure(
            Failure.Kind.DENIED,
            "The bucket is replicated both ways. Send conditional writes and changes of locks to its home bucket, %s. To accept them here, remove the home bucket's replication rules, or this bucket's rules if the home bucket is lost."
                .formatted(younger.get().target()));
      }
    }
  }

  /// Mirrors end with their bucket, so the removals that have emptied it might never arrive.
  ///
  /// @throws Failure `CONFLICT`
  void mustAllowDeletion() {
    for (Mirror mirror : all()) {
      if (!mirror.broken()
          && mirror.target().kind() == MirrorTarget.Kind.MARTLET
          && mirror.has(MirrorRule.Option.REMOVALS)) {
        throw new Failure(
            Failure.Kind.CONFLICT,
            "The bucket replicates removals to %s. When they have arrived, delete its replication configuration, and then the bucket."
                .formatted(mirror.target()));
      }
    }
  }

  private <T> T understood(T parsed) {
    if (!isUnderstood) {
      throw new Failure(
          Failure.Kind.UNAVAILABLE,
          "This server does not understand the bucket's replication. Upgrade it.");
    }
    return parsed;
  }
}
