package org.martlet.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.core.ContextBase;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.util.FileSize;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickRollingIT {
  private static final int FILE_BYTES = 1000;

  @TempDir private Path directory;

  @Test
  void fullFilesAreCompressedAndTheOldestOnesRemoved() throws IOException {
    List<Path> files = filesAfterSix("m.%d{yyyy-MM-dd}.%i.log.gz");

    assertThat(files).hasSize(3);
    assertThat(unpacked(files.get(0))).isEqualTo(content(3));
    assertThat(unpacked(files.get(1))).isEqualTo(content(4));
    assertThat(files.get(2)).hasFileName("m.log").hasBinaryContent(content(5));
  }

  @Test
  void filesThatCannotBeCompressedDoNotPileUp() throws IOException {
    List<Path> files = filesAfterSix("missing/m.%d{yyyy-MM-dd}.%i.log.gz");

    assertThat(files).hasSize(2);
    assertThat(files.get(0)).hasFileName("m.log").hasBinaryContent(content(5));
    assertThat(files.get(1)).hasFileName("m.log.tmp").hasBinaryContent(content(4));
  }

  /// What is left after six files were filled, by name.
  private List<Path> filesAfterSix(String archives) throws IOException {
    RollingFileAppender<byte[]> file = start(archives);
    for (int number = 0; number < 6; number++) {
      file.doAppend(content(number));
    }
    file.stop();
    try (Stream<Path> all = Files.list(directory)) {
      return all.sorted().toList();
    }
  }

  /// Keeps two old files.
  private RollingFileAppender<byte[]> start(String archives) {
    ContextBase context = new ContextBase();
    RollingFileAppender<byte[]> file = new RollingFileAppender<>();
    file.setContext(context);
    file.setFile(directory.resolve("m.log").toString());
    file.setEncoder(new LogQueue.Lines());
    QuickRolling rolling = new QuickRolling();
    rolling.setContext(context);
    rolling.setParent(file);
    rolling.setFileNamePattern(directory.resolve(archives).toString());
    rolling.setMaxFileSize(new FileSize(FILE_BYTES));
    rolling.setTotalSizeCap(new FileSize(FILE_BYTES * 5 / 2));
    rolling.setMaxHistory(7);
    rolling.start();
    file.setRollingPolicy(rolling);
    file.start();
    return file;
  }

  /// Fills a file, and does not shrink when it is compressed.
  private static byte[] content(int number) {
    byte[] bytes = new byte[FILE_BYTES];
    new Random(number).nextBytes(bytes);
    return bytes;
  }

  private static byte[] unpacked(Path archive) throws IOException {
    try (InputStream gzip = new GZIPInputStream(Files.newInputStream(archive))) {
      return gzip.readAllBytes();
    }
  }
}
