package org.martlet.background.lifecycle;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.background.backend.Majorities;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.clusterclient.lease.RollCall;
import org.martlet.clusterclient.lease.SettingsLease;
import org.martlet.clusterclient.object.JudgedRemovals;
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
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.RingDevice;

/// The settings of a container, as a majority of its primaries has shown them.
///
/// @param policy of its objects
/// @param rules in their stored form; none while they are paused
/// @param versions whether it keeps them: `true`, `false` if it did once, empty if never
/// @param imported the record of its import; empty if it never had one
/// @param today the day that most of the replicas' machines have reached
/// @param present the replicas that answered
/// @param lease on these settings
record RuledContainer(
    ObjectPath path,
    int policy,
    String rules,
    String versions,
    String imported,
    List<Mirror> mirrors,
    long today,
    RollCall present,
    SettingsLease lease) {

  /// The settings on which removals depend.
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
          ListingAttributes.importIn(headers::get),
          MirrorSettings.read(headers::get));
    }

    boolean isIn(Headers settings) {
      try {
        return !hasArchive(settings) && equals(of(settings));
      } catch (IllegalArgumentException unknownMirror) {
        return false;
      }
    }
  }

  private static boolean hasArchive(Headers settings) {
    return !settings.getOr(ListingAttributes.ARCHIVE, "").isEmpty();
  }

  /// The primaries that share the work.
  List<RingDevice> answering() {
    return present.primaries(ListingHead::exists);
  }

  /// The container with the records of its multipart uploads, under the same lease.
  RuledContainer uploads(Majorities majorities) throws ReplicaFault {
    ObjectPath records = UploadNames.uploads(path);
    return new RuledContainer(
        records,
        Told.of(majorities.settings(records)).policy,
        "",
        "",
        "",
        List.of(),
        today,
        present,
        lease);
  }

  /// A removal that devices refuse once these settings may have changed.
  JudgedRemovals.Removal removal(ObjectHead version, JudgedState judged, DeviceChange change) {
    return new JudgedRemovals.Removal(version, judged, change, Optional.of(lease::remaining));
  }

  /// Whether its rules rest, because its import has not ended.
  boolean isImporting() {
    return ListingAttributes.isOpenImport(imported);
  }

  /// Whether a mirror has yet to send this version, which must not be removed before.
  boolean owes(String name, ObjectHead version) {
    return version.isLive() && ReplicationStatus.isOwed(mirrors, name, version);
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

  /// @throws ReplicaFault if too few replicas answer; also if another container keeps earlier
  ///     versions, because only proxies copy them there
  static RuledContainer of(Majorities majorities, ObjectPath path) throws ReplicaFault {
    Headers settings = majorities.settings(path);
    RollCall present = majorities.rollCall(path);
    if (hasArchive(settings)) {
      throw Majorities.unavailable(
          path,
          "its lifecycle rules do not apply, because X-Versions-Location or X-History-Location is set");
    }
    Told all;
    try {
      all = Told.of(settings);
    } catch (IllegalArgumentException e) {
      throw Majorities.unavailable(path, "this release does not understand its mirrors");
    }
    return new RuledContainer(
        path,
        all.policy,
        all.rules,
        all.versions,
        all.imported,
        all.mirrors,
        Majorities.today(path, present),
        present,
        majorities.lease(path, all::isIn));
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
    return Iterables.indexOf(answering(), device::test);
  }
}
