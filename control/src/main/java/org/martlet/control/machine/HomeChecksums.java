package org.martlet.control.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.martlet.common.config.TextFile;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;

/// The files of a home as its server has last accepted them.
///
/// - Shape: `docs/internals/disk-format.md`, "A machine's home".
///
/// @param machine its id
/// @param starts how often the server has started
/// @param revision rises with every change of a file
/// @param files by their paths relative to the home
public record HomeChecksums(
    int format, String machine, long starts, long revision, Map<String, Entry> files) {
  static final int FORMAT = 1;
  static final Comparator<HomeChecksums> BY_AGE =
      Comparator.comparingLong(HomeChecksums::starts).thenComparingLong(HomeChecksums::revision);

  private static final int MAX_BYTES = 4 << 20;

  /// One state of a file.
  ///
  /// @param modified in nanoseconds since 1970
  public record Entry(String sha256, long size, long modified) {
    static Entry of(byte[] content, FileTime time) {
      return new Entry(checksum(content), content.length, time.to(TimeUnit.NANOSECONDS));
    }

    FileTime time() {
      return FileTime.from(modified, TimeUnit.NANOSECONDS);
    }
  }

  public HomeChecksums {
    files = new TreeMap<>(files);
  }

  static String checksum(byte[] content) {
    return Hashing.sha256().hashBytes(content).toString();
  }

  /// Reads those of a home, or of its spare copy; empty if neither has sound ones.
  static Optional<HomeChecksums> of(Home home) {
    return Stream.of(home, home.spare()).flatMap(place -> read(place).stream()).max(BY_AGE);
  }

  private static Optional<HomeChecksums> read(Home place) {
    try {
      String[] parts = TextFile.read(file(place), MAX_BYTES).split("\n", 2);
      byte[] json = parts[parts.length - 1].getBytes(UTF_8);
      return parts[0].equals(checksum(json))
          ? Optional.of(Json.read(json, HomeChecksums.class)).filter(read -> read.format == FORMAT)
          : Optional.empty();
    } catch (IOException | JacksonException unusable) {
      return Optional.empty();
    }
  }

  static Path file(Home place) {
    return place.root().resolve("checksums");
  }

  void storeIn(Home place) throws IOException {
    String json = Json.indented(this) + "\n";
    if (!read(place).equals(Optional.of(this))) {
      new HomeFile(place, "checksums")
          .replace((checksum(json.getBytes(UTF_8)) + "\n" + json).getBytes(UTF_8));
    }
  }

  HomeChecksums with(Map<String, Entry> next) {
    return next.equals(files)
        ? this
        : new HomeChecksums(FORMAT, machine, starts, revision + 1, next);
  }

  HomeChecksums started() {
    return new HomeChecksums(FORMAT, machine, starts + 1, revision, files);
  }
}
