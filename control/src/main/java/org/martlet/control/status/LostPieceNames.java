package org.martlet.control.status;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.ClusterLedgers;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.control.operator.Sheet;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.content.ManifestReader;
import org.martlet.storageservice.content.VersionAddress;

/// Names lost parts and segments as users know them: by the objects that need them.
///
/// - Cost: a read of the ledger and of the manifests, for each of the first uploads with a loss;
///   and a read of up to [#MOST_GUESSES] names, and of the manifests among them.
/// - Threads: one; blocks.
final class LostPieceNames {
  private static final int MOST_UPLOADS = 20;
  private static final int MOST_GUESSES = 50;
  private static final int MOST_PIECES = 10_000;

  private final StorageCluster storage;
  private final Ledgers ledgers;
  private final ManifestReader manifests;
  private final Map<String, Ledger> known = new HashMap<>();
  private final Map<VersionAddress, Set<ObjectPath>> pieces = new HashMap<>();
  private final Map<ObjectPath, Optional<VersionAddress>> guesses = new HashMap<>();

  LostPieceNames(StorageCluster storage, InstantSource clock) {
    this.storage = storage;
    this.ledgers =
        new ClusterLedgers(storage, new TimestampSource(clock), new Random(), attempt -> {});
    this.manifests = new ManifestReader(storage, new ClusterCaller("txstatus", clock.instant()));
  }

  /// @param lost a part, or the record of an open upload
  /// @return nothing for a part that no object needs any more
  List<String> of(ObjectPath lost) {
    ObjectPath bucket = UploadNames.bucketOf(lost);
    if (UploadNames.containerOfParts(lost).isEmpty()) {
      return List.of("an upload to " + target(lost));
    }
    try {
      Ledger ledger = ledger(lost);
      if (ledger instanceof Ledger.Open open) {
        return users(lost, open);
      }
      if (ledger == Ledger.Final.CLOSED) {
        return List.of();
      }
    } catch (Refusal | Failure unavailable) {
      // The bucket is all that can be told now.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return List.of("an object in " + Sheet.shown(bucket.toString()) + " (a part)");
  }

  /// Only the record of the upload tells the policy of its ledger, so this looks in each.
  private Ledger ledger(ObjectPath part) throws InterruptedException, Refusal {
    String upload = UploadNames.uploadOfPart(String.valueOf(part.object()));
    if (!known.containsKey(upload) && known.size() < MOST_UPLOADS) {
      known.put(upload, Ledger.Final.UNKNOWN);
      ObjectPath container = new ObjectPath(part.account(), part.container(), null);
      for (int policy : storage.policies()) {
        if (known.get(upload) == Ledger.Final.UNKNOWN) {
          known.put(upload, ledgers.look(new LedgerMark(upload, policy, container)));
        }
      }
    }
    return known.getOrDefault(upload, Ledger.Final.UNKNOWN);
  }

  private List<String> users(ObjectPath part, Ledger.Open ledger) throws InterruptedException {
    if (ledger.holders().isEmpty()) {
      String number = Iterables.get(Splitter.on('/').split(String.valueOf(part.object())), 2, "");
      return ledger.upload().stream()
          .map(
              upload ->
                  "part %s of an upload to %s"
                      .formatted(
                          CharMatcher.is('0').trimLeadingFrom(number), target(upload.path())))
          .toList();
    }
    List<String> names = new ArrayList<>();
    for (Ledger.Holder holder : ledger.holders()) {
      var manifest =
          new VersionAddress(
              holder.name().path(), holder.name().policy(), holder.written().version());
      nameIfNeeding(manifest, part).ifPresent(names::add);
    }
    return names;
  }

  /// No segment knows its manifests, so this guesses: clients put the segments of `c/a` below
  /// `c_segments/a/`, `c+segments/a/`, `c/.file-segments/a/` or `c/a/`.
  List<String> ofSegment(ObjectPath lost, String version) {
    String container = String.valueOf(lost.container()).replaceFirst("(?<=.)[_+]segments$", "");
    String name = String.valueOf(lost.object()).replaceFirst("^\\.file-segments/", "");
    List<String> names = new ArrayList<>();
    try {
      for (int end = name.lastIndexOf('/'); end > 0; end = name.lastIndexOf('/', end - 1)) {
        var guess = new ObjectPath(lost.account(), container, name.substring(0, end));
        if (guesses.size() < MOST_GUESSES && guesses.putIfAbsent(guess, Optional.empty()) == null) {
          guesses.put(guess, manifests.resolve(guess));
        }
        for (VersionAddress manifest :
            guesses.getOrDefault(guess, Optional.empty()).stream().toList()) {
          nameIfNeeding(manifest, lost).ifPresent(names::add);
        }
      }
      // A manifest reads only the current version of its segment.
      if (!names.isEmpty()
          && manifests.resolve(lost).stream()
              .noneMatch(now -> version.equals(now.version().toString()))) {
        names.clear();
      }
    } catch (Failure unavailable) {
      // The segment itself is named in any case.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return names;
  }

  private Optional<String> nameIfNeeding(VersionAddress manifest, ObjectPath piece)
      throws InterruptedException {
    if (!pieces.containsKey(manifest)) {
      pieces.put(
          manifest, ImmutableSet.copyOf(Iterables.limit(manifests.pieces(manifest), MOST_PIECES)));
    }
    return Optional.of(Sheet.shown(manifest.path().toString()))
        .filter(any -> pieces.getOrDefault(manifest, Set.of()).contains(piece))
        .map(name -> Damage.inWords(name, manifest.version().toString()));
  }

  /// The future object of the record of an open upload.
  private static String target(ObjectPath upload) {
    String name =
        UploadNames.open(String.valueOf(upload.object())).map(UploadNames.Open::object).orElse("");
    return Sheet.shown(UploadNames.bucketOf(upload) + "/" + name);
  }
}
