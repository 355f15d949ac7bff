package org.martlet.storageservice.sync;

import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.SourceFault;
import org.martlet.remote.sync.Realm;
import org.martlet.remote.sync.SyncedContainer;
import org.martlet.remote.wire.Transport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Destination;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.Surplus;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;

/// The mirrors of container sync. As in Swift, the other side need not be ready when one begins.
///
/// @param objects joins the parts of uploads
public record SyncDestination(
    Realms realms,
    Function<RemoteAccess, Transport> transports,
    ObjectAccess access,
    ForeignWrites records,
    Objects objects)
    implements Destination {

  private static final String HAS_VERSIONS = "Container sync sends no versions.";

  @Override
  public Sent send(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    if (!subject.version().orElse(VersionId.NULL).isNull()) {
      return Sent.refused(HAS_VERSIONS);
    }
    Optional<NameSync> name = find(caller, subject);
    try {
      return name.isEmpty() ? Sent.NOTHING : name.get().send();
    } catch (CustomerKeyFailure locked) {
      return Sent.refused("The object has SSE-C, so the cluster cannot read it.");
    } catch (KeyFailure locked) {
      if (locked.kind() == Failure.Kind.UNAVAILABLE) {
        throw locked;
      }
      return Sent.refused("The object's key is lost.");
    }
  }

  @Override
  public Compared compare(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    if (subject.version().isEmpty()) {
      return Compared.EQUAL;
    }
    if (!subject.version().get().isNull()) {
      return new Compared(Compared.Kind.MISSING, HAS_VERSIONS);
    }
    Optional<NameSync> name = find(caller, subject);
    return name.isEmpty() ? Compared.EQUAL : name.get().compare();
  }

  @Override
  public Surplus surplus(Caller caller, ObjectPath bucket, Mirror mirror, String after) {
    return Surplus.unasked(
        "Container sync shows no listing, and no tags, ACL or encryption of a copy.");
  }

  /// Empty if the name has nothing to say: absence deletes nothing, and an expired object's
  /// tombstone is still to come.
  private Optional<NameSync> find(Caller caller, Subject subject)
      throws SourceFault, InterruptedException {
    ContainerInfo container = access.containerOf(subject.path());
    ObjectHead here = records.lookSettled(caller, subject.path(), Optional.of(VersionId.NULL));
    if (!here.isKnown()
        || SyncedWrites.isOfEarlierContainer(here, container)
        || (here.isLive() && here.hasExpired(Timestamp.of(caller.at()), false))) {
      return Optional.empty();
    }
    return Optional.of(
        new NameSync(
            subject,
            new Outgoing(caller, subject.path(), here, records, objects),
            other(subject, container)));
  }

  private SyncedContainer other(Subject subject, ContainerInfo container) throws SourceFault {
    MirrorTarget to = subject.mirror().target();
    Realm realm =
        realms
            .find(to.remote(), subject.path().account())
            .orElseThrow(
                () ->
                    new SourceFault(
                        SourceFault.Kind.REFUSED,
                        "the realm "
                            + to.remote()
                            + " is missing, or not for this account: see 'martlet realm list'"));
    String key = container.header(ListingAttributes.SYNC_KEY);
    if (key == null) {
      throw new SourceFault(SourceFault.Kind.REFUSED, "the container has no X-Container-Sync-Key");
    }
    return new SyncedContainer(to, realm, key, transports);
  }
}
