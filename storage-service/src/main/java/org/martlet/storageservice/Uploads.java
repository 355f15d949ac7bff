package org.martlet.storageservice;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.martlet.clusterclient.parts.ManifestWrite;
import org.martlet.clusterclient.parts.PartList;
import org.martlet.common.http.Body;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.EndedUploadFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.large.ContentStorage;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.Encryption;

/// Multipart uploads. Clients may send parts in any order and more than once. Completing an upload
/// copies nothing.
///
/// Background services remove the parts to which nothing refers. So whatever the order of requests,
/// and even if a proxy dies between two of them, no part is left for good and no finished object
/// loses one. docs/adr/0011-multipart-uploads.md and 0038-ledgers-of-uploads.md have the reasons.
///
/// - Errors: a [Failure], or the caller's own exception if a right is missing. `MISSING` means the
///   container.
/// - Threads: any; blocks.
public final class Uploads {
  private static final int AT_ONCE = 16;
  private static final Reading RECORD =
      Reading.head().newest().asStored(Reference.MANIFEST).asStored(Reference.SYMLINK);

  private final Objects objects;
  private final LargeObjects large;
  private final ObjectAccess access;
  private final UploadStore store;
  private final UploadParts parts;
  private final TimestampSource clock;
  private final RandomGenerator random;

  /// @param objects with all layers
  /// @param random makes names unique; need not be secret
  /// @param atOnce the number of parts that one request checks at the same time
  Uploads(
      Objects objects,
      LargeObjects large,
      ObjectAccess access,
      UploadStore store,
      TimestampSource clock,
      RandomGenerator random,
      int atOnce) {
    this.objects = objects;
    this.large = large;
    this.access = access;
    this.store = store;
    this.parts = new UploadParts(objects, store, clock, random, atOnce);
    this.clock = clock;
    this.random = random;
  }

  /// Creates the uploads of a cluster.
  public static Uploads over(
      ObjectLayers layers,
      ObjectAccess access,
      Containers containers,
      TimestampSource clock,
      RandomGenerator random) {
    return new Uploads(
        layers.objects(),
        layers.large(),
        access,
        new ContainerUploads(containers, layers.holds(), layers.coding().writer().cluster()),
        clock,
        random,
        AT_ONCE);
  }

  /// Begins an upload.
  ///
  /// @param attributes the attributes for the object
  /// @param encryption for the parts and the object; a default is looked up now, and stays
  public OpenUpload begin(Caller caller, ObjectPath path, Headers attributes, Encryption encryption)
      throws InterruptedException {
    ContainerInfo container = access.writable(caller, path, attributes);
    Archive.refuseCustomerKey(container, encryption);
    ObjectLockConfiguration.of(container)
        .ifPresent(any -> ObjectLockConfiguration.mustLast(attributes));
    Caller inner = new FollowUp(caller);
    ObjectPath bucket = containerOf(path);
    store.open(inner, bucket, container.policy());
    UploadToken token = UploadToken.next(clock.next(), random);
    ObjectPath place = UploadNames.parts(bucket, container.policy());
    // While the upload is open, its record is a dynamic large object that refers to all parts.
    String prefix = PercentCoding.encodePath(place.container() + "/" + token + "/");
    Headers kept = attributes.copy().set(Attributes.DLO_MANIFEST, prefix);
    // The record must not expire in place of the object.
    OpenUpload.rename(kept, Attributes.DELETE_AT, Attributes.UPLOAD_DELETE_AT);
    UploadInitiator.addTo(kept, caller.origin().user());
    kept.setIfAbsent("Content-Type", "application/octet-stream");
    NewObject record =
        new NewObject(kept, Optional.empty()).encrypted(encryption).inScopeOf(bucket);
    Stored stored = objects.write(inner, UploadKeys.record(path, token), record, Body.empty());
    return read(inner, path, token, RECORD.withoutCustomerKey())
        .orElseThrow(EndedUploadFailure::new)
        .with(stored.encryption());
  }

  private static ObjectPath containerOf(ObjectPath object) {
    return ObjectPath.container(object.account(), String.valueOf(object.container()));
  }

  /// Finds an open upload by its id; empty if there is none.
  ///
  /// @param action what the caller is going to do with it
  public Optional<OpenUpload> find(Caller caller, Action action, ObjectPath path, String id)
      throws InterruptedException {
    return find(caller, action, path, id, RECORD.withoutCustomerKey());
  }

