package org.martlet.storageservice.attach;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.martlet.common.model.Timestamp;
import org.martlet.remote.ListedVersion;
import org.martlet.storageservice.copy.StandIns;

/// A form in which container servers send rows.
interface RowForm {
  /// What a request for it adds to its query.
  String parameters();

  List<Row> split(byte[] page) throws IOException;

  /// The row that a source's entry will have when it is copied.
  Row of(ListedVersion version, boolean isLatest);

  Row prefix(String name);

  byte[] join(List<Row> rows);

  /// Only Swift's dates keep their fractions in a copy.
  static Timestamp dateOf(ListedVersion version) {
    Instant date = Comparators.max(version.modified(), Instant.EPOCH);
    return Timestamp.of(version.swift().isEmpty() ? date.truncatedTo(ChronoUnit.SECONDS) : date);
  }

  /// Empty in a listing of current objects.
  static String idOf(ListedVersion version) {
    return version.id().map(id -> StandIns.of(id).toString()).orElse("");
  }
}
