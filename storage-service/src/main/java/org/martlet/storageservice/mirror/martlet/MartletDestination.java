package org.martlet.storageservice.mirror.martlet;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Destination;
import org.martlet.storageservice.mirror.LocalVersions;
import org.martlet.storageservice.mirror.Peer;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import tools.jackson.core.JacksonException;

/// Sends to a bucket in another Martlet, or in the source's own account.
///
/// @param local this cluster
public record MartletDestination(Receiver local, Peer.Directory peers) implements Destination {
  private static final int MAX_TEXT = 400;

  @Override
  public String open(Caller caller, ObjectPath bucket, Mirror mirror)
      throws SourceFault, InterruptedException {
    boolean locks = ObjectLockConfiguration.of(local.store().containers().info(bucket)).isPresent();
    Receipt receipt =
        channel(caller, bucket, mirror)
            .ask(
                new Message.Open(
                    local.inflows().idOf(caller, bucket),
                    mirror.begun(),
                    mirror.targetId(),
                    locks));
    if (receipt.kind() == Receipt.Kind.REFUSED) {
      throw new Failure(Failure.Kind.INVALID, receipt.text());
    }
    if (!Inflow.isId(receipt.text())) {
      throw Delivery.nonsense();
    }
    return receipt.text();
  }

  @Override
  public void hold(Caller caller, ObjectPath bucket, Mirror mirror, Timestamp since)
      throws SourceFault, InterruptedException {
    tell(caller, bucket, mirror, new Message.Hold(since));
  }

  @Override
  public void release(Caller caller, ObjectPath bucket, Mirror mirror)
      throws SourceFault, InterruptedException {
    tell(caller, bucket, mirror, new Message.Release());
  }

  private void tell(Caller caller, ObjectPath bucket, Mirror mirror, Message.Ask ask)
      throws SourceFault, InterruptedException {
    Receipt receipt = channel(caller, bucket, mirror).ask(ask);
    if (receipt.kind() == Receipt.Kind.REFUSED) {
      throw new SourceFault(SourceFault.Kind.REFUSED, receipt.text());
    }
  }

  @Override
  public Sent send(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    return delivery(caller, subject).send(subject);
  }

  @Override
  public Compared compare(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    try {
      return delivery(caller, subject).compare(subject);
    } catch (KeyFailure key) {
      if (key.reason() != KeyFailure.Reason.LOST) {
        throw key;
      }
      return new Compared(Compared.Kind.DIFFERENT, String.valueOf(key.text()));
    }
  }

  private Delivery delivery(Caller caller, Subject subject) throws InterruptedException {
    ReplicaStore store = local.store();
    return new Delivery(
        new LocalVersions(store.layers().foreign(), store.containers(), caller, subject.path()),
        channel(caller, subject.bucket(), subject.mirror()),
        store.containers().info(subject.path()),
        store.clock());
  }

  private Channel channel(Caller caller, ObjectPath bucket, Mirror mirror) {
    return (ask, body) -> {
      try (body) {
        Peer peer =
            mirror.target().remote().isEmpty()
                ? within(caller, ObjectPath.container(bucket.account(), mirror.target().bucket()))
                : peers.of(bucket, mirror.target());
        var message =
            new Message(mirror.id(), bucket.account(), String.valueOf(bucket.container()), ask);
        Receipt receipt = Json.read(peer.exchange(Json.bytes(message), body), Receipt.class);
        return new Receipt(
            receipt.kind(),
            CharMatcher.javaIsoControl()
                .replaceFrom(Ascii.truncate(receipt.text(), MAX_TEXT, "..."), ' '));
      } catch (JacksonException e) {
        throw Delivery.nonsense();
      }
    };
  }

  private Peer within(Caller caller, ObjectPath target) {
    return (message, body) -> {
      try {
        return local.receive(
            new ClusterCaller(caller.transactionId(), local.store().clock().instant()),
            target,
            message,
            body);
      } catch (Failure failure) {
        throw switch (failure.kind()) {
          case MISSING ->
              new SourceFault(
                  SourceFault.Kind.NO_SUCH_BUCKET,
                  "There is no bucket " + target.container() + ".");
          case CONFLICT ->
              new SourceFault(SourceFault.Kind.REFUSED, String.valueOf(failure.text()));
          default ->
              new SourceFault(SourceFault.Kind.UNAVAILABLE, String.valueOf(failure.getMessage()));
        };
      }
    };
  }
}
