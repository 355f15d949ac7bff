package org.martlet.control.log;

import ch.qos.logback.core.rolling.RolloverFailure;
import ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy;
import ch.qos.logback.core.rolling.TimeBasedFileNamingAndTriggeringPolicy;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Begins new log files like its superclass, but compresses old ones at gzip's fastest level.
/// Logback has no setting for that, and its own level takes 7 % of the processor time of small
/// GETs.
///
/// - Bound: a full file waits under one fixed name. If a fault or the end of the process leaves it
///   there, the next one replaces it.
/// - Threads: the log's writer; another one compresses.
final class QuickRolling extends SizeAndTimeBasedRollingPolicy<byte[]> {
  private static final Logger LOG = LoggerFactory.getLogger(QuickRolling.class);
  private static final int BUFFER_BYTES = 64 << 10;

  private @Nullable Thread compressor;

  private static final class QuickGzip extends GZIPOutputStream {
    QuickGzip(OutputStream to) throws IOException {
      super(to, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  @Override
  public void rollover() {
    TimeBasedFileNamingAndTriggeringPolicy<byte[]> names =
        getTimeBasedFileNamingAndTriggeringPolicy();
    Path active = Path.of(getParentsRawFileProperty());
    Path archive = Path.of(names.getElapsedPeriodsFileName() + ".gz");
    Path plain = Path.of(active + ".tmp");
    Instant now = Instant.ofEpochMilli(names.getCurrentTime());
    awaitCompressor();
    try {
      Files.move(active, plain, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new RolloverFailure("cannot rename " + active, e);
    }
    Runnable work =
        () -> {
          compress(plain, archive);
          Futures.getUnchecked(names.getArchiveRemover().cleanAsynchronously(now));
        };
    compressor = Thread.ofPlatform().daemon().name("log-compressor").start(work);
  }

  private void awaitCompressor() {
    if (compressor != null) {
      Uninterruptibles.joinUninterruptibly(compressor);
    }
  }

  private static void compress(Path plain, Path archive) {
    try {
      try (OutputStream file = Files.newOutputStream(archive, StandardOpenOption.CREATE_NEW);
          OutputStream gzip = new QuickGzip(file)) {
        Files.copy(plain, gzip);
      }
      Files.delete(plain);
    } catch (IOException e) {
      LOG.warn("cannot compress {}: it stays only until the log begins its next file", plain, e);
    }
  }

  @Override
  public void stop() {
    awaitCompressor();
    super.stop();
  }
}
