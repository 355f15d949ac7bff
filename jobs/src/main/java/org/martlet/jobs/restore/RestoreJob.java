package org.martlet.jobs.restore;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.jobs.StoredJob;
import org.martlet.storageservice.container.ContainerInfo;

/// The last restores of a bucket, as they are stored. Only the last one can have work left.
///
/// @param life see `ContainerInfo.life`
/// @param objectsPerSecond 0 for any number
/// @param restores oldest first; never empty
record RestoreJob(
    String account,
    String bucket,
    Timestamp life,
    String worker,
    long beat,
    long objectsPerSecond,
    List<Restore> restores)
    implements StoredJob {

  static final int MAX_RESTORES = 20;

  ObjectPath path() {
    return ObjectPath.container(account, bucket);
  }

  Restore last() {
    return restores.getLast();
  }

  Optional<Restore> find(int number) {
    return restores.stream().filter(one -> one.number() == number).findFirst();
  }

  /// False if its bucket was deleted, even if there is another one of that name.
  boolean isOf(ContainerInfo info) {
    return info.exists() && !info.life().isAfter(life);
  }

  @Override
  public boolean isRunning() {
    return !last().hasEnded() && last().state() != Restore.State.PAUSED;
  }

  RestoreJob heldBy(String other) {
    return new RestoreJob(account, bucket, life, other, beat + 1, objectsPerSecond, restores);
  }

  RestoreJob limitedTo(long rate) {
    return new RestoreJob(account, bucket, life, worker, beat, rate, restores);
  }

  RestoreJob withLast(UnaryOperator<Restore> change) {
    List<Restore> all = new ArrayList<>(restores);
    all.add(change.apply(all.removeLast()));
    return new RestoreJob(account, bucket, life, worker, beat + 1, objectsPerSecond, all);
  }
}
