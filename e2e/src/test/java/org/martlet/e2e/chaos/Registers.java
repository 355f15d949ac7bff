package org.martlet.e2e.chaos;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/// A few objects that all clients replace, each time on the condition that what they last saw is
/// still there. Exactly one may win.
///
/// Every content is written once. So the history is right if all writes that succeeded lie on one
/// chain, which ends at what is there at last, and none that was refused is on it.
///
/// Threads: any.
final class Registers {
  static final String BUCKET = "registers";
  private static final int NAMES = 3;
  private static final byte[] NOTHING = new byte[0];

  private final S3Client s3;
  private final Findings findings;
  private final AtomicInteger contents = new AtomicInteger();

  /// What each content replaced, by name and content; the empty text for nothing.
  private final Map<String, String> before = new HashMap<>();

  private final Set<String> done = new HashSet<>();
  private final Set<String> refused = new HashSet<>();

  Registers(S3Client s3, Findings findings) {
    this.s3 = s3;
    this.findings = findings;
  }

  /// Reads one and tries to replace what it read.
  void act(Random random) {
    String name = "r" + random.nextInt(NAMES);
    Optional<String> seen = read(name);
    if (seen.isEmpty()) {
      return;
    }
    String content = name + "-" + contents.incrementAndGet();
    synchronized (this) {
      before.put(content, seen.get());
    }
    String[] condition =
        seen.get().isEmpty()
            ? new String[] {"If-None-Match", "*"}
            : new String[] {"If-Match", Content.etag(Content.bytes(seen.get()))};
    int status = -1;
    try {
      status = s3.send("PUT", path(name), Content.bytes(content), condition).statusCode();
    } catch (IOException e) {
      // No answer: it may have happened.
    }
    ended(name, content, status);
  }

  private synchronized void ended(String name, String content, int status) {
    findings.count("exclusive write " + (status < 0 ? "lost" : status));
    switch (status) {
      case 200 -> done.add(content);
      case 404, 409, 412 -> refused.add(content);
      case -1, 408, 500, 503, 507 -> {
        // Nobody knows.
      }
      default -> findings.add("ANSWER", "exclusive PUT " + name + " answered " + status);
    }
  }

  /// The content of one, empty where it is not there; nothing if nobody could say.
  private Optional<String> read(String name) {
    try {
      HttpResponse<byte[]> answer = s3.send("GET", path(name), NOTHING);
      return switch (answer.statusCode()) {
        case 200 -> Optional.of(new String(answer.body(), StandardCharsets.UTF_8));
        case 404 -> Optional.of("");
        default -> Optional.empty();
      };
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /// Once replicas are equal and nobody writes.
  synchronized void check() {
    for (int i = 0; i < NAMES; i++) {
      String name = "r" + i;
      Optional<String> last = read(name);
      if (last.isEmpty()) {
        findings.add("UNREADABLE", "register " + name);
        continue;
      }
      Set<String> chain = new HashSet<>();
      for (String at = last.get(); !at.isEmpty(); at = before.getOrDefault(at, "")) {
        if (!chain.add(at)) {
          findings.add("EXCLUSION", name + " goes round at " + at);
          break;
        }
      }
      for (String content : done) {
        if (content.startsWith(name + "-") && !chain.contains(content)) {
          findings.add("EXCLUSION", content + " succeeded, and is not what led to " + last.get());
        }
      }
      for (String content : refused) {
        if (chain.contains(content)) {
          findings.add("EXCLUSION", content + " was refused, and led to " + last.get());
        }
      }
    }
  }

  private static String path(String name) {
    return "/" + BUCKET + "/" + name;
  }
}
