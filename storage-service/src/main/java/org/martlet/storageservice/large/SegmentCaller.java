package org.martlet.storageservice.large;

import java.time.Instant;
import java.util.concurrent.locks.ReentrantLock;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ObjectVisibility;
import org.martlet.storageservice.container.Origin;

/// A caller that reads the segments of a large object. A missing right becomes a [Failure] like all
/// others, since it concerns a segment and not the request's own object.
///
/// - Threads: any; the wrapped caller is used by one at a time.
final class SegmentCaller implements Caller {
  private final Caller caller;
  private final ObjectVisibility visibility;
  private final ReentrantLock lock;
  private final boolean isOfStaticObject;

  /// One for whom expired segments are gone, since a new manifest must not name them.
  SegmentCaller(Caller caller) {
    this(caller, ObjectVisibility.CURRENT, new ReentrantLock(), false);
  }

  /// One who opens expired segments if the client may open their expired manifest.
  ///
  /// @param rights the client, or a caller with further rights
  static SegmentCaller reading(Caller client, Caller rights) {
    return new SegmentCaller(rights, client.visibility(), new ReentrantLock(), false);
  }

  /// One who reads the segments that a static manifest names: see [Effect#onSegment].
  static SegmentCaller readingStatic(Caller client, Caller rights) {
    return new SegmentCaller(rights, client.visibility(), new ReentrantLock(), true);
  }

  private SegmentCaller(
      Caller caller, ObjectVisibility visibility, ReentrantLock lock, boolean isOfStaticObject) {
    this.isOfStaticObject = isOfStaticObject;
    this.visibility = visibility;
    this.caller = caller;
    this.lock = lock;
  }

  @Override
  public String transactionId() {
    return caller.transactionId();
  }

  @Override
  public Instant at() {
    return caller.at();
  }

  @Override
  public Origin origin() {
    return caller.origin();
  }

  @Override
  public void must(Effect effect, ContainerInfo container) {
    ask(() -> caller.must(isOfStaticObject ? effect.onSegment() : effect, container));
  }

  /// Every exception of the wrapped caller is a denial, except a [Failure], which means that the
  /// rights are unknown.
  private void ask(Runnable question) {
    lock.lock();
    try {
      question.run();
    } catch (Failure unknown) {
      throw unknown;
    } catch (RuntimeException denial) {
      throw new Failure(Failure.Plain.DENIED);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Caller sentTo(ObjectPath target) {
    return new SegmentCaller(caller.sentTo(target), visibility, lock, isOfStaticObject);
  }

  @Override
  public ObjectVisibility visibility() {
    return visibility;
  }

  /// Does nothing: the log names the policy of the large object, not those of its segments.
  @Override
  public void concerns(int policyIndex) {}

  @Override
  public boolean needsTags(ContainerInfo container) {
    return caller.needsTags(container);
  }
}