  private Optional<OpenUpload> find(
      Caller caller, Action action, ObjectPath path, String id, Reading how)
      throws InterruptedException {
    // The object's headers and tags were judged when the upload began.
    access.allowed(caller, Effect.of(action, path).tentative());
    Optional<UploadToken> token = UploadToken.parse(id);
    return token.isEmpty() ? Optional.empty() : read(new FollowUp(caller), path, token.get(), how);
  }

  private Optional<OpenUpload> read(Caller inner, ObjectPath path, UploadToken token, Reading how)
      throws InterruptedException {
    try {
      Found found = objects.read(inner, UploadKeys.record(path, token), how);
      found.discard();
      return Optional.of(OpenUpload.of(path, token, found));
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /// Stores a part. Of several attempts, the one that began last counts.
  ///
  /// @param upload with its key, if it has SSE-C
  /// @param number from 1
  /// @param md5 the MD5 that the body must have, in hexadecimal
  /// @param facts further attributes of the part, which begin with `X-Object-Sysmeta-`; read once
  ///     the body is stored
  public UploadedPart put(
      Caller caller,
      OpenUpload upload,
      int number,
      Body body,
      Optional<String> md5,
      Supplier<Headers> facts)
      throws InterruptedException {
    return parts.put(new FollowUp(caller), upload, number, body, md5, facts);
  }

  /// The stored parts, in order, without those whose bytes are lost.
  ///
  /// @param after only those with a greater number
  public List<UploadedPart> parts(Caller caller, OpenUpload upload, int after, int limit)
      throws InterruptedException {
    return parts.list(new FollowUp(caller), upload, after, limit);
  }

  /// The result of completing an upload.
  public sealed interface Completion {
    /// @param etag `<md5>-<parts>`
    /// @param encryption that of the manifest, if all parts are encrypted, too
    record Done(String etag, long size, Stored stored, Encryption encryption)
        implements Completion {}

    /// An earlier request has made the object from these parts.
    record Earlier() implements Completion {}

    /// There is no part with that number and ETag, or its bytes are lost. Nothing was changed.
    record Missing(int number, String etag) implements Completion {}

    /// Only the last part may be so small. Nothing was changed.
    record TooSmall(UploadedPart part) implements Completion {}
  }

  /// Completes an upload. Background services remove the other parts.
  ///
  /// @param etags by the parts' numbers, in ascending order; at least one
  /// @param least the least size of every part but the last
  /// @param condition on the current object
  /// @param summary returns further attributes of the whole, or throws to stop before anything is
  ///     stored
  public Completion complete(
      Caller caller,
      OpenUpload upload,
      Map<Integer, String> etags,
      long least,
      Optional<WriteCondition> condition,
      Function<List<UploadedPart>, Headers> summary)
      throws InterruptedException {
    ContainerInfo container = access.writable(caller, upload.path());
    // What an expiry does depends on the versioning of now.
    access.mustAllowExpiry(caller, upload.path(), upload.attributes());
    Optional<WriteCondition> bound =
        EtagCondition.bound(condition, objects, access, caller, upload.path());
    caller.concerns(container.policy());
    Caller inner = new FollowUp(caller);
    Timestamp deadline = ManifestWrite.deadline(clock.next());
    String etag = etag(List.copyOf(etags.values()));
    if (reserveParts(inner, upload).isEmpty()) {
      return earlier(caller, upload, etag).orElseThrow(EndedUploadFailure::new);
    }
    int last = Collections.max(etags.keySet());
    Predicate<UploadedPart> isLargeEnough = part -> part.size() >= least || part.number() == last;
    Map<Integer, UploadParts.Recorded> found =
        store.holding(upload.token(), () -> parts.find(inner, upload, etags, isLargeEnough));
    List<ManifestEntry> entries = new ArrayList<>();
    List<UploadedPart> listed = new ArrayList<>();
    long size = 0;
    for (Map.Entry<Integer, String> wanted : etags.entrySet()) {
      UploadParts.Recorded recorded = found.get(wanted.getKey());
      if (recorded == null) {
        return new Completion.Missing(wanted.getKey(), wanted.getValue());
      }
      UploadedPart part = recorded.part();
      if (!isLargeEnough.test(part)) {
        return new Completion.TooSmall(part);
      }
      listed.add(part);
      entries.add(entry(upload, recorded));
      size += part.size();
    }
    Headers attributes = ofWhole(upload, found.values(), size, deadline);
    summary.apply(listed).forEach(attributes::set);
    NewObject object = manifestOf(upload, found.values(), attributes).onlyIf(bound);
    Completion completion = write(caller, upload, new Manifest(entries, size, etag), object);
    forget(inner, upload);
    return completion;
  }

  private Optional<Timestamp> reserveParts(Caller inner, OpenUpload upload)
      throws InterruptedException {
    return objects.reserveParts(
        inner,
        upload.token().text(),
        LedgerMark.in(upload.attributes()),
        () -> read(inner, upload.path(), upload.token(), RECORD.withoutKeys()).isPresent());
  }

  /// Copied parts can be encrypted although their upload is not. The manifest then is, too.
  private static NewObject manifestOf(
      OpenUpload upload, Collection<UploadParts.Recorded> found, Headers attributes) {
    long encrypted = found.stream().filter(UploadParts.Recorded::isEncrypted).count();
    if (encrypted == 0 || !(upload.encryption() instanceof Encryption.None)) {
      return upload.newObject(attributes, Optional.empty());
    }
    if (encrypted < found.size()) {
      attributes.set(Attributes.SLO_ENCRYPTION, ContentStorage.PARTLY_CLEAR);
    }
    return upload.with(Encryption.SERVER_KEY).newObject(attributes, Optional.empty());
  }

  private static Headers ofWhole(
      OpenUpload upload, Collection<UploadParts.Recorded> found, long size, Timestamp deadline) {
    Headers attributes = upload.attributes().set(Attributes.UPLOAD_ID, upload.token().text());
    attributes.set(Attributes.LISTED_SIZE, size).set(BackendHeaders.COMMIT_BY, deadline.internal());
    if (upload.hasLedger()) {
      List<String> names = found.stream().map(UploadParts.Recorded::name).toList();
      attributes.set(Attributes.UPLOAD_PARTS, PartList.of(names).text());
    }
    return attributes;
  }

  /// Completes an upload that copies an object of another store. The writer checks the right.
  ///
  /// @param etags of the parts, by their numbers
  /// @param etag of the whole, which need not follow from them
  public void completeCopy(
      Caller caller,
      OpenUpload upload,
      SortedMap<Integer, String> etags,
      String etag,
      LargeObjects.Writer writer)
      throws InterruptedException {
    Caller inner = new FollowUp(caller);
    Timestamp deadline = reserveParts(inner, upload).orElseThrow(EndedUploadFailure::new);
    Collection<UploadParts.Recorded> found =
        new TreeMap<>(parts.find(inner, upload, etags, any -> true)).values();
    if (found.size() < etags.size()) {
      throw new EndedUploadFailure();
    }
    List<ManifestEntry> entries = found.stream().map(part -> entry(upload, part)).toList();
    long size = entries.stream().mapToLong(ManifestEntry::length).sum();
    LargeObjects.write(
        new Manifest(entries, size, etag),
        upload.newObject(ofWhole(upload, found, size, deadline), Optional.empty()),
        writer);
    forget(inner, upload);
  }

  /// An earlier request may have made the object and left the upload open. Its condition then fails
  /// because of its own object.
  private Completion write(Caller caller, OpenUpload upload, Manifest manifest, NewObject object)
      throws InterruptedException {
    try {
      Stored stored = large.write(new FollowUp(caller), upload.path(), manifest, object);
      boolean isMixed = object.attributes().contains(Attributes.SLO_ENCRYPTION);
      Encryption shown = isMixed ? Encryption.NONE : object.encryption();
      return new Completion.Done(manifest.etag(), manifest.size(), stored, shown);
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.CONDITION) {
        throw failure;
      }
      return earlier(caller, upload, manifest.etag()).orElseThrow(() -> failure);
    }
  }

  /// Present if another request has made the object with this ETag from the upload.
  private Optional<Completion> earlier(Caller caller, OpenUpload upload, String etag)
      throws InterruptedException {
    return finished(caller, upload.path(), upload.token().text())
        .filter(found -> found.etag().equals(etag))
        .map(_ -> new Completion.Earlier());
  }

  private static ManifestEntry entry(OpenUpload upload, UploadParts.Recorded recorded) {
    UploadedPart part = recorded.part();
    return new ManifestEntry.Segment(
        String.valueOf(upload.parts().container()),
        recorded.name(),
        part.size(),
        part.etag(),
        "application/octet-stream",
        part.modified(),
        Optional.empty(),
        false,
        Optional.ofNullable(part.facts().get(Attributes.CHECKSUM)));
  }

  /// Deletes the record of a completed upload. If that fails, the upload is still listed, so the
  /// client must repeat the request. A rival may have deleted it first.
  private void forget(Caller inner, OpenUpload upload) throws InterruptedException {
    try {
      objects.delete(inner, UploadKeys.record(upload.path(), upload.token()));
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.MISSING) {
        throw Failure.unavailable("the upload's record was not deleted", failure);
      }
    }
  }

