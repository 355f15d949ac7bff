package org.martlet.control.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.martlet.common.ring.AtomicFile;
import org.martlet.keymanager.KeyFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The key file in a copy of a home. It may be the last one that opens the encrypted objects.
record KeyCopy(Home copy) {
  private static final Logger LOG = LoggerFactory.getLogger(KeyCopy.class);

  /// Keeps the keys under another name if their successor is no rotation of them.
  ///
  /// @return false if the successor is damaged, and must not replace them
  boolean makeWayFor(Path successor) throws IOException {
    List<String> kept = fingerprints(copy.keyFile());
    List<String> next = fingerprints(successor);
    if (next.isEmpty()) {
      return kept.isEmpty();
    }
    if (!kept.isEmpty() && !isContinued(copy.keyFile(), successor)) {
      Path aside = Path.of(copy.keyFile() + "." + kept.getLast());
      AtomicFile.writeSecret(aside, out -> Files.copy(copy.keyFile(), out));
      copy.own(aside);
      LOG.warn("{} lacks some of its earlier keys: they stay in {}", successor, aside);
    }
    return true;
  }

  /// Whether a file has the newest version of each key in another. Older ones may be retired.
  static boolean isContinued(Path file, Path successor) throws IOException {
    if (fingerprints(file).isEmpty()) {
      return true;
    }
    return KeyFile.versions(file).stream()
        .collect(
            Collectors.toMap(
                KeyFile.Version::key,
                version -> version,
                BinaryOperator.maxBy(Comparator.comparingInt(KeyFile.Version::number))))
        .values()
        .stream()
        .map(KeyFile.Version::fingerprint)
        .allMatch(fingerprints(successor)::contains);
  }

  private static List<String> fingerprints(Path file) {
    try {
      return KeyFile.versions(file).stream().map(KeyFile.Version::fingerprint).toList();
    } catch (IOException missingOrDamaged) {
      return List.of();
    }
  }
}
