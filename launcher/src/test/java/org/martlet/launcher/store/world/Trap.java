package org.martlet.launcher.store.world;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.Request;
import org.martlet.common.protocol.BackendHeaders;

/// Catches the requests of one piece of work, from its nth on.
public final class Trap {
  public enum Kind {
    /// Requests arrive, and their answers wait: the sender stands still.
    STALL,
    /// Requests wait on their way.
    DELAY,
    /// Requests do not arrive, as if their sender had died.
    FAIL,
    /// Requests arrive, and their answers do not.
    LOSE
  }

  /// Whose requests it catches.
  public enum Sender {
    CLIENT,
    SERVICE,
    REPAIR,
    JOB,
    COMMAND
  }

  /// The request from which it counts. Earlier ones pass.
  public enum Start {
    FIRST,
    /// The first about a client's object.
    OBJECT,
    /// The first that is no GET or HEAD.
    WRITE,
    /// The first that is both.
    CHANGE,
    /// The first DELETE.
    DELETE
  }

  private static final Pattern OBJECT = Pattern.compile("/AUTH_main/(\\w+/\\w+)");
  private static final Pattern LISTING = Pattern.compile("/AUTH_main/(\\w+)\\?");
  static final Pattern OF_CLIENT = Pattern.compile("tx\\p{XDigit}{8}[^,]*");

  public final Kind kind;
  public final Sender sender;
  private final Start start;
  private List<String> hosts;
  private Optional<String> subject = Optional.empty();
  private final Deque<Runnable> held = new ArrayDeque<>();
  private long free;
  private boolean counts;
  private Optional<String> listed = Optional.empty();
  private long lastActive;
  private String transaction;

  /// @param hosts it catches the one whose request it counts first
  /// @param free how many requests pass
  public Trap(Kind kind, Sender sender, List<String> hosts, Start start, int free) {
    this.kind = kind;
    this.sender = sender;
    this.hosts = hosts;
    this.start = start;
    this.free = free;
  }

  synchronized boolean catches(String from, Request request) {
    if (!hosts.contains(from) || !isOfSender(request)) {
      return false;
    }
    lastActive = System.nanoTime();
    Optional<String> object = find(OBJECT, request);
    listed = find(LISTING, request).or(() -> listed);
    subject = object.or(() -> subject);
    counts |=
        switch (start) {
          case FIRST -> true;
          case OBJECT -> object.isPresent();
          case CHANGE -> object.isPresent() && !Network.isRead(request);
          case DELETE -> request.method().equals("DELETE");
          case WRITE -> !Network.isRead(request);
        };
    hosts = counts ? List.of(from) : hosts;
    return counts && free-- <= 0;
  }

  private static Optional<String> find(Pattern pattern, Request request) {
    return pattern.matcher(request.target()).results().map(found -> found.group(1)).findFirst();
  }

  /// The bucket that the work has last listed.
  public synchronized Optional<String> listed() {
    return listed;
  }

  /// The object about which the work has last asked, as `bucket/key`.
  public synchronized Optional<String> subject() {
    return subject;
  }

  private boolean isOfSender(Request request) {
    String id = request.headers().getOr(BackendHeaders.TRANSACTION, "");
    Priority priority = Priority.of(request);
    boolean isOfClient = OF_CLIENT.matcher(id).matches();
    // An object server sends rows for many, and none while one batch is under way.
    if (request.method().equals("UPDATE") && holds()) {
      return false;
    }
    return switch (sender) {
      case CLIENT -> {
        transaction = transaction == null && isOfClient ? id : transaction;
        yield id.equals(transaction);
      }
      case SERVICE -> priority == Priority.SERVICE || id.startsWith("txmirror-");
      case REPAIR -> priority == Priority.REPAIR;
      case JOB -> priority == Priority.CLIENT && !isOfClient && id.length() > 1;
      case COMMAND -> true;
    };
  }

  public boolean holds() {
    return kind == Kind.STALL || kind == Kind.DELAY;
  }

  void hold(Runnable rest) {
    synchronized (this) {
      if (free <= 0) {
        held.add(rest);
        return;
      }
    }
    rest.run();
  }

  public synchronized boolean isHolding() {
    return !held.isEmpty();
  }

  /// Whether it holds something, and the work has sent nothing for a while.
  synchronized boolean isStuckFor(Duration time) {
    return isHolding() && System.nanoTime() - lastActive > time.toNanos();
  }

  /// Lets go of what it holds, and lets some more requests pass.
  public void release(int more) {
    List<Runnable> all;
    synchronized (this) {
      free = more;
      all = List.copyOf(held);
      held.clear();
    }
    all.forEach(Runnable::run);
  }
}