  /// The ETag of an object made of parts.
  ///
  /// @param etags the ETags of the parts, in hexadecimal
  public static String etag(List<String> etags) {
    var md5 = Md5.digest();
    etags.forEach(etag -> md5.update(HexFormat.of().parseHex(etag)));
    return HexFormat.of().formatHex(md5.digest()) + "-" + etags.size();
  }

  /// An object that was made from an upload.
  ///
  /// @param etag without quotes
  /// @param modified in seconds since the epoch
  public record Finished(String etag, long modified, Headers attributes, Encryption encryption) {}

  /// The object made from an upload, if its name still refers to it.
  public Optional<Finished> finished(Caller caller, ObjectPath path, String id)
      throws InterruptedException {
    access.writable(caller, path);
    try {
      Found found =
          objects.read(
              new FollowUp(caller),
              path,
              Reading.head().newest().asStored(Reference.SYMLINK).withoutCustomerKey());
      found.discard();
      Headers attributes = found.attributes();
      return attributes.getOr(Attributes.UPLOAD_ID, "").equals(id) && !id.isEmpty()
          ? Optional.of(
              new Finished(
                  Conditions.unquoted(attributes.getOr("ETag", "")),
                  HttpDate.parse(attributes.getOr("Last-Modified", "")).orElse(0),
                  attributes,
                  ContentStorage.encryptionOf(found)))
          : Optional.empty();
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /// Ends an upload without making an object. It needs no key.
  ///
  /// @return false if there is no such upload
  public boolean abort(Caller caller, ObjectPath path, String id) throws InterruptedException {
    Optional<OpenUpload> upload =
        find(caller, Action.ABORT_MULTIPART_UPLOAD, path, id, RECORD.withoutKeys());
    if (upload.isEmpty()) {
      return false;
    }
    objects.delete(new FollowUp(caller), UploadKeys.record(path, upload.get().token()));
    return true;
  }

  /// An entry in a list of open uploads.
  public sealed interface Listed {
    /// @param initiator see [OpenUpload#initiator]
    record Upload(String key, UploadToken token, Optional<String> initiator, String storageClass)
        implements Listed {}

    /// The common prefix of several keys, up to the delimiter.
    record Prefix(String text) implements Listed {}
  }

  /// Selects open uploads for a list. Empty texts do not restrict it.
  ///
  /// @param afterKey only keys after it; if it ends with the delimiter, it also excludes all keys
  ///     that begin with it
  /// @param afterId also uploads of that key, if they come after this id
  public record Wanted(
      String prefix, String delimiter, String afterKey, String afterId, int limit) {}

  /// Open uploads to a container, by key and then by when they began.
  public List<Listed> open(Caller caller, ObjectPath container, Wanted wanted)
      throws InterruptedException {
    ListingPart part =
        new ListingPart(
            wanted.limit(), "", "", wanted.prefix(), wanted.delimiter(), Optional.empty(), false);
    access.allowed(caller, Effect.listing(Action.LIST_BUCKET_MULTIPART_UPLOADS, container, part));
    List<Listed> listed = new ArrayList<>();
    for (UploadStore.Row row :
        store.list(
            new FollowUp(caller), UploadNames.uploads(container), UploadKeys.listing(wanted))) {
      if (row.isPrefix()) {
        listed.add(new Listed.Prefix(UploadKeys.unescaped(row.name())));
      } else {
        UploadKeys.parse(row).ifPresent(listed::add);
      }
    }
    return List.copyOf(listed);
  }
}
