package org.martlet.storageservice;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ConditionFailure;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.Encryption;

/// The container that keeps the earlier versions of another container's objects. Both belong to the
/// same account. A version is named `<length of the name in hexadecimal><name>/<clock>`.
///
/// @param location the other container's name as the client gave it, percent-encoded or not
/// @param isHistory whether a deletion leaves a marker there; otherwise it restores the previous
///     version
public record Archive(String location, boolean isHistory) {
  /// The content type of a marker.
  public static final String DELETED = "application/x-deleted;swift_versions_deleted=1";

  /// A container's archive; empty if its objects have none.
  public static Optional<Archive> of(ContainerInfo container) {
    return Optional.ofNullable(container.header(ListingAttributes.ARCHIVE))
        .map(
            location ->
                new Archive(
                    location, "history".equals(container.header(ListingAttributes.ARCHIVE_MODE))));
  }

  /// Adds the attributes that set a container's archive.
  public void addTo(Headers attributes) {
    attributes
        .set(ListingAttributes.ARCHIVE, location)
        .set(ListingAttributes.ARCHIVE_MODE, isHistory ? "history" : "stack");
  }

  /// Adds the attributes that remove a container's archive.
  public static void removeFrom(Headers attributes) {
    attributes.set(ListingAttributes.ARCHIVE, "").set(ListingAttributes.ARCHIVE_MODE, "");
  }

  /// Returns if the caller may give a container this archive. The cluster then moves objects
  /// between the two without asking for rights, so the caller needs them now, for all names.
  ///
  /// @param containers finds one by its path
  public void mustBeAllowed(
      Caller caller, ObjectPath path, Function<ObjectPath, ContainerInfo> containers) {
    ObjectPath archive = container(path);
    mustAllowEach(caller, List.of(Action.GET_OBJECT), path, containers.apply(path));
    List<Action> there =
        isHistory
            ? List.of(Action.PUT_OBJECT)
            : List.of(Action.PUT_OBJECT, Action.GET_OBJECT, Action.DELETE_OBJECT);
    mustAllowEach(caller, there, archive, containers.apply(archive));
  }

  private static void mustAllowEach(
      Caller caller, List<Action> actions, ObjectPath path, ContainerInfo container) {
    // Who may change the bucket's policy needs no way round it.
    if (!caller.may(Effect.of(Action.PUT_BUCKET_POLICY, path), container)) {
      actions.forEach(action -> caller.must(Effect.onEach(action, path, ""), container));
    }
  }

  /// The failure of a write that cannot keep the earlier version. Swift has 412 for it.
  static Failure unusable() {
    return new ConditionFailure("X-Versions-Location");
  }

  /// Refuses SSE-C for a new object of a container with an archive: the request that replaces the
  /// object would not have the key to copy it.
  static void refuseCustomerKey(ContainerInfo container, Encryption encryption) {
    if (encryption instanceof Encryption.Customer && of(container).isPresent()) {
      throw noCustomerKeys(Failure.Kind.INVALID);
    }
  }

  static Failure noCustomerKeys(Failure.Kind kind) {
    return new Failure(
        kind,
        "X-Versions-Location and X-History-Location cannot keep or restore an object with SSE-C."
            + " Remove that setting from the container, and enable its versioning instead.");
  }

  ObjectPath container(ObjectPath object) {
    String name = PercentCoding.decodeName(location).orElse(location).split("/", 2)[0];
    if (name.isEmpty()) {
      throw unusable();
    }
    return ObjectPath.container(object.account(), name);
  }

  /// The common prefix of the names of an object's versions.
  static String prefix(ObjectPath object) {
    String name = String.valueOf(object.object());
    return "%03x%s/".formatted(name.getBytes(StandardCharsets.UTF_8).length, name);
  }

  /// The name of the version that was written or deleted at this time.
  ObjectPath version(ObjectPath object, Timestamp at) {
    return ObjectPath.object(
        object.account(),
        String.valueOf(container(object).container()),
        prefix(object) + at.internal());
  }
}
