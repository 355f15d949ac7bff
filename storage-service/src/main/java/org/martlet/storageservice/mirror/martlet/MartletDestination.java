package org.martlet.storageservice.mirror.martlet;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Destination;
import org.martlet.storageservice.mirror.LocalVersions;
import org.martlet.storageservice.mirror.Peer;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.Surplus;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import tools.jackson.core.JacksonException;

/// Sends to a bucket in another Martlet, or in the source's own account.
///
/// @param local this cluster
public record MartletDestination(Receiver local, Peer.Directory peers) implements Destination {
  private static final int MAX_TEXT = 400;
  private static final int AT_ONCE = 16;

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
  public void hold(
      Caller caller, ObjectPath bucket, Mirror mirror, Timestamp since, Optional<Upstream> upstream)
      throws SourceFault, InterruptedException {
    tell(caller, bucket, mirror, new Message.Hold(since, upstream));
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
    Sighting here = sighting(caller, subject);
    return new Delivery(here, new ReferentCheck(this, caller, subject).channel(here)).send(subject);
  }

  @Override
  public Compared compare(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    try {
      return inquiry(caller, subject).compare(subject);
    } catch (KeyFailure key) {
      if (key.reason() != KeyFailure.Reason.LOST) {
        throw key;
      }
      return new Compared(Compared.Kind.DIFFERENT, String.valueOf(key.text()));
    }
  }

  @Override
  public Surplus surplus(Caller caller, ObjectPath bucket, Mirror mirror, String after)
      throws SourceFault, InterruptedException {
    List<String> place = Splitter.on(' ').limit(2).splitToList(after.isEmpty() ? "0 " : after);
    Receipt page;
    try {
      page =
          channel(caller, bucket, mirror)
              .ask(new Message.Versions(place.getLast(), Timestamp.parse(place.getFirst())));
    } catch (SourceFault fault) {
      // The destination refuses the key, or has no such bucket.
      if (fault.kind() == SourceFault.Kind.UNAVAILABLE) {
        throw fault;
      }
      return Surplus.unasked(String.valueOf(fault.getMessage()));
    }
    if (page.kind() != Receipt.Kind.SAME) {
      return Surplus.unasked(page.text());
    }
    if (page.listed().stream().anyMatch(row -> !Admission.isName(row.name()))) {
      throw Delivery.nonsense();
    }
    return new Surplus(
        FewAtOnce.found(
            page.listed().stream().filter(row -> mirror.concerns(row.name())).toList(),
            AT_ONCE,
            row -> surplus(caller, bucket, mirror, row)),
        page.listed().reversed().stream()
            .findFirst()
            .map(last -> last.version().moment() + " " + last.name()));
  }

  private Optional<Surplus.Found> surplus(
      Caller caller, ObjectPath bucket, Mirror mirror, Receipt.Listed row)
      throws InterruptedException {
    var path = new ObjectPath(bucket.account(), bucket.container(), row.name());
    var subject = new Subject(mirror, path, Optional.empty(), false);
    String id = row.version().foreignId();
    String clock = new VersionId(row.version().moment()).toString();
    try {
      return Optional.of(inquiry(caller, subject).listed(subject, row.version()))
          .filter(found -> found.kind() != Compared.Kind.EQUAL)
          .map(found -> new Surplus.Found(row.name(), id.isEmpty() ? clock : id, found));
    } catch (Failure failure) {
      return Optional.of(Surplus.Found.unreadable(row.name(), clock));
    }
  }

  private Inquiry inquiry(Caller caller, Subject subject) throws InterruptedException {
    Sighting here = sighting(caller, subject);
    return new Inquiry(here, new ReferentCheck(this, caller, subject).channel(here));
  }

  Sighting sighting(Caller caller, Subject subject) throws InterruptedException {
    ReplicaStore store = local.store();
    return Sighting.of(
        new LocalVersions(store.layers().foreign(), store.containers(), caller, subject.path()),
        new ClusterPast(store, caller, subject.path()),
        store.containers().info(subject.path()),
        store.clock());
  }

  Channel channel(Caller caller, Subject subject) {
    return channel(caller, subject.bucket(), subject.mirror());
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
                .replaceFrom(Ascii.truncate(receipt.text(), MAX_TEXT, "..."), ' '),
            receipt.shown(),
            receipt.listed());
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
