package org.martlet.objectserver.server.object;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.Refused;
import org.martlet.objectserver.outbox.ListingRows;
import org.martlet.objectserver.state.Forms;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// Replaces the stored form of a version, if the device has exactly the state that the sender has
/// read. So it never adds a record, and overwrites no change that the sender has not seen.
///
/// - Source: `docs/adr/0035-rewrites.md`.
/// - Threads: the device's; blocks.
///
/// @param state the digest of that state
record RewriteRequest(ChangeCall call, String state) {
  /// The state to be rewritten.
  ///
  /// @throws Refused 409 if the device has another one, or none
  @CanIgnoreReturnValue
  ObjectState original() throws StoreFault {
    return call.stored()
        .filter(ObjectState::isShown)
        .filter(
            found ->
                StateDigests.of(call.key(), Optional.of(found.clocks()), List.of()).equals(state))
        .orElseThrow(RewriteRequest::changed);
  }

  /// Commits the new form. It leaves no event, and passes promises and locks.
  ///
  /// @throws Refused 409 if the state has changed, 422 if the form does not fit it
  CompletableFuture<MutationOutcome> submit(ObjectRecord form, NewBody body, DueTargets due)
      throws StoreFault {
    ObjectRecord before = form.withState(original());
    ObjectRecord after =
        form.withState(
            Forms.next(before.state(), form.state())
                .orElseThrow(() -> new Refused(422, "The object cannot be rewritten once more")));
    if (!countsTheSame(before, after)) {
      throw new Refused(422, "A rewrite must keep the expiry, and the size and type in listings");
    }
    Precondition unchanged =
        current -> current.isPresent() && current.get().record().state().equals(before.state());
    return call.device()
        .store()
        .submit(new Mutation.Put(after, body, unchanged, due))
        .thenApply(
            outcome -> {
              if (outcome instanceof MutationOutcome.PreconditionFailed) {
                throw changed();
              }
              return outcome;
            });
  }

  private static boolean countsTheSame(ObjectRecord before, ObjectRecord after) {
    ListingRow old = ListingRows.row(before);
    ListingRow row = ListingRows.row(after);
    return before.state().deleteAt() == after.state().deleteAt()
        && before.state().dueAt() == after.state().dueAt()
        && old.size() == row.size()
        && old.contentType().equals(row.contentType());
  }

  private static Refused changed() {
    return new Refused(409, "The object is not in the state that was to be rewritten");
  }
}
