package org.martlet.common.ring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps [RingHolder#hasRested] and [RingHolder#awaited] through a restart. Without the file, a
/// server has to ask the others again, and some may be down by then.
///
/// - Shape: `docs/internals/ring-file.md`.
/// - Threads: one at a time.
final class RestMark {
  private static final Logger LOG = LoggerFactory.getLogger(RestMark.class);
  private static final int MAX_BYTES = 1 << 20;

  private final Path file;
  private final RingHolder holder;
  private String stored;

  /// Gives the holder what is stored.
  ///
  /// @param ring the file of the current ring
  RestMark(Path ring, String md5, RingHolder holder) {
    this.file = ring.resolveSibling(ring.getFileName() + ".rested");
    this.holder = holder;
    List<String> lines = read(file);
    holder.recall(lines.contains(md5), lines);
    this.stored = text(md5);
  }

  private static List<String> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_BYTES), UTF_8).lines().toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private String text(String md5) {
    List<Departure> awaited = holder.awaited();
    return holder.departures(holder.current()).stream()
        .filter(left -> !awaited.contains(left))
        .map(left -> left.key() + "\n")
        .collect(Collectors.joining("", holder.hasRested() ? md5 + "\n" : "", ""));
  }

  /// Writes the file if the holder knows something else by now.
  void update(String md5) {
    String text = text(md5);
    if (!text.equals(stored)) {
      stored = text;
      try {
        AtomicFile.write(file, out -> out.write(text.getBytes(UTF_8)));
      } catch (IOException e) {
        LOG.warn(
            "cannot write {}, so space may return later after a restart: {}", file, e.toString());
      }
    }
  }
}
