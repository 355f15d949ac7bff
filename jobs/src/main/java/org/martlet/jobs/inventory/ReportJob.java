package org.martlet.jobs.inventory;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import org.martlet.common.lifecycle.Days;
import org.martlet.jobs.StoredJob;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.WholeListing.Position;
import tools.jackson.core.JacksonException;

/// How far the last report of an inventory is.
///
/// - Shape: `docs/internals/disk-format.md`, "Reports of inventories".
///
/// @param inventory in its stored form, as it was when the report began
/// @param begun when it began
/// @param after the place in the listing up to which files have it
/// @param files that are complete
/// @param next the name of the file that is being made, which may be there already
/// @param listed the objects in the files; too few if an older release has worked on it
record ReportJob(
    Stage stage,
    String inventory,
    Instant begun,
    Position after,
    List<File> files,
    String next,
    long listed,
    String worker,
    long beat)
    implements StoredJob {
  private static final int VERSION = 1;

  /// States of inventories that no longer exist go by themselves.
  private static final Duration KEPT = Duration.ofDays(60);

  /// The steps of a report.
  enum Stage {
    LISTING,
    /// All files are there. The manifest may be missing.
    LISTED,
    DONE
  }

  /// A file with a part of the list.
  ///
  /// @param md5 in hexadecimal
  record File(String name, long size, String md5) {
    private String line() {
      return name + " " + size + " " + md5;
    }

    private static File parse(String line) {
      String[] parts = line.split(" ", 3);
      return new File(parts[0], Long.parseLong(parts[1]), parts[2]);
    }
  }

  /// The stored form. Of a report that is done, only the day matters. Older releases skip the last
  /// three fields, and drop them when they take the report over.
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Stored(
      int version,
      Stage stage,
      long begun,
      @Nullable String inventory,
      @Nullable String key,
      @Nullable String keyVersion,
      @Nullable String next,
      @Nullable List<String> files,
      @Nullable Long listed,
      @Nullable String worker,
      @Nullable Long beat) {}

  ReportJob {
    files = List.copyOf(files);
  }

  static ReportJob begin(String inventory, Instant now, String next) {
    return new ReportJob(Stage.LISTING, inventory, now, Position.START, List.of(), next, 0, "", 0);
  }

  /// The day of the report.
  long day() {
    return Days.of(begun);
  }

  ReportJob at(Stage other) {
    return new ReportJob(other, inventory, begun, after, files, next, listed, worker, beat);
  }

  /// The same with another name for the next file.
  ReportJob withNext(String name) {
    return new ReportJob(stage, inventory, begun, after, files, name, listed, worker, beat);
  }

  /// The same with one more file.
  ///
  /// @param place up to which it has the listing
  ReportJob with(File file, long objects, Position place, String name) {
    List<File> more = new ArrayList<>(files);
    more.add(file);
    return new ReportJob(
        stage, inventory, begun, place, more, name, listed + objects, worker, beat);
  }

  ReportJob heldBy(String other, long otherBeat) {
    return new ReportJob(stage, inventory, begun, after, files, next, listed, other, otherBeat);
  }

  @Override
  public boolean isRunning() {
    return stage != Stage.DONE;
  }

  /// @param name `ACCOUNT/BUCKET/ID`
  static StoredDocument<ReportJob> in(SmallObjects states, String name, InstantSource clock) {
    return new StoredDocument<>(states, name, ReportJob::decode, ReportJob::encode)
        .expiring(job -> Optional.of(clock.instant().plus(KEPT)));
  }

  byte[] encode() {
    long millis = begun.toEpochMilli();
    List<String> lines = files.stream().map(File::line).toList();
    byte[] stored =
        Json.bytes(
            isRunning()
                ? new Stored(
                    VERSION,
                    stage,
                    millis,
                    inventory,
                    after.key(),
                    after.version(),
                    next,
                    lines,
                    listed,
                    worker,
                    beat)
                : new Stored(
                    VERSION, stage, millis, null, null, null, null, null, null, null, null));
    if (stored.length > SmallObjects.MAX_BYTES) {
      throw new Failure(Failure.Kind.TOO_LARGE, "the bucket has too many objects for one report");
    }
    return stored;
  }

  /// @throws IllegalArgumentException if it is damaged, or of a later version
  static ReportJob decode(byte[] document) {
    try {
      Stored in = Json.read(document, Stored.class);
      if (in.version != VERSION) {
        throw new IllegalArgumentException("the state of a report is of another version");
      }
      if (in.stage != Stage.DONE && (in.inventory == null || in.key == null || in.files == null)) {
        throw new IllegalArgumentException("the state of a report is damaged");
      }
      return new ReportJob(
          in.stage,
          requireNonNullElse(in.inventory, ""),
          Instant.ofEpochMilli(in.begun),
          new Position(requireNonNullElse(in.key, ""), requireNonNullElse(in.keyVersion, "")),
          in.files == null ? List.of() : in.files.stream().map(File::parse).toList(),
          requireNonNullElse(in.next, ""),
          requireNonNullElse(in.listed, 0L),
          requireNonNullElse(in.worker, ""),
          requireNonNullElse(in.beat, 0L));
    } catch (JacksonException | ArrayIndexOutOfBoundsException e) {
      throw new IllegalArgumentException("the state of a report is damaged", e);
    }
  }
}
