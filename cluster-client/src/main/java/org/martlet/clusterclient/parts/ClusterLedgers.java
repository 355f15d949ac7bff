package org.martlet.clusterclient.parts;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ExclusiveWrites.Claim;
import org.martlet.clusterclient.backend.ExclusiveWrites.Outcome;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.Claimant;
import org.martlet.clusterclient.object.Pause;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.Target;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackgroundIds;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;

/// Keeps each ledger in an attribute of an empty object, and changes it by exclusive writes. A
/// closed ledger is a tombstone. Neither has a body, so devices that are short of space take them.
///
/// A change always writes, also what it has found: only that makes a state final (ADR 12).
public final class ClusterLedgers implements Ledgers {
  private static final String STATE = Attributes.UPLOAD + "Holders";
  private static final int ATTEMPTS = 16;

  /// An upload does not wait long for a ledger: it works without one.
  private static final int ATTEMPTS_TO_CREATE = 2;

  private static final Transfer EMPTY =
      Transfer.known(new Transfer.Checksums(Md5.hex(new byte[0]), 0));

  private final StorageCluster cluster;
  private final AgreedHeads heads;
  private final TimestampSource timestamps;
  private final RandomGenerator random;
  private final Pause pause;
  private final BackgroundIds ids;

  /// @param random keeps the clocks of rivals apart; used by any thread
  public ClusterLedgers(
      StorageCluster cluster, TimestampSource timestamps, RandomGenerator random, Pause pause) {
    this.cluster = cluster;
    this.heads = new AgreedHeads(cluster);
    this.timestamps = timestamps;
    this.random = random;
    this.pause = pause;
    this.ids = new BackgroundIds("ledger", random.nextLong());
  }

  @Override
  public boolean isAvailable(LedgerMark mark) throws InterruptedException {
    try {
      return look(mark) != Ledger.Final.CLOSED;
    } catch (Refusal unavailable) {
      return false;
    }
  }

  @Override
  public boolean create(LedgerMark mark, Ledger.Name upload) throws InterruptedException {
    LedgerObject ledger = object(mark.upload(), mark.policy());
    try {
      UnaryOperator<Ledger> creation = old -> old == Ledger.Final.UNKNOWN ? Ledger.of(upload) : old;
      return change(ledger, creation, ATTEMPTS_TO_CREATE) instanceof Ledger.Open;
    } catch (Refusal unavailable) {
      return false;
    }
  }

  @Override
  public Ledger look(LedgerMark mark) throws InterruptedException, Refusal {
    return look(new Ledger.Name(LedgerMark.ledgerOf(mark.upload()), mark.policy()));
  }

  private Ledger look(Ledger.Name name) throws InterruptedException, Refusal {
    ObjectHead head = heads.read(name, VersionId.NULL, timestamps.next());
    return ledger(head.isLive(), head.data(), head.attributes());
  }

  private static Ledger ledger(boolean isLive, Timestamp written, Headers attributes) {
    if (isLive) {
      return LedgerText.read(attributes.getOr(STATE, ""));
    }
    return written.equals(Timestamp.ZERO) ? Ledger.Final.UNKNOWN : Ledger.Final.CLOSED;
  }

  @Override
  public Ledger change(LedgerMark mark, UnaryOperator<Ledger> change)
      throws InterruptedException, Refusal {
    if (!cluster.policies().contains(mark.policy())) {
      throw Refusal.unavailable("the ledger's storage policy is unknown");
    }
    return change(object(mark.upload(), mark.policy()), change, ATTEMPTS);
  }

  private Ledger change(LedgerObject ledger, UnaryOperator<Ledger> change, int attempts)
      throws InterruptedException, Refusal {
    Claimant claimant = new Claimant(cluster.exclusiveWrites(), timestamps, ledger);
    for (int attempt = 1; attempt <= attempts; attempt++) {
      Optional<Claim> promised = claimant.claim(place(ledger));
      if (promised.isPresent()) {
        Claim claim = promised.get();
        Headers current = claim.current();
        Ledger next = fitted(change.apply(ledger(current.contains("ETag"), claim.seen(), current)));
        if (next == Ledger.Final.UNKNOWN || isTaken(ledger, claim, next)) {
          return next;
        }
      }
      pause.after(attempt);
    }
    throw Refusal.unavailable("no attempt to change the ledger got a majority");
  }

  @Override
  public void overrule(String upload) throws InterruptedException, Refusal {
    for (int policy : cluster.policies()) {
      LedgerObject ledger = object(upload, policy);
      if (look(new Ledger.Name(ledger.path, policy)) != Ledger.Final.UNKNOWN) {
        change(ledger, Ledger::overruled, ATTEMPTS);
        return;
      }
    }
  }

  private static Ledger fitted(Ledger ledger) {
    return LedgerText.write(ledger).length() > LedgerText.MAX_LENGTH ? ledger.abandoning() : ledger;
  }

  private boolean isTaken(LedgerObject ledger, Claim claim, Ledger next)
      throws InterruptedException {
    Headers attributes =
        Headers.of("Content-Type", "application/octet-stream").set(STATE, LedgerText.write(next));
    DeviceCommand command =
        next == Ledger.Final.CLOSED
            ? new DeviceCommand.Delete(Versioning.NEVER)
            : new DeviceCommand.Put(
                Versioning.NEVER, Optional.empty(), attributes, Map.of(), EMPTY);
    Outcome outcome =
        cluster.exclusiveWrites().change(claim, ledger.request(claim.change(command)));
    return outcome == Outcome.TAKEN;
  }

  private Placement place(LedgerObject ledger) {
    return cluster.place(ledger.path, ledger.policy);
  }

  private LedgerObject object(String upload, int policy) {
    long offset = LockableVersion.offset(random.nextInt(), false);
    return new LedgerObject(LedgerMark.ledgerOf(upload), policy, offset, ids.next());
  }

  /// The object of a ledger, for one change.
  private record LedgerObject(ObjectPath path, int policy, long offset, String transactionId)
      implements Target {
    @Override
    public Timestamp unique(Timestamp at) {
      return new Timestamp(at.ticks(), offset);
    }

    @Override
    public BackendRequest request(DeviceChange change) {
      return BackendRequest.of(change.withoutListingUpdate(), path, policy, transactionId);
    }
  }
}
