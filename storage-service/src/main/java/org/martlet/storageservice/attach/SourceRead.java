package org.martlet.storageservice.attach;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.remote.Download;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.copy.SourceAttributes;
import org.martlet.storageservice.copy.StandIns;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.large.StaticLargeObjects;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.RangedRead;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.seal.Encryption;

/// Reads one version at the source, and shows it as a device would show its copy. It stores
/// nothing.
///
/// @param admission as in [BodyStore#read]
record SourceRead(
    AttachedBucket bucket,
    Caller caller,
    ObjectPath path,
    Reading how,
    Consumer<Headers> admission) {
  /// A manifest's two texts and its entries take so many times its size.
  private static final int MANIFEST_MEMORY = 4;

  /// @param body of the whole version, if it came with the head
  private record Head(SourceVersion version, Headers attributes, Optional<Body> body) {
    void close() {
      body.ifPresent(Body::close);
    }
  }

  /// @param id at the source; empty for the current version
  Found run(Optional<String> id) throws InterruptedException {
    ObjectRef ref =
        new ObjectRef(bucket.of().bucket(), AttachedBucket.name(path), id, Optional.empty());
    Optional<Head> head =
        ask(
            source -> bucket.isForStranger() ? headForStranger(source, ref) : head(source, ref),
            late -> late.ifPresent(Head::close));
    if (head.isEmpty()) {
      return missing();
    }
    try {
      admission.accept(head.get().attributes);
      return SourceAttributes.isManifest(head.get().version)
          ? manifest(head.get())
          : object(head.get());
    } catch (RuntimeException | InterruptedException e) {
      head.get().close();
      throw e;
    }
  }

  private <T> T ask(SourceCalls.Call<T> call, Consumer<T> late) throws InterruptedException {
    return bucket.reads().ask(bucket.of(), call, late);
  }

  private Found missing() {
    admission.accept(new Headers());
    if (!how.conditions().ifMatch().orElse("").strip().equals("*")) {
      throw new Failure(Failure.Plain.MISSING);
    }
    return new Found(Found.Result.CONDITION_FAILED, new Headers(), Body.empty(), path, false);
  }

  /// A fault of one object would tell that it exists.
  private Optional<Head> headForStranger(Source source, ObjectRef ref)
      throws SourceFault, InterruptedException {
    try {
      return source.hasAcls(ref.bucket()) ? head(source, ref) : Optional.empty();
    } catch (SourceFault fault) {
      return switch (fault.kind()) {
        case NO_SUCH_KEY, CHANGED, UNREADABLE, REFUSED -> Optional.empty();
        case NO_SUCH_BUCKET, NOT_UNDERSTOOD, UNAVAILABLE -> throw fault;
      };
    }
  }

  private Optional<Head> head(Source source, ObjectRef ref)
      throws SourceFault, InterruptedException {
    boolean isWhole =
        how.withBody()
            && !bucket.isForStranger()
            && how.range().isEmpty()
            && how.part() == 0
            && how.conditions().equals(Conditions.NONE);
    Download download;
    try {
      download =
          isWhole
              ? source.open(ref, Optional.empty())
              : new Download(source.describe(ref), Body.empty());
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.NO_SUCH_KEY) {
        throw fault;
      }
      return Optional.empty();
    }
    try {
      bucket.shared().unlisted.served(path, bucket.of(), source);
      return Optional.of(
          new Head(
              download.version(),
              attributes(source, download.version()),
              isWhole ? Optional.of(download.body()) : Optional.empty()));
    } catch (SourceFault | RuntimeException | InterruptedException e) {
      download.close();
      throw e;
    }
  }

  private Headers attributes(Source source, SourceVersion version) throws SourceFault {
    Headers shown = new Headers();
    SourceAttributes.of(
            version,
            source.tags(version),
            SourceAttributes.aclInForce(source, version),
            bucket.container())
        .forEach((name, value) -> shown.set(FieldName.canonical(FieldName.lower(name)), value));
    if (!version.id().equals(ListedVersion.NULL)) {
      shown
          .set(BackendHeaders.OBJECT_VERSION, StandIns.of(version.id()).toString())
          .set(Attributes.FOREIGN_ID, version.id());
    }
    Timestamp date = Timestamp.of(version.modified());
    return shown
        .set(BackendHeaders.FROM_SOURCE, "true")
        .set("ETag", version.etag())
        .set("Content-Length", version.size())
        .set("Last-Modified", HttpDate.format(date.secondsRoundedUp()))
        .set("Accept-Ranges", "bytes")
        .set(BackendHeaders.TIMESTAMP, date.normal())
        .set(BackendHeaders.STORED_TIMESTAMP, date.internal())
        .set(BackendHeaders.DATA_TIMESTAMP, date.internal());
  }

  /// An object whose ETag is not the MD5 of its content counts as joined, so that no copy expects
  /// that.
  private Found object(Head head) throws InterruptedException {
    SourceVersion version = head.version;
    boolean isJoined = !SourceAttributes.hasDigest(version) || version.etag().contains("-");
    boolean isEncrypted =
        version.details() instanceof SourceVersion.S3 s3 && s3.encryption().isPresent();
    Encryption encryption = isEncrypted ? Encryption.SERVER_KEY : Encryption.NONE;
    Body body = head.body.orElseGet(Body::empty);
    Found found = new Found(Found.Result.WHOLE, head.attributes, body, path, isJoined, encryption);
    if (head.body.isPresent()) {
      return found;
    }
    return selected(
        found,
        version.size(),
        range -> {
          Optional<ByteRange> part =
              Optional.of(range).filter(some -> some.length() < version.size());
          return Optional.of(
              ask(source -> source.open(version.ref(), part), Download::close).body());
        });
  }

  /// The layers above know a manifest only in the form in which its copy will be stored.
  private Found manifest(Head head) throws InterruptedException {
    SharedMemory.Part memory = bucket.shared().memory.part(Payer.of(caller, path.account()));
    try {
      Attachments.take(memory, MANIFEST_MEMORY * Math.min(head.version.size(), Integer.MAX_VALUE));
      Manifest manifest =
          ask(
              source -> {
                try (Download download =
                    head.body.isPresent()
                        ? new Download(head.version, head.body.get())
                        : source.open(head.version.ref(), Optional.empty())) {
                  return SourceAttributes.manifest(download);
                }
              },
              late -> {});
      LargeObjects.Text stored = LargeObjects.asStored(manifest, head.attributes);
      byte[] text = Bodies.readAll(stored.body(), Math.toIntExact(stored.body().length())).join();
      Headers attributes =
          head.attributes.set("ETag", stored.etag()).set("Content-Length", text.length);
      return selected(
              new Found(Found.Result.WHOLE, attributes, Body.empty(), path, false),
              text.length,
              range ->
                  Optional.of(
                      Body.of(Arrays.copyOfRange(text, (int) range.start(), (int) range.end()))))
          .during(memory);
    } catch (RuntimeException | InterruptedException e) {
      memory.close();
      throw e;
    }
  }

  private Found selected(Found found, long size, RangedRead.Ranges content)
      throws InterruptedException {
    int status = how.selection().status(found.head());
    if (status != 200) {
      return RangedRead.without(
          found, status == 304 ? Found.Result.UNCHANGED : Found.Result.CONDITION_FAILED);
    }
    if (!how.withBody()) {
      return found;
    }
    Optional<RangeRequest> range = RangedRead.rangeOf(how, found, Timestamp.of(caller.at()));
    List<SourcePart> parts = how.part() > 0 ? bucket.parts(found) : List.of();
    if (!parts.isEmpty()) {
      range =
          Optional.of(
              RangeRequest.of(
                  ofPart(parts, found.attributes()).orElse(new ByteRange(size, size + 1))));
    }
    return new RangedRead(range, UUID.randomUUID().toString())
        .select(found, size, content)
        .orElseThrow();
  }

  /// Empty if there is no such part, or it has no bytes.
  private Optional<ByteRange> ofPart(List<SourcePart> parts, Headers attributes) {
    attributes.set("X-Parts-Count", parts.size());
    if (how.part() > parts.size()) {
      return Optional.empty();
    }
    SourcePart part = parts.get(how.part() - 1);
    StaticLargeObjects.checksum(part)
        .ifPresent(sum -> attributes.set(StaticLargeObjects.PART_CHECKSUM, sum));
    long start = parts.stream().limit(how.part() - 1).mapToLong(SourcePart::size).sum();
    return Optional.of(new ByteRange(start, start + part.size()))
        .filter(range -> range.length() > 0);
  }
}
