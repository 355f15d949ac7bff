package org.martlet.storageservice.object;

import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.object.Objects.Deleted;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;

/// How bodies and their attributes are kept on devices. It is below rights, versions, registers and
/// locks, so that nothing goes round it. A store may wrap another one.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public interface BodyStore {
  /// Finds an object. Blocks until its head has arrived.
  ///
  /// @param now decides whether the object has expired
  /// @param admission throws if the reader may not know of the object. It gets the registers before
  ///     anything else is decided, and is also called if there is no object
  Found read(ObjectTarget target, Reading how, Timestamp now, Consumer<Headers> admission)
      throws InterruptedException;

  /// Stores a body.
  Stored put(ObjectTarget target, NewObject object, Content content) throws InterruptedException;

  /// Replaces an object's metadata.
  ///
  /// @param seen the version to change, if the caller has just read it
  /// @return attributes, among them those that belong to the body and stay
  Headers post(ObjectTarget target, Headers metadata, Optional<Found> seen)
      throws InterruptedException;

  /// Deletes the current version.
  Deleted delete(ObjectTarget target, Optional<WriteCondition> condition)
      throws InterruptedException;
}
