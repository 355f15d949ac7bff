package org.martlet.objectserver.server.object;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.protocol.Standing;
import org.martlet.common.runtime.DirectMemory;
import org.martlet.common.runtime.Failures;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.StoreFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers for several verbs.
public final class Answers {
  private static final Logger LOG = LoggerFactory.getLogger(Answers.class);

  private Answers() {}

  static Headers stored(Timestamp newest) {
    return Headers.of(BackendHeaders.STORED_TIMESTAMP, newest.internal());
  }

  /// 404, with the clocks of the tombstone or the expired object, if there is one.
  public static Refused notFound(Optional<ObjectClocks> current) {
    return notFound(current.map(Answers::clocks).orElseGet(Headers::new));
  }

  static Refused notFound(Headers headers) {
    return new Refused(404, "The resource could not be found.", headers);
  }

  private static Headers clocks(ObjectClocks clocks) {
    return stored(clocks.newest()).set(BackendHeaders.DATA_TIMESTAMP, clocks.data().internal());
  }

  /// The clocks of a record, and which version it is.
  static Headers clocks(ObjectKey key, ObjectClocks clocks) {
    Headers headers = clocks(clocks);
    if (!key.isOwn() || clocks.isMarker()) {
      headers.set(BackendHeaders.OBJECT_VERSION, VersionKeys.version(key).toString());
    }
    if (clocks.isMarker()) {
      headers.set(BackendHeaders.DELETE_MARKER, "true");
    }
    return headers;
  }

  /// 503 for a loss record. The device is sound, but has no vote on this record.
  static Refused lost(ObjectState state, Headers headers) {
    headers.set(
        BackendHeaders.LOST, String.valueOf(state.data().headers().get(BackendHeaders.LOST)));
    Standing.FILLING.write(headers);
    return new Refused(503, "The drive has lost its replica to damage", headers);
  }

  public static Refused conflict(Timestamp stored) {
    return conflict(stored(stored));
  }

  static Refused conflict(Headers clocks) {
    return new Refused(409, "Something newer is stored", clocks);
  }

  /// 412; 409 for an exclusive write whose promise no longer holds.
  static Refused preconditionFailed(ChangeCall call) {
    return call.change().isClaimed()
        ? new Refused(409, "Somebody else has claimed or changed the object")
        : preconditionFailed();
  }

  static Refused preconditionFailed() {
    return new Refused(412, "A precondition for this request was not met.");
  }

  public static Refused of(MutationOutcome.Refusal refusal) {
    return switch (refusal) {
      case MutationOutcome.InsufficientStorage full -> Reserves.full("The drive is full");
      case MutationOutcome.Busy busy -> new Refused(503, "The drive is busy");
      case MutationOutcome.Unavailable unavailable ->
          new Refused(507, "The drive cannot be used: " + unavailable.status());
    };
  }

  /// The answer to a failure that the protocol has a status for. Throws any other failure again,
  /// and the transport logs it and answers with 500. A broken invariant stops the process.
  public static Response of(Throwable failure) {
    FatalErrors.passOn(failure);
    if (DirectMemory.isUsedUp(failure)) {
      LOG.warn("refused a request", failure);
      return new Refused(503, "There is too little memory for the request now").response();
    }
    return switch (Failures.cause(failure)) {
      case Refused refused -> refused.response();
      case StoreFault.Damaged damaged -> notFound(Optional.empty()).response();
      case StoreFault fault -> of(fault).response();
      case HttpFault fault -> Refused.of(fault).response();
      case Throwable other -> throw new CompletionException(other);
    };
  }

  private static Refused of(StoreFault fault) {
    if (fault.refusal().isPresent()) {
      return of(fault.refusal().get());
    }
    LOG.error("a device could not answer", fault);
    return new Refused(507, "The drive cannot answer");
  }
}
