package org.martlet.storageservice.object;

import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.martlet.common.http.Body;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.EndedUploadFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.seal.Encryption;

/// One copy within the cluster: opens the newest state of the source, decides which of its
/// attributes the copy gets, and stores the copy. Close it in any case.
///
/// - Errors: see [Objects]. The client sends no content, so a source that breaks off or is damaged
///   is `UNAVAILABLE`.
/// - Threads: the operation's own; blocks.
public final class ObjectCopy implements AutoCloseable {
  private static final String TYPE = "Content-Type";
  private static final Reading STORED =
      Reading.content().newest().asStored(Reference.MANIFEST).asStored(Reference.SYMLINK);

  /// What a copy may take from its source besides the content and its type. It never takes the ACL,
  /// the lock or the storage class.
  public enum Carried {
    /// User metadata, headers such as `Cache-Control`, and the expiry.
    METADATA,
    TAGS
  }

  /// Stores the source's content somewhere.
  @FunctionalInterface
  public interface Transfer<T> {
    T run() throws InterruptedException;
  }

  private final Objects objects;
  private final Caller caller;
  private final Found source;
  private final Body body;

  private ObjectCopy(Objects objects, Caller caller, Found source) {
    this.objects = objects;
    this.caller = caller;
    this.source = source;
    this.body = new CopySource(source.body());
  }

  /// Opens a source. An object that was uploaded in parts has a manifest that clients see as empty,
  /// so its content is opened in any case.
  ///
  /// @param how the version, the part or range, and conditions; [#source] tells whether they fit
  public static ObjectCopy of(Objects objects, Caller caller, ObjectPath from, Reading how)
      throws InterruptedException {
    Reading newest = how.withBody(true).newest();
    Found found = objects.read(caller, from, newest);
    if (!how.resolves(Reference.MANIFEST) && Attributes.isMadeOfParts(found.attributes())) {
      found.discard();
      found = objects.read(caller, from, newest.resolving(Reference.MANIFEST, true));
    }
    return new ObjectCopy(objects, caller, found);
  }

  /// Opens a source in its stored form, also a link or a manifest.
  ///
  /// @param objects a layer below that of large objects
  public static ObjectCopy ofStored(Objects objects, Caller caller, ObjectPath from)
      throws InterruptedException {
    return new ObjectCopy(objects, caller, objects.read(caller, from, STORED));
  }

  public Found source() {
    return source;
  }

  /// Whether any of the bytes are encrypted, so that the copy must be. It may read many heads.
  public boolean needsEncryption() throws InterruptedException {
    return objects.hasEncryptedContent(caller, source);
  }

  /// The bytes to copy.
  public Body body() {
    return body;
  }

  /// Whether the bytes are the manifest of a static large object, and not its content.
  public boolean isManifest() {
    return !source.isJoined() && source.attributes().contains(Attributes.SLO_FLAG);
  }

  /// The copy as a new object of its own.
  ///
  /// @param given attributes that are added to those of the source, or replace them
  public NewObject newObject(Set<Carried> carried, Headers given) {
    boolean isWhole = isWhole();
    Headers attributes = attributes(name -> isCarried(name, carried, isWhole));
    if (carried.contains(Carried.TAGS)) {
      ObjectTags.add(ObjectTags.in(source.attributes()), attributes);
    }
    given.forEach(attributes::set);
    String segments =
        source.isJoined() ? "" : source.attributes().getOr(Attributes.DLO_MANIFEST, "");
    if (!segments.isEmpty() && attributes.getOr(Attributes.DLO_MANIFEST, "").isEmpty()) {
      attributes.set(Attributes.DLO_MANIFEST, segments);
    }
    return new NewObject(attributes, isWhole ? etag() : Optional.empty());
  }

  private boolean isWhole() {
    return source.result() == Found.Result.WHOLE && !source.isJoined() && !isManifest();
  }

  /// The source's ETag if the bytes are the whole stored body of this name: see
  /// [NewObject#repeats].
  public Optional<String> etagAt(ObjectPath name) {
    return Optional.ofNullable(source.attributes().get("ETag"))
        .filter(etag -> isWhole() && source.path().equals(name))
        .map(Conditions::unquoted);
  }

  private static boolean isCarried(String name, Set<Carried> carried, boolean isWhole) {
    return switch (Attributes.kind(name)) {
      case DATA -> !FieldName.same(name, Attributes.STORAGE_CLASS);
      case OF_WHOLE -> isWhole;
      case METADATA -> carried.contains(Carried.METADATA);
      case OF_SLO, OF_DLO, NONE -> false;
    };
  }

