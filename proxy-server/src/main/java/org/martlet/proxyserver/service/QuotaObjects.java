package org.martlet.proxyserver.service;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.UploadNames;
import org.martlet.proxyserver.service.container.AccountInfo;
import org.martlet.proxyserver.service.container.Caller;
import org.martlet.proxyserver.service.container.ContainerInfo;
import org.martlet.proxyserver.service.container.Failure;
import org.martlet.proxyserver.service.container.Quotas;
import org.martlet.proxyserver.service.object.ObjectAccess;
import org.martlet.proxyserver.service.object.ObjectLayer;
import org.martlet.proxyserver.service.object.Objects;
import org.martlet.proxyserver.service.usage.OpenParts;
import org.martlet.proxyserver.service.usage.OpenPartsCache;

/// Refuses objects that exceed the quota of their container or account.
///
/// Quotas are compared with cached counts, so writes in quick succession may exceed them a little.
/// A body of unknown length is stopped when it passes the room that was left at its start. The size
/// of a replaced object is not subtracted. A multipart upload and its parts need room in the
/// container of the future object. The parts of open uploads take room from every write but the
/// completion of an upload: that one needs room for its own object.
final class QuotaObjects extends ObjectLayer {
  private final ObjectAccess access;
  private final StoragePolicies policies;
  private final OpenPartsCache open;

  QuotaObjects(Objects below, ObjectAccess access, StoragePolicies policies, OpenPartsCache open) {
    super(below);
    this.access = access;
    this.policies = policies;
    this.open = open;
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    int policy = access.writable(caller, path, object.attributes()).policy();
    Optional<ObjectPath> ofPart = UploadNames.containerOfParts(path);
    Optional<ObjectPath> ofUpload = UploadNames.containerOfUploads(path).or(() -> ofPart);
    ofUpload.ifPresent(open::uploadBegins);
    ObjectPath container =
        ofUpload.orElseGet(
            () -> ObjectPath.container(path.account(), String.valueOf(path.container())));
    if (object.attributes().contains(Attributes.LISTED_SIZE)) {
      mustFit(
          ContainerInfo.number(object.attributes(), Attributes.LISTED_SIZE),
          roomBeside(any -> OpenParts.NONE, caller, container));
      return below.write(caller, path, object, body);
    }
    long room = room(caller, container, body.length() < 0 ? Quotas.UNLIMITED : body.length());
    mustFit(Math.max(0, body.length()), room);
    if (body.length() < 0 && room != Quotas.UNLIMITED) {
      return writeAtMost(room, caller, path, object, body);
    }
    Stored stored = below.write(caller, path, object, body);
    if (ofPart.isPresent() && body.length() > 0) {
      open.add(container, new OpenParts.InContainer(policy, body.length()));
    }
    return stored;
  }

  private static void mustFit(long size, long room) {
    if (size > room) {
      throw new Failure(Failure.Kind.OVER_QUOTA, "Upload exceeds quota.");
    }
  }

  private Stored writeAtMost(long room, Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    AtomicLong size = new AtomicLong();
    UnaryOperator<Chunk> counted =
        chunk -> {
          if (size.addAndGet(chunk.size()) > room) {
            chunk.release();
          }
          mustFit(size.get(), room);
          return chunk;
        };
    Body limited =
        Bodies.pulling(-1, () -> body.next().thenApply(counted), body::trailers, body::close);
    try {
      return below.write(caller, path, object, limited);
    } catch (Failure failure) {
      // The layers below only see that the body broke off.
      mustFit(size.get(), room);
      throw failure;
    }
  }

  /// The room beside the parts of open uploads.
  ///
  /// @param wanted if there is less, they are counted again: an upload may have ended
  private long room(Caller caller, ObjectPath container, long wanted) {
    long room = roomBeside(open::cached, caller, container);
    return room < wanted && open.haveShrunk(container)
        ? roomBeside(open::cached, caller, container)
        : room;
  }

  /// @param parts of a container or an account; only called where bytes are limited
  private long roomBeside(
      Function<ObjectPath, OpenParts> parts, Caller caller, ObjectPath container) {
    ContainerInfo info = access.containerOf(container);
    long inContainer = Quotas.room(info, () -> parts.apply(container).bytes());
    AccountInfo account;
    try {
      account = access.accountOf(container);
    } catch (Failure unknown) {
      // If the account's servers are away, clients can still store objects.
      return inContainer;
    }
    Supplier<OpenParts> all = () -> parts.apply(ObjectPath.account(container.account()));
    long inAccount =
        Math.min(
            Quotas.room(account, () -> all.get().bytes()),
            policies
                .find(info.policy())
                .map(of -> Quotas.room(account, of, 0, () -> all.get().bytesOf(of)))
                .orElse(Quotas.UNLIMITED));
    if (info.bodyPolicy() != info.policy()) {
      // The quota was set after a change in place. The account counts the container elsewhere.
      inAccount =
          Math.min(
              inAccount,
              policies
                  .find(info.bodyPolicy())
                  .map(
                      of ->
                          Quotas.room(
                              account,
                              of,
                              info.objects(),
                              () -> all.get().bytesOf(of) + info.bytes()))
                  .orElse(Quotas.UNLIMITED));
    }
    return inAccount >= inContainer || caller.setsQuotasOf(container.account())
        ? inContainer
        : inAccount;
  }
}
