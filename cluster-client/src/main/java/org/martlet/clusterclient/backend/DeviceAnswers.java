package org.martlet.clusterclient.backend;

import com.google.common.base.Ascii;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.common.protocol.Standing;
import org.martlet.common.runtime.Failures;

/// Remembers what devices answer, so that the log can explain a request that fails.
///
/// A [Trail] has the calls with one transaction id. Lookups that requests share, such as those of
/// settings and keys, do not have that id. So the last trouble of each device is kept, too.
///
/// - Bounds: [#MAX_CALLS] for each trail. Beyond [#MAX_KEPT] trails or devices, it forgets all.
/// - Threads: any; nothing here waits.
public final class DeviceAnswers {
  static final int MAX_CALLS = 32;
  private static final int MAX_OTHERS = 8;
  private static final int MAX_KEPT = 100_000;
  private static final int MAX_WORDS = 200;

  private final LongSupplier nanos;
  private final Map<String, Trail> trails = new ConcurrentHashMap<>();
  private final Map<String, Trouble> troubles = new ConcurrentHashMap<>();

  private record Trouble(String device, String words, long at) {}

  public DeviceAnswers(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /// Keeps the calls with this id until the trail is closed.
  public Trail follow(String transactionId) {
    Trail trail = new Trail(transactionId);
    keep(trails, transactionId, trail);
    return trail;
  }

  void sent(BackendNode node, Request request, CompletableFuture<Response> response) {
    Trail trail = trails.get(request.headers().getOr(BackendHeaders.TRANSACTION, ""));
    if (trail != null) {
      Call call = new Call(node, request.method(), response, "");
      trail.add(call);
      Listening.to(response, call::ended);
    }
  }

  /// Notes a failure that the head of no response shows.
  void failed(String transactionId, BackendNode node, String step, String why) {
    Trail trail = trails.get(transactionId);
    if (trail != null) {
      trail.add(new Call(node, step, null, cut(why)));
    } else {
      troubled(node, why);
    }
  }

  void troubled(BackendNode node, Response response) {
    troubled(node, response.status() + remarks(response));
  }

  void troubled(BackendNode node, String why) {
    String device = node.key();
    keep(troubles, device, new Trouble(device, cut(why), nanos.getAsLong()));
  }

  private static <T> void keep(Map<String, T> all, String key, T value) {
    if (all.size() >= MAX_KEPT) {
      all.clear();
    }
    all.put(key, value);
  }

  private static String remarks(Response response) {
    String standing =
        switch (Standing.of(response.headers())) {
          case VOTER -> "";
          case FILLING -> ", has no vote";
          case NEWCOMER -> ", is a new primary";
          case LEFT -> ", is no primary any more";
        };
    String reason =
        ProtocolGeneration.mismatch(response.status(), response.headers())
            .orElse(response.headers().get(BackendHeaders.REASON));
    return reason == null ? standing : " (" + cut(reason) + ")" + standing;
  }

  private static String cut(String words) {
    return Ascii.truncate(words, MAX_WORDS, "...");
  }

  /// It lets go of its response, which may hold a body. A plain success makes no text.
  private final class Call {
    private final BackendNode node;
    private final String step;
    private final long began = nanos.getAsLong();
    private @Nullable CompletableFuture<Response> awaited;
    private int status;
    private String remarks;

    Call(
        BackendNode node,
        String step,
        @Nullable CompletableFuture<Response> awaited,
        String remarks) {
      this.node = node;
      this.step = step;
      this.awaited = awaited;
      this.remarks = remarks;
    }

    synchronized void ended(@Nullable Response response, @Nullable Throwable problem) {
      awaited = null;
      if (response != null) {
        status = response.status();
        remarks = remarks(response);
      } else if (problem != null) {
        remarks =
            BackendClient.wasAborted(problem)
                ? silence()
                : cut(Failures.reason(Failures.cause(problem)));
      }
    }

    synchronized String outcome() {
      if (awaited != null && awaited.isDone()) {
        // The listener that has failed the request may have run before ours.
        Listening.to(awaited, this::ended);
      }
      if (awaited != null) {
        return silence();
      }
      return status == 0 ? remarks : status + remarks;
    }

    private String silence() {
      return "no answer after " + TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - began) + " ms";
    }
  }

  /// The latest calls of one request.
  public final class Trail implements AutoCloseable {
    private final String transactionId;
    private final long began = nanos.getAsLong();
    private final Deque<Call> calls = new ArrayDeque<>(4);

    private Trail(String transactionId) {
      this.transactionId = transactionId;
    }

    private synchronized void add(Call call) {
      if (calls.size() == MAX_CALLS) {
        calls.removeFirst();
      }
      calls.addLast(call);
    }

    private synchronized List<Call> latestFirst() {
      return List.copyOf(calls.reversed());
    }

    /// The answers, and then other troubles since the request began. The latest come first, so a
    /// line that is cut keeps those of the step that has failed.
    public String inWords() {
      Set<String> own = new LinkedHashSet<>();
      Set<String> told = new HashSet<>();
      for (Call call : latestFirst()) {
        String outcome = call.outcome();
        own.add(
            call.node.key()
                + (call.node.handoff() ? " (handoff) " : " ")
                + call.step
                + ": "
                + outcome);
        told.add(call.node.key() + ": " + outcome);
      }
      String others =
          troubles.values().stream()
              .filter(trouble -> trouble.at - began >= 0)
              .sorted(Comparator.comparingLong(trouble -> began - trouble.at))
              .map(trouble -> trouble.device + ": " + trouble.words)
              .filter(words -> !told.contains(words))
              .limit(MAX_OTHERS)
              .collect(Collectors.joining("; "));
      return "devices: "
          + (own.isEmpty() ? "none" : String.join("; ", own))
          + (others.isEmpty() ? "" : " | meanwhile: " + others);
    }

    @Override
    public void close() {
      trails.remove(transactionId, this);
    }
  }
}
