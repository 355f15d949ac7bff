package org.martlet.jobs.inventory;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.martlet.common.protocol.S3Row;

/// A part of a list that is being made, in memory: CSV, compressed by gzip.
final class ListFile {
  private final Columns columns;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final GZIPOutputStream out;
  private long rows;

  ListFile(Columns columns) {
    this.columns = columns;
    try {
      this.out = new GZIPOutputStream(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Finds what the columns need beyond the row.
  @FunctionalInterface
  interface Lookup {
    Columns.Details of(S3Row row) throws InterruptedException;
  }

  void add(List<S3Row> page, Lookup lookup) throws InterruptedException {
    StringBuilder lines = new StringBuilder();
    for (S3Row row : page) {
      columns.write(row, lookup.of(row), lines);
    }
    rows += page.size();
    try {
      out.write(lines.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The compressed bytes so far. The last lines may still be missing.
  int size() {
    return bytes.size();
  }

  long rows() {
    return rows;
  }

  /// Ends the file.
  byte[] content() {
    try {
      out.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
