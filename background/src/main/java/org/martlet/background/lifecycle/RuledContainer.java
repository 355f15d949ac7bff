package org.martlet.background.lifecycle;

import java.util.List;
import java.util.function.Predicate;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerReplicas;
import org.martlet.background.backend.ObjectView;
import org.martlet.common.http.Headers;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorSettings;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.RingDevice;

/// The state of a container on which its replicas agree: most have it, and none has another one.
///
/// @param policy of its objects
/// @param rules in their stored form; none while they are paused
/// @param versions whether it keeps them: `true`, `false` if it did once, empty if never
/// @param imported the record of its import; empty if it never had one
/// @param today the day that most of the replicas' machines have reached
/// @param answering the replicas that answered
record RuledContainer(
    ObjectPath path,
    int policy,
    String rules,
    String versions,
    String imported,
    List<Mirror> mirrors,
    long today,
    List<RingDevice> answering) {

  /// The values on which replicas must agree.
  private record Told(
      int policy, String rules, String versions, String imported, List<Mirror> mirrors) {
    static Told of(Headers headers) {
      String policy = headers.getOr(BackendHeaders.POLICY_INDEX, "");
      return new Told(
          policy.matches("[0-9]{1,9}") ? Integer.parseInt(policy) : 0,
          headers.getOr(ListingAttributes.LIFECYCLE_PAUSED, "").isEmpty()
              ? headers.getOr(ListingAttributes.LIFECYCLE, "")
              : "",
          headers.getOr(ListingAttributes.VERSIONING, ""),
          headers.getOr(ListingAttributes.IMPORT, ""),
          MirrorSettings.read(headers::get));
    }
  }

  /// Whether the same values apply to the objects.
  boolean isRuledAs(RuledContainer before) {
    return policy == before.policy
        && rules.equals(before.rules)
        && versions.equals(before.versions)
        && imported.equals(before.imported)
        && mirrors.equals(before.mirrors);
  }

  /// Whether its rules rest, because versions may still arrive.
  boolean isImporting() {
    return ListingAttributes.isOpenImport(imported);
  }

  /// Whether a mirror has yet to send this version, which must not be removed before.
  boolean owes(String name, ObjectView version) {
    return version.live().filter(head -> ReplicationStatus.isOwed(mirrors, name, head)).isPresent();
  }

  /// The same for a delete marker. It has no status, so only a walk proves that it was sent.
  boolean owesMarker(String name, Timestamp clock) {
    return mirrors.stream()
        .anyMatch(
            mirror ->
                !mirror.broken()
                    && mirror.concerns(name)
                    && mirror.sendsMarker(name, clock)
                    && !mirror.sends(name, MirrorRule.Option.REMOVALS)
                    && !mirror.completeUntil().isAfter(clock));
  }

  ObjectPath object(String name) {
    return ObjectPath.object(path.account(), String.valueOf(path.container()), name);
  }

  Versioning versioning() {
    if (versions.isEmpty()) {
      return Versioning.NEVER;
    }
    return versions.equals("true") ? Versioning.ON : Versioning.SUSPENDED;
  }

  /// Reads all replicas.
  ///
  /// @throws ReplicaFault if too few answer, or if they do not agree yet; also if another container
  ///     keeps earlier versions, because only proxies copy them there
  static RuledContainer of(Backends backends, ObjectPath path) throws ReplicaFault {
    ContainerReplicas replicas = ContainerReplicas.ask(backends, path);
    if (replicas.any(headers -> !headers.getOr(ListingAttributes.ARCHIVE, "").isEmpty())) {
      throw replicas.unavailable(
          "its lifecycle rules do not apply, because X-Versions-Location or X-History-Location is set");
    }
    Told all;
    try {
      all = replicas.agreed(Told::of, "rules");
    } catch (IllegalArgumentException e) {
      throw replicas.unavailable("this release does not understand its mirrors");
    }
    return new RuledContainer(
        path,
        all.policy,
        all.rules,
        all.versions,
        all.imported,
        all.mirrors,
        replicas.today(),
        replicas.answering());
  }

  /// @throws ReplicaFault if the rules have anything that this program does not know
  Rules parsedRules() throws ReplicaFault {
    try {
      return Rules.parse(rules);
    } catch (IllegalArgumentException e) {
      throw new ReplicaFault(ReplicaFault.Kind.PROTOCOL, path + ": " + e.getMessage(), e);
    }
  }

  /// The number of a device's share of the objects; -1 for none.
  int shareOf(Predicate<RingDevice> device) {
    return ContainerReplicas.shareOf(device, answering);
  }
}