  /// The copy as the same object in another place: with every stored attribute, tags, ACL and
  /// encryption. A plain object gets the default of that place, unless its content is in parts:
  /// they stay plain, and the object must not claim more.
  public NewObject sameObject() throws InterruptedException {
    Headers attributes = attributes(name -> Attributes.kind(name).isStored());
    ObjectRegisters.keep(source.attributes(), attributes);
    String upload = attributes.get(Attributes.UPLOAD_ID);
    if (upload != null) {
      Timestamp deadline =
          objects
              .reserveParts(caller, upload, LedgerMark.in(attributes), this::isSourceUnchanged)
              .orElseThrow(EndedUploadFailure::new);
      attributes.set(BackendHeaders.COMMIT_BY, deadline.internal());
    }
    boolean keeps = source.isEncrypted() || Attributes.isMadeOfParts(attributes);
    return new NewObject(attributes, etag())
        .encrypted(keeps ? source.encryption() : Encryption.BY_DEFAULT);
  }

  private boolean isSourceUnchanged() throws InterruptedException {
    Found now = objects.read(caller, source.path(), STORED.withBody(false));
    now.discard();
    return now.attributes().getOr("ETag", "").equals(source.attributes().get("ETag"));
  }

  /// Refuses to bring only the manifest of a clear large object into another container with a
  /// default encryption. The object would look encrypted there, while its content is not.
  public static void mustNotStayClear(Found source, ContainerInfo there) {
    Headers attributes = source.attributes();
    boolean isLarge =
        attributes.contains(Attributes.SLO_FLAG)
            || !attributes.getOr(Attributes.DLO_MANIFEST, "").isEmpty();
    if (isLarge
        && !source.isJoined()
        && !source.isEncrypted()
        && BucketEncryption.of(there).alwaysEncrypts()) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          source.path().object()
              + " is not encrypted, and the other container's default encryption would not reach"
              + " its parts or segments. Copy its content, or upload it again.");
    }
  }

  /// The source's content type, and those of its attributes whose names match.
  private Headers attributes(Predicate<String> isKept) {
    Headers kept = Headers.of(TYPE, source.attributes().getOr(TYPE, "application/octet-stream"));
    source
        .attributes()
        .forEach(
            (name, value) -> {
              if (isKept.test(name)) {
                kept.set(name, value);
              }
            });
    return kept;
  }

  /// The MD5 of the content. The ETag of SSE-C is something else.
  private Optional<String> etag() {
    return Optional.ofNullable(source.attributes().get("ETag"))
        .filter(etag -> !source.isJoined() && !(source.encryption() instanceof Encryption.Customer))
        .map(Conditions::unquoted);
  }

  /// Stores the copy.
  public Stored store(ObjectPath to, NewObject copy) throws InterruptedException {
    return store(to, copy, body);
  }

  /// The same.
  ///
  /// @param content passes [#body] on, e.g. while it computes a checksum
  public Stored store(ObjectPath to, NewObject copy, Body content) throws InterruptedException {
    return transfer(() -> objects.write(caller, to, copy, content));
  }

  /// Ends a copy that was stored without [#transfer]. If the source refers to other objects, a scan
  /// could otherwise miss both the copy and the source, which may be deleted next.
  public void noteCopy() throws InterruptedException {
    Headers stored = source.attributes();
    boolean refers =
        stored.contains(Attributes.SLO_FLAG)
            || stored.contains(Attributes.SYMLINK_TARGET)
            || !stored.getOr(Attributes.DLO_MANIFEST, "").isEmpty();
    if (refers && !source.isJoined()) {
      String own = source.path().account();
      objects.copiedReference(
          caller, Attributes.isMadeOfParts(stored) ? UploadNames.account(own) : own);
    }
  }

  /// Stores [#body] as something other than an object, such as a part of an upload.
  public <T> T transfer(Transfer<T> transfer) throws InterruptedException {
    T result = transferUnnoted(transfer);
    noteCopy();
    return result;
  }

  /// The same for a caller that goes on with [#noteCopy] itself.
  public <T> T transferUnnoted(Transfer<T> transfer) throws InterruptedException {
    try {
      return transfer.run();
    } catch (Failure failure) {
      throw switch (failure.kind()) {
        case CLIENT_GONE, CLIENT_TOO_SLOW, WRONG_DIGEST ->
            Failure.unavailable("the source of the copy broke off, or is damaged", failure);
        default -> failure;
      };
    }
  }

  @Override
  public void close() {
    if (source.isContent()) {
      body.close();
    } else {
      source.discard();
    }
  }
}
