package org.martlet.clusterclient.listing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.Members;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.exchange.RowsProof;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Standing;

/// Asks the primaries of a listing: one for the page, and as few others as make a majority for
/// their digests.
///
/// A device is late once another one has answered in a fraction of its time, and then one more is
/// asked. A page may rightly take long, so its device first gets a HEAD, which must be late, too.
///
/// - Threads: one, which is blocked. Closing discards all pages but the one that was taken.
final class Poll implements AutoCloseable {
  /// A device is late after twice the time of the fastest one, plus this.
  private static final long SLACK_NANOS = Duration.ofMillis(10).toNanos();

  private static final long SUBSTITUTE_NANOS = Duration.ofSeconds(1).toNanos();

  private final Members members;
  private final Electorate electorate;
  private final List<BackendNode> order;
  private final BackendRequest request;
  private final Hedging hedging;
  private final Set<BackendNode> failed;
  private final Semaphore arrived = new Semaphore(0);
  private final long began;

  private final List<Call> pending = new ArrayList<>();
  private final Set<BackendNode> asked = new HashSet<>();
  private final Set<BackendNode> askedForPage = new HashSet<>();
  private final Set<BackendNode> late = new HashSet<>();
  private final List<Reply> replies = new ArrayList<>();
  private final List<Reply> pages = new ArrayList<>();

  /// How long the first answer took, or zero if that was a page; negative until there is one.
  private long fastest = -1;

  private boolean hasHedged;

  private record Call(BackendNode node, boolean isPage, CompletableFuture<BackendAnswer> answer) {}

  /// @param request the client's GET or HEAD
  /// @param hedging when to ask for a page again although its device answers
  /// @param failed the devices that this read could not reconcile; this adds to it
  Poll(Members members, BackendRequest request, Hedging hedging, Set<BackendNode> failed) {
    this.failed = failed;
    this.members = members;
    this.electorate = members.placement().electorate();
    this.order = new ArrayList<>(members.inOrder());
    order.sort(Comparator.comparing(failed::contains));
    this.request = request;
    this.hedging = hedging;
    this.began = now();
  }

  /// Waits for a page and for a majority, as long as any device may still bring them.
  ///
  /// @return empty if no device has given a page
  Optional<Reply> open(Duration patience) throws InterruptedException {
    long since = began;
    long end = began + patience.toNanos();
    while (!isOpen() && end - now() > 0) {
      askEnough();
      if (pending.isEmpty()) {
        break;
      }
      boolean isFirst = fastest < 0;
      long due =
          since + (isFirst ? hedging.delay().toNanos() : Math.max(grace(), (since - began) / 2));
      if (await(due + allowance() - now())) {
        since = isFirst ? now() : since;
      } else {
        noteLate();
        since = now();
      }
    }
    if (!pages.isEmpty() && request.method().equals("GET")) {
      hedging.observe(now() - began);
    }
    return page();
  }

  /// The first page that has arrived.
  Optional<Reply> page() {
    return pages.stream().findFirst();
  }

  private boolean isOpen() {
    return !pages.isEmpty() && (pages.getFirst().isRefusal() || (isHeard() && !awaitsSubstitute()));
  }

  /// Whether the majority needs a device that has failed, while another one may still answer.
  /// That one may hang, so it gets only a part of the time.
  private boolean awaitsSubstitute() {
    return !failed.isEmpty()
        && now() - began < SUBSTITUTE_NANOS
        && !electorate.isHeard(
            Reply.standings(replies.stream().filter(reply -> !hasFailed(reply)).toList()))
        && pending.stream().anyMatch(call -> !failed.contains(call.node));
  }

  private long grace() {
    return fastest + SLACK_NANOS;
  }

  /// A far device is not late for being far.
  private long allowance() {
    return pending.stream()
        .filter(call -> !late.contains(call.node))
        .mapToLong(call -> members.distances().allowance(call.node))
        .max()
        .orElse(0);
  }

  private void askEnough() {
    if (pages.isEmpty()
        && pending.stream().noneMatch(call -> call.isPage && !late.contains(call.node))) {
      Stream.concat(replies.stream().map(Reply::node), order.stream())
          .filter(node -> !askedForPage.contains(node))
          .findFirst()
          .ifPresent(this::askForPage);
    }
    for (BackendNode node : order) {
      if (!asked.contains(node) && !electorate.isHeard(expected())) {
        askForHead(node, new Headers());
      }
    }
  }

  /// The answers so far, and those that should come in time.
  private Map<String, Standing> expected() {
    Map<String, Standing> expected = Reply.standings(replies);
    for (Call call : pending) {
      if (!late.contains(call.node)) {
        expected.putIfAbsent(call.node.key(), Standing.VOTER);
      }
    }
    return expected;
  }

  private void noteLate() {
    for (Call call : List.copyOf(pending)) {
      if (late.contains(call.node)) {
        continue;
      }
      if (!isGet(call)) {
        late.add(call.node);
        members.overdue(call.node, call.answer);
      } else if (replies.stream().anyMatch(reply -> reply.node().equals(call.node))) {
        hedge(call.node);
      } else if (pending.stream()
          .noneMatch(other -> !other.isPage && other.node.equals(call.node))) {
        askForHead(call.node, new Headers());
      }
    }
  }

