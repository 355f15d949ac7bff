package org.martlet.clusterclient.lease;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.clusterclient.backend.ListingReplicas;
import org.martlet.clusterclient.backend.ListingReplicas.Changed;
import org.martlet.clusterclient.backend.ListingServers.Ask;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.backend.Settings.Basis;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.protocol.Standing;

/// Reads the settings of an account or a container from a majority of its primaries. What only a
/// minority has is written back, so that the next reader sees it, whichever replicas answer then.
///
/// - Threads: any; blocks.
final class MergedSettings {
  /// The most changes that one read writes back; replication does the rest.
  private static final int MAX_REPAIRS = 8;

  /// How often a read begins at most, if a change comes between its steps.
  private static final int MAX_READS = 3;

  private final ListingReplicas replicas;

  MergedSettings(ListingReplicas replicas) {
    this.replicas = replicas;
  }

  /// Without a lease.
  Settings read(ObjectPath path) throws InterruptedException {
    return read(path, new Headers());
  }

  /// @return status 503 if too few primaries answer, and none of them has a trace of it
  Settings read(ObjectPath path, Headers lease) throws InterruptedException {
    for (int read = 1; ; read++) {
      Survey survey = survey(path, lease);
      Settings found = survey.exists() ? merge(path, survey) : absence(survey);
      if (found.isConfirmed() || !survey.isDecided() || read == MAX_READS) {
        return found;
      }
    }
  }

  /// A device that has left counts only for responses that are asked for after its own: it may
  /// have handed its replica over in between.
  private Survey survey(ObjectPath path, Headers headers) throws InterruptedException {
    Electorate electorate = replicas.electorate(path);
    Ask head = new Ask("HEAD", path, "", headers, "-");
    Set<String> left = new HashSet<>();
    Survey survey;
    do {
      survey =
          new Survey(
              electorate, replicas.survey(head, some -> new Survey(electorate, some).isDecided()));
    } while (left.addAll(survey.decidingLeft()));
    return survey;
  }

  private static Settings absence(Survey survey) {
    if (!survey.isDecided() && !survey.foundTrace()) {
      return new Settings(503, new Headers(), Basis.MINORITY);
    }
    ListingHead head = survey.absence();
    return new Settings(
        head.status(), head.headers(), survey.isDecided() ? Basis.MAJORITY : Basis.MINORITY);
  }

  /// If replicas differ, asks them for the clocks of these entries.
  private Settings merge(ObjectPath path, Survey first) throws InterruptedException {
    Dispute dispute = Dispute.in(first);
    Survey last = dispute.names().isEmpty() ? first : survey(path, dispute.question());
    if (!last.exists() && last.isDecided()) {
      return absence(last);
    }
    Dispute.Settled settled = dispute.settle(first.facts(), last.exists() ? last : first);
    Settings merged = new Settings(204, settled.merged(), Basis.MINORITY);
    boolean isConfirmed =
        first.isDecided()
            && last.isDecided()
            && last.lastDeletion().equals(first.lastDeletion())
            && (last.isMajority(last.live().keySet()) || create(path, merged))
            && repair(path, settled, merged);
    // The lease is on what the first replicas have shown, so their word must count.
    boolean isLeased =
        first.isMajority(Sets.intersection(first.live().keySet(), last.live().keySet()));
    return isConfirmed ? merged.on(isLeased ? Basis.MAJORITY : Basis.UNLEASED) : merged;
  }

  /// Creates it on the replicas that have missed that, with all its settings. These get the
  /// earliest clock that they can have had, so they replace nothing. A full replica does not
  /// stop the read.
  private boolean create(ObjectPath path, Settings merged) throws InterruptedException {
    ListingHead head = ListingHead.of(merged);
    if (head.deleted().isAfter(head.put())) {
      // Only objects keep it alive. Replication brings them.
      return true;
    }
    Timestamp begun = Timestamp.max(head.created(), head.statusChanged());
    Headers headers = head.creation(Timestamp.max(begun, head.deleted().nextTick()));
    Changed put = replicas.changeEach(new Ask("PUT", path, "", headers, "-"));
    return put.result().isSuccess() || lacksSpace(put);
  }

  private static boolean lacksSpace(Changed changed) {
    return changed.responses().values().stream().anyMatch(Reserves::isFull);
  }

  /// A replica that refuses an entry, because it is full or has too many, does not stop the read.
  private boolean repair(ObjectPath path, Dispute.Settled settled, Settings merged)
      throws InterruptedException {
    for (Map.Entry<Timestamp, Headers> repair :
        Iterables.limit(settled.repairs().entrySet(), MAX_REPAIRS)) {
      Changed stored =
          change(storing(path, repair.getValue(), repair.getKey()), Optional.of(merged));
      if (stored.result().status() == 503 && !lacksSpace(stored)) {
        return false;
      }
    }
    return true;
  }

  /// Merges entries into the replicas, and changes nothing else.
  Changed store(ObjectPath path, Headers entries, Timestamp clock) throws InterruptedException {
    return change(storing(path, entries, clock));
  }

  static Ask storing(ObjectPath path, Headers entries, Timestamp clock) {
    Headers headers = entries.copy().set(BackendHeaders.TIMESTAMP, clock.internal());
    headers.set(BackendHeaders.NO_TIMESTAMP_UPDATE, "true");
    return new Ask("POST", path, "", headers, "-");
  }

  /// Sends a change, and repeats a POST if the listing [#spreads].
  Changed change(Ask ask) throws InterruptedException {
    return change(ask, Optional.empty());
  }

  private Changed change(Ask ask, Optional<Settings> known) throws InterruptedException {
    Changed changed = replicas.changeEach(ask);
    return ask.method().equals("POST") && spreads(ask.path(), changed, known)
        ? replicas.changeEach(ask)
        : changed;
  }

  /// A change needs two machines, but only devices that have the listing take it. These may share
  /// one, as when the second has just joined. So after a failure, the others get the listing.
  ///
  /// @param known its settings, if they were just read
  /// @return whether to send the change again
  boolean spreads(ObjectPath path, Changed changed, Optional<Settings> known)
      throws InterruptedException {
    if (changed.result().status() != 503 || !isHeard(path, changed)) {
      return false;
    }
    Optional<Settings> found =
        known.isPresent()
            ? known
            : Optional.of(read(path)).filter(Settings::isConfirmed).filter(Settings::exists);
    return found.isPresent() && create(path, found.get());
  }

  /// Whether a majority has responded, with whatever status.
  boolean isHeard(ObjectPath path, Changed changed) {
    return replicas
        .electorate(path)
        .isHeard(Maps.transformValues(changed.responses(), headers -> Standing.VOTER));
  }
}
