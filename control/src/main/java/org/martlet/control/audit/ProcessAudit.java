package org.martlet.control.audit;

import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditEntry.Kind;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.event.HttpWebhook;
import org.martlet.common.json.Json;
import org.martlet.common.tls.Trust;

/// The audit log of this process: numbers the entries, and queues them as lines of JSON for each
/// sink.
///
/// - Threads: any; only [#close] blocks.
public final class ProcessAudit implements AuditLog, AutoCloseable {
  private static final Duration LAST_LINES = Duration.ofSeconds(4);

  private final List<AuditDelivery> deliveries = new ArrayList<>();
  private final Map<Kind, Long> numbers = new EnumMap<>(Kind.class);
  private final String host = hostName();
  private final String process;
  private final InstantSource clock;

  ProcessAudit(
      Map<String, AuditSink> sinks,
      long queueBytes,
      UUID instance,
      InstantSource clock,
      MeterRegistry meters) {
    this.process = instance.toString();
    this.clock = clock;
    Function<Kind, AuditQueue> queue = kind -> new AuditQueue(queueBytes, lost -> note(kind, lost));
    sinks.forEach((name, sink) -> deliveries.add(new AuditDelivery(name, sink, queue)));
    deliveries.forEach(delivery -> delivery.start(meters));
  }

  /// @param trust the cluster's authorities, which count for the receiver beside the public ones
  public static ProcessAudit start(
      AuditConfig config,
      Optional<Trust> trust,
      UUID instance,
      InstantSource clock,
      MeterRegistry meters) {
    Map<String, AuditSink> sinks = new TreeMap<>();
    if (config.files() && config.directory().isPresent()) {
      sinks.put(
          "files",
          new AuditFiles(config.directory().get(), config.fileSize().bytes(), config.keepFiles()));
    }
    if (config.receiver().isPresent()) {
      Optional<SSLContext> tls = trust.map(Trust::withPublicAuthorities);
      sinks.put("receiver", AuditSink.of(new HttpWebhook(config.receiver().get(), tls)));
    }
    return new ProcessAudit(sinks, config.queue().bytes(), instance, clock, meters);
  }

  /// Without a name server, which may take seconds.
  public static String hostName() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException notLinux) {
      return System.getenv().getOrDefault("HOSTNAME", "localhost");
    }
  }

  @Override
  public void record(AuditEntry entry) {
    if (deliveries.isEmpty()) {
      return;
    }
    synchronized (numbers) {
      byte[] line = line(entry, OptionalLong.of(numbers.merge(entry.kind(), 1L, Long::sum)));
      deliveries.forEach(delivery -> delivery.add(entry.kind(), line));
    }
  }

  /// It has no number, since only one sink gets it.
  private byte[] note(Kind kind, long lost) {
    return line(
        new AuditEntry(kind)
            .action("audit:Lost")
            .outcome(AuditEntry.Outcome.FAILED)
            .detail("entries", lost),
        OptionalLong.empty());
  }

  private byte[] line(AuditEntry entry, OptionalLong number) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("time", AuditEntry.TIME.format(clock.instant()));
    fields.putAll(entry.fields());
    fields.put("host", host);
    fields.put("process", process);
    number.ifPresent(seq -> fields.put("seq", seq));
    return (Json.text(fields) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /// Delivers what waits, but does not wait long for a disk or a receiver that hangs.
  @Override
  public void close() {
    deliveries.forEach(AuditDelivery::end);
    deliveries.forEach(delivery -> delivery.awaitEnd(LAST_LINES));
  }
}