  /// The device answers, but its page takes longer than most.
  private void hedge(BackendNode node) {
    if (!hasHedged && now() - began > hedging.delay().toNanos()) {
      hasHedged = true;
      if (hedging.takeBudget()) {
        late.add(node);
      }
    }
  }

  /// Whether a majority has the rows of a page, if need be after a second round of questions.
  boolean confirm(Reply first) throws InterruptedException {
    if (isConfirmed(first)) {
      return true;
    }
    if (isHeard()) {
      askAgain(first);
    }
    return isConfirmed(first);
  }

  /// Asks the devices that were not asked yet. If the page has the digest of its span, asks all
  /// that differ for theirs: they may differ only elsewhere.
  private void askAgain(Reply first) throws InterruptedException {
    Headers question = new Headers();
    boolean hasDigest = first.proof().ofSpan().isPresent();
    if (hasDigest) {
      first.proof().span().map(RowsProof::asking).ifPresent(proof -> proof.write(question));
    }
    Set<String> confirming = confirming(first).keySet();
    for (BackendNode node : order) {
      boolean isWorthIt = !late.contains(node) && members.isPunctual(node);
      if (isWorthIt && !confirming.contains(node.key()) && (hasDigest || !asked.contains(node))) {
        askForHead(node, question);
      }
    }
    long due = now() + grace() + (now() - began) + allowance();
    while (!isConfirmed(first) && pending.stream().anyMatch(call -> !late.contains(call.node))) {
      if (!await(due - now())) {
        pending.forEach(call -> members.overdue(call.node, call.answer));
        return;
      }
    }
  }

  /// Takes the page once more, from a certain device; empty if it fails or takes too long.
  Optional<Reply> pageFrom(BackendNode node, Duration patience) throws InterruptedException {
    discard();
    askForPage(node);
    long end = now() + patience.toNanos();
    boolean isInTime = true;
    while (isInTime && !pending.isEmpty()) {
      isInTime = await(end - now());
    }
    return page();
  }

  /// Notes that a device has answered, but could not be reconciled.
  void failed(BackendNode node, String why) {
    failed.add(node);
    members.notReconciled(node, request, why);
  }

  boolean hasFailed(Reply reply) {
    return failed.contains(reply.node());
  }

  boolean isHeard() {
    return electorate.isHeard(Reply.standings(replies));
  }

  /// The devices that have handed the listing over.
  List<BackendNode> left() {
    return replies.stream().filter(Reply::hasLeft).map(Reply::node).toList();
  }

  private boolean isConfirmed(Reply first) {
    return electorate.isHeard(confirming(first));
  }

  private Map<String, Standing> confirming(Reply first) {
    return Reply.standings(replies.stream().filter(reply -> reply.confirms(first)).toList());
  }

  /// The last answer of each device.
  Collection<Reply> replies() {
    Map<BackendNode, Reply> last = new LinkedHashMap<>();
    replies.forEach(reply -> last.put(reply.node(), reply));
    return last.values();
  }

  /// Leaves the body of a page to the caller.
  BackendAnswer take(Reply chosen) {
    pages.remove(chosen);
    return chosen.answer();
  }

  private void askForPage(BackendNode node) {
    askedForPage.add(node);
    send(node, true, request);
  }

  private void askForHead(BackendNode node, Headers headers) {
    if (request.headers().contains(BackendHeaders.SHOW_DELETED)) {
      headers.set(BackendHeaders.SHOW_DELETED, "true");
    }
    send(node, false, BackendRequest.of("HEAD", request.path(), headers, request.transactionId()));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the answer itself is looked at
  private void send(BackendNode node, boolean isPage, BackendRequest question) {
    CompletableFuture<BackendAnswer> answer = members.send(node, question);
    asked.add(node);
    pending.add(new Call(node, isPage, answer));
    answer.thenRun(arrived::release);
  }

  /// @return whether a request has ended in this time
  private boolean await(long nanos) throws InterruptedException {
    long end = now() + nanos;
    while (!collect()) {
      if (end - now() <= 0) {
        return false;
      }
      members.clock().sleep(arrived, end - now());
    }
    return true;
  }

  private boolean collect() {
    arrived.drainPermits();
    List<Call> ended = pending.stream().filter(call -> call.answer.isDone()).toList();
    pending.removeAll(ended);
    ended.forEach(this::note);
    return !ended.isEmpty();
  }

  private void note(Call call) {
    BackendAnswer answer = call.answer.join();
    Optional<Reply> reply = Reply.of(call.node, answer);
    if (reply.isPresent() && call.isPage) {
      pages.add(reply.get());
    } else {
      answer.discard();
    }
    reply.filter(one -> !one.isRefusal()).ifPresent(replies::add);
    if (reply.isPresent()) {
      late.remove(call.node);
    }
    if (reply.isPresent() && fastest < 0) {
      fastest = isGet(call) ? 0 : now() - began;
    }
  }

  private boolean isGet(Call call) {
    return call.isPage && request.method().equals("GET");
  }

  private long now() {
    return members.clock().nanos();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // discarding cannot fail
  private void discard() {
    pages.forEach(reply -> reply.answer().discard());
    pages.clear();
    pending.forEach(call -> call.answer.thenAccept(BackendAnswer::discard));
    pending.clear();
  }

  @Override
  public void close() {
    discard();
  }
}
