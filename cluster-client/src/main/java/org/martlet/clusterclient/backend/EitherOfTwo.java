package org.martlet.clusterclient.backend;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.protocol.Standing;

/// Reads a name that has two replicas while one of them is away.
///
/// Under `strong`, every acknowledged write is on both, so one that votes shows nothing older. It
/// may show a write that has failed and is lost later, which is why clients' reads cannot use this.
///
/// - Source: `docs/adr/0042-leftovers-of-failed-writes.md`.
/// - Threads: any; blocks until both devices have responded or failed.
public record EitherOfTwo(BackendClient client) {

  /// @param request a read in a `strong` policy
  /// @return empty if the name has not just two primaries, none of them votes, or they differ
  public Optional<BackendAnswer> read(Placement placement, BackendRequest request)
      throws InterruptedException {
    if (placement.replicas() != 2 || !placement.previous().isEmpty()) {
      return Optional.empty();
    }
    List<CompletableFuture<Optional<BackendAnswer>>> calls =
        placement.members().stream().map(node -> ask(node, request)).toList();
    List<BackendAnswer> answers = new ArrayList<>();
    Optional<BackendAnswer> used = Optional.empty();
    try {
      for (CompletableFuture<Optional<BackendAnswer>> call : calls) {
        call.get().ifPresent(answers::add);
      }
      used =
          answers.stream()
              .filter(one -> Standing.of(one.headers()) == Standing.VOTER)
              .filter(one -> answers.stream().allMatch(other -> state(other).isSame(state(one))))
              .findFirst();
      return used;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a request ends without an exception", e);
    } finally {
      Optional<BackendAnswer> kept = used;
      for (CompletableFuture<Optional<BackendAnswer>> call : calls) {
        Listening.to(
            call,
            (answer, problem) -> {
              if (answer != null && !answer.equals(kept)) {
                answer.ifPresent(BackendAnswer::discard);
              }
            });
      }
    }
  }

  private CompletableFuture<Optional<BackendAnswer>> ask(BackendNode node, BackendRequest request) {
    return client
        .send(node, 0, request)
        .response()
        .thenApply(response -> answer(node, response))
        .exceptionally(problem -> Optional.empty());
  }

  private static Optional<BackendAnswer> answer(BackendNode node, Response response) {
    BackendAnswer answer =
        new BackendAnswer(
            response.status(), response.headers(), response.body(), Optional.of(node));
    if ((answer.isSuccess() || answer.status() == 404) && !state(answer).isMalformed()) {
      return Optional.of(answer);
    }
    answer.discard();
    return Optional.empty();
  }

  private static ShownState state(BackendAnswer answer) {
    return ShownState.of(answer.status(), answer.headers());
  }
}
