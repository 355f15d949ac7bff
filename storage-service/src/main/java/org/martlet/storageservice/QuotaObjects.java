package org.martlet.storageservice;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Quotas;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.usage.CurrentUsage;
import org.martlet.storageservice.usage.OpenParts;
import org.martlet.storageservice.usage.OpenPartsCache;

/// Refuses objects that exceed the quota of their container or account.
///
/// Near a quota, it is compared with the [CurrentUsage]. Only writes at the same time can exceed
/// it. A body of unknown length is stopped when it passes the room that was left at its start.
/// The size of a replaced object is not subtracted. A multipart upload and its parts need room in
/// the container of the future object. The parts of open uploads take room from every write but
/// the completion of an upload: that one needs room for its own object.
final class QuotaObjects extends ObjectLayer {
  private final ObjectAccess access;
  private final StoragePolicies policies;
  private final OpenPartsCache open;
  private final CurrentUsage usage;

  QuotaObjects(
      Objects below,
      ObjectAccess access,
      StoragePolicies policies,
      OpenPartsCache open,
      CurrentUsage usage) {
    super(below);
    this.access = access;
    this.policies = policies;
    this.open = open;
    this.usage = usage;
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
    if (!Quotas.limits(access.containerOf(container)) && limitedAccount(container).isEmpty()) {
      Stored stored = below.write(caller, path, object, body);
      addPart(ofPart, policy, body.length());
      return stored;
    }
    boolean isCompletion = object.attributes().contains(Attributes.LISTED_SIZE);
    long size =
        isCompletion
            ? ContainerInfo.number(object.attributes(), Attributes.LISTED_SIZE)
            : body.length();
    long room =
        isCompletion
            ? roomBeside(any -> OpenParts.NONE, caller, container, size)
            : room(caller, container, size);
    mustFit(Math.max(0, size), room);
    AtomicLong written = new AtomicLong(Math.max(0, size));
    Stored stored =
        size < 0
            ? writeAtMost(room, written, caller, path, object, body)
            : below.write(caller, path, object, body);
    usage.add(container, written.get());
    addPart(ofPart, policy, written.get());
    return stored;
  }

  /// @param container of the upload, if a part was stored
  private void addPart(Optional<ObjectPath> container, int policy, long size) {
    if (container.isPresent() && size > 0) {
      open.add(container.get(), new OpenParts.InContainer(policy, size));
    }
  }

  private static void mustFit(long size, long room) {
    if (size > room) {
      throw new Failure(Failure.Kind.OVER_QUOTA, "Upload exceeds quota.");
    }
  }

  /// @param size counts the bytes
  private Stored writeAtMost(
      long room, AtomicLong size, Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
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

  /// The room beside the parts of open uploads. If there is too little, they are counted again: an
  /// upload may have ended.
  ///
  /// @param size negative if it is not known
  private long room(Caller caller, ObjectPath container, long size) throws InterruptedException {
    long room = roomBeside(open::cached, caller, container, size);
    return room < (size < 0 ? Quotas.UNLIMITED : size) && open.haveShrunk(container)
        ? roomBeside(open::cached, caller, container, size)
        : room;
  }

  /// @param parts of a container or an account; only called where bytes are limited
  private long roomBeside(
      Function<ObjectPath, OpenParts> parts, Caller caller, ObjectPath container, long size)
      throws InterruptedException {
    ContainerInfo info = access.containerOf(container);
    CurrentUsage.Amount margin = usage.margin(container.account(), size);
    LongSupplier inOpenParts = () -> parts.apply(container).bytes();
    boolean isNear = Quotas.room(info.plus(margin.objects(), margin.bytes()), inOpenParts) < 0;
    long inContainer = Quotas.room(isNear ? usage.of(container, info) : info, inOpenParts);
    Optional<AccountInfo> limited = limitedAccount(container);
    if (limited.isEmpty() || caller.setsQuotasOf(container.account())) {
      return inContainer;
    }
    Supplier<OpenParts> all = () -> parts.apply(ObjectPath.account(container.account()));
    AccountInfo account = limited.get();
    if (room(account.plus(policies.all(), margin.objects(), margin.bytes()), info, all) < 0) {
      account = usage.ofAccount(container, account);
    }
    return Math.min(inContainer, room(account, info, all));
  }

  /// The account of a container, if it has a quota.
  private Optional<AccountInfo> limitedAccount(ObjectPath container) {
    try {
      return Optional.of(access.accountOf(container)).filter(Quotas::limits);
    } catch (Failure unknown) {
      // If the account's servers are away, clients can still store objects.
      return Optional.empty();
    }
  }

  /// The room that an account has for one of its containers.
  private long room(AccountInfo account, ContainerInfo info, Supplier<OpenParts> all) {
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
    return inAccount;
  }
}
