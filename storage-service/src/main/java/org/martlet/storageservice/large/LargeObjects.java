package org.martlet.storageservice.large;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.ImportFailure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Consistency;

/// Creates static large objects from existing objects, and deletes them together with those.
///
/// - Errors: a [Failure], or the caller's own exception if a right to the large object itself is
///   missing.
/// - Threads: any; blocks.
public final class LargeObjects {
  /// The most segments that one request checks or deletes at the same time.
  private static final int AT_ONCE = 8;

  /// The longest content type of a segment that the manifest keeps; RFC 6838 allows no longer ones.
  private static final int MAX_TYPE = 255;

  private final Objects objects;
  private final ObjectAccess access;
  private final References references;
  private final ObjectVersions.Removal versions;
  private final LossFinder losses;

  /// For the names of segments that are being deleted.
  private final SharedMemory deletions;

  /// Finds the versions that have lost fragments, parts or segments, which a HEAD does not show.
  @FunctionalInterface
  public interface LossFinder {
    Set<ObjectPath> among(Caller caller, Map<ObjectPath, VersionId> versions)
        throws InterruptedException;
  }

  /// @param objects shows large objects with their joined content
  public LargeObjects(
      Objects objects,
      ObjectAccess access,
      ObjectVersions.Removal versions,
      LossFinder losses,
      SharedMemory heap) {
    this.losses = losses;
    this.deletions = heap.pool(64 << 20);
    this.objects = objects;
    this.access = access;
    this.references = new References(objects, access);
    this.versions = versions;
  }

  /// Why a piece is not valid.
  public enum Reason {
    /// See [Problem#failure].
    NOT_READ,
    NO_SUCH_RANGE,
    /// Only the last piece may be empty.
    EMPTY,
    OTHER_SIZE,
    OTHER_ETAG
  }

  /// The problem with a piece.
  ///
  /// @param index of the piece
  /// @param failure why the object could not be read, if that is the reason
  public record Problem(int index, Reason reason, Optional<Failure> failure) {}

  /// The result of checking a list of pieces.
  ///
  /// @param manifest the manifest of all pieces without problems
  /// @param problems sorted by the pieces' names
  /// @param storage of its segments
  public record Checked(Manifest manifest, List<Problem> problems, ContentStorage storage) {}

  /// Checks each object that will be a segment, only once even if the list names it several times.
  ///
  /// @param path of the large object
  public Checked check(Caller caller, ObjectPath path, List<WantedPiece> wanted)
      throws InterruptedException {
    Map<ObjectPath, List<WantedPiece.Segment>> named = new HashMap<>();
    for (WantedPiece piece : wanted) {
      if (piece instanceof WantedPiece.Segment segment) {
        named.computeIfAbsent(pathOf(path, segment), key -> new ArrayList<>()).add(segment);
      }
    }
    Map<ObjectPath, Looked> looked = new ConcurrentHashMap<>();
    Caller onward = new SegmentCaller(caller);
    FewAtOnce.each(
        named.entrySet(),
        AT_ONCE,
        entry -> looked.put(entry.getKey(), look(onward, entry.getKey(), entry.getValue())));
    refuseLost(caller, looked);
    List<ManifestEntry> entries = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    for (int i = 0; i < wanted.size(); i++) {
      switch (wanted.get(i)) {
        case WantedPiece.Data data -> entries.add(new ManifestEntry.Data(data.bytes()));
        case WantedPiece.Segment segment -> {
          Looked found = java.util.Objects.requireNonNull(looked.get(pathOf(path, segment)));
          boolean isLast = i + 1 == wanted.size();
          new Judgement(i, segment, isLast, problems).of(found).ifPresent(entries::add);
        }
      }
    }
    problems.sort(Comparator.comparing((Problem problem) -> name(wanted.get(problem.index))));
    ContentStorage storage =
        looked.values().stream()
            .map(one -> one instanceof Looked.There there ? there.storage : ContentStorage.UNKNOWN)
            .reduce(ContentStorage::and)
            .orElse(ContentStorage.UNKNOWN);
    return new Checked(Manifest.of(entries), List.copyOf(problems), storage);
  }

  private void refuseLost(Caller caller, Map<ObjectPath, Looked> looked)
      throws InterruptedException {
    Map<ObjectPath, VersionId> versions = new HashMap<>();
    for (Looked one : looked.values()) {
      if (one instanceof Looked.There there) {
        versions.put(there.stored(), there.version());
      }
    }
    Set<ObjectPath> lost = losses.among(caller, versions);
    looked.replaceAll(
        (name, one) ->
            one instanceof Looked.There there && lost.contains(there.stored())
                ? new Looked.NotRead(LostFailure.ofPart())
                : one);
  }

  private static ObjectPath pathOf(ObjectPath large, WantedPiece.Segment segment) {
    return ObjectPath.object(large.account(), segment.container(), segment.object());
  }

  private static String name(WantedPiece piece) {
    return piece instanceof WantedPiece.Segment segment
        ? segment.container() + "/" + segment.object()
        : "";
  }

  /// The facts about an object that will be a segment.
  private sealed interface Looked {
    /// @param stored its path, or that of a symlink's target
    /// @param hash its ETag, without quotes
    record There(
        ObjectPath stored,
        VersionId version,
        long size,
        String hash,
        String type,
        long modified,
        boolean isLarge,
        ContentStorage storage)
        implements Looked {
      boolean is(WantedPiece.Segment wanted) {
        return wanted.size().orElse(size) == size && wanted.etag().orElse(hash).equals(hash);
      }
    }

    record NotRead(Failure why) implements Looked {}
  }

  /// Reads an object that will be a segment. An outdated copy must not cause a refusal: if it does
  /// not match, the newest copy is read.
  private Looked look(Caller caller, ObjectPath path, List<WantedPiece.Segment> wanted)
      throws InterruptedException {
    Looked any = look(caller, path, Consistency.MAJORITY);
    return any instanceof Looked.There there && !wanted.stream().allMatch(there::is)
        ? look(caller, path, Consistency.NEWEST)
        : any;
  }

  private Looked look(Caller caller, ObjectPath path, Consistency consistency)
      throws InterruptedException {
    try {
      Found found = objects.read(caller, path, Reading.head().with(consistency));
      found.discard();
      Headers attributes = found.attributes();
      if (found.isJoined()) {
        references.mustBeReadable(caller, found.path());
      }
      return new Looked.There(
          found.path(),
          found.head().version(),
          ContainerInfo.number(attributes, "Content-Length"),
          Conditions.unquoted(attributes.getOr("ETag", "")),
          type(attributes.getOr("Content-Type", "")),
          HttpDate.parse(attributes.getOr("Last-Modified", "")).orElse(0),
          attributes.contains(Attributes.SLO_FLAG),
          ContentStorage.of(found));
    } catch (Failure failure) {
      if ((failure instanceof KeyFailure || failure instanceof ImportFailure)
          && failure.kind() == Failure.Kind.UNAVAILABLE) {
        // Nothing is wrong with the manifest: the client should send it again.
        throw failure;
      }
      return new Looked.NotRead(failure);
    }
  }

  /// Limits a content type, which only appears in manifests. Without a limit, a few very long ones
  /// would make manifests thousands of times longer.
  private static String type(String given) {
    String plain = given.length() > MAX_TYPE ? given.split(";", 2)[0] : given;
    return plain.length() > MAX_TYPE ? "application/octet-stream" : plain;
  }

  /// Compares a requested piece with the existing object.
  private record Judgement(
      int index, WantedPiece.Segment wanted, boolean isLast, List<Problem> problems) {
    Optional<ManifestEntry> of(Looked looked) {
      return switch (looked) {
        case Looked.NotRead not -> {
          problems.add(new Problem(index, Reason.NOT_READ, Optional.of(not.why())));
          yield Optional.empty();
        }
        case Looked.There there -> of(there);
      };
    }

    private Optional<ManifestEntry> of(Looked.There there) {
      int before = problems.size();
      Optional<ByteRange> part = Optional.empty();
      if (wanted.range().isPresent()) {
        switch (RangeSelection.of("bytes=" + wanted.range().get(), there.size())) {
          case RangeSelection.Whole all -> {}
          case RangeSelection.Unsatisfiable none -> refuse(Reason.NO_SUCH_RANGE);
          case RangeSelection.Parts parts ->
              part =
                  Optional.of(parts.ranges().getFirst())
                      .filter(range -> range.length() < there.size());
        }
      }
      if (there.size() == 0 && !isLast) {
        refuse(Reason.EMPTY);
      }
      if (wanted.size().orElse(there.size()) != there.size()) {
        refuse(Reason.OTHER_SIZE);
      }
      if (!wanted.etag().orElse(there.hash()).equals(there.hash())) {
        refuse(Reason.OTHER_ETAG);
      }
      return problems.size() > before
          ? Optional.empty()
          : Optional.of(
              new ManifestEntry.Segment(
                  wanted.container(),
                  wanted.object(),
                  there.size(),
                  there.hash(),
                  there.type(),
                  there.modified(),
                  part,
                  there.isLarge(),
                  Optional.empty()));
    }

    private void refuse(Reason reason) {
      problems.add(new Problem(index, reason, Optional.empty()));
    }
  }

  /// Stores a large object.
  ///
  /// @param object the attributes to store; its ETag is the one that the large object must have
  /// @return with the large object's ETag
  public Stored write(Caller caller, ObjectPath path, Manifest manifest, NewObject object)
      throws InterruptedException {
    return write(manifest, object, (stored, text) -> objects.write(caller, path, stored, text));
  }

  /// Stores the text of a manifest.
  @FunctionalInterface
  public interface Writer {
    Stored write(NewObject object, Body text) throws InterruptedException;
  }

  /// The same in the caller's own way.
  public static Stored write(Manifest manifest, NewObject object, Writer writer)
      throws InterruptedException {
    if (!object.etag().orElse(manifest.etag()).equals(manifest.etag())) {
      throw new Failure(Failure.Plain.WRONG_DIGEST);
    }
    Headers attributes = object.attributes().copy();
    Text text = asStored(manifest, attributes);
    Stored stored = writer.write(object.with(attributes, Optional.of(text.etag())), text.body());
    return stored.withEtag(manifest.etag());
  }

  /// The stored form of a manifest.
  ///
  /// @param attributes get those that describe it
  public static Text asStored(Manifest manifest, Headers attributes) {
    Text text = Text.of(() -> ManifestFormat.Output.stored(manifest.entries()));
    String own = text.etag();
    String type = attributes.getOr("Content-Type", "application/octet-stream");
    attributes
        .set(Attributes.SLO_FLAG, "True")
        .set(Attributes.SLO_ETAG, manifest.etag())
        .set(Attributes.SLO_SIZE, manifest.size())
        .set(Attributes.LISTED_ETAG, own + listed(manifest, attributes))
        .set(Attributes.LISTED_TYPE, type + ";swift_bytes=" + manifest.size());
    return text;
  }

  /// The ETag for listings, which also contains the manifest's own.
  private static String listed(Manifest manifest, Headers attributes) {
    String large = "; slo_etag=" + manifest.etag();
    return attributes.contains(Attributes.UPLOAD_ID)
        ? "; s3_etag=" + manifest.etag() + large
        : large;
  }

  /// A manifest's text, which is generated while it is read.
  ///
  /// @param etag its MD5
  public record Text(String etag, Body body) {
    private static Text of(Supplier<ManifestFormat.Output> text) {
      MessageDigest md5 = Md5.digest();
      long length = 0;
      ManifestFormat.Output first = text.get();
      for (byte[] piece = first.next(); piece.length > 0; piece = first.next()) {
        md5.update(piece);
        length += piece.length;
      }
      ManifestFormat.Output second = text.get();
      Body body =
          Bodies.pulling(
              length, () -> CompletableFuture.completedFuture(Chunk.of(second.next())), () -> {});
      return new Text(HexFormat.of().formatHex(md5.digest()), body);
    }
  }

  /// A stored manifest in the form in which Swift's clients send one.
  ///
  /// @throws Failure if it cannot be parsed
  public static Text asSent(byte[] stored) {
    List<ManifestEntry> entries = entries(stored);
    return Text.of(() -> ManifestFormat.Output.asSent(entries));
  }

  /// The entries of a stored manifest.
  ///
  /// @throws Failure if it cannot be parsed
  public static List<ManifestEntry> entries(byte[] stored) {
    List<ManifestEntry> entries = new ArrayList<>();
    try (ManifestFormat.Entries rows = ManifestFormat.Entries.ofStranger(stored)) {
      for (var entry = rows.next(); entry.isPresent(); entry = rows.next()) {
        entries.add(entry.get());
      }
    } catch (HttpFault e) {
      throw Failure.unavailable("the manifest cannot be read", e);
    }
    return entries;
  }

  /// The result of a deletion.
  ///
  /// @param deleted the number of deleted objects, including the large one
  /// @param missing the number of names without an object
  /// @param refused objects that still exist
  public record Deleted(long deleted, long missing, List<Refused> refused) {}

  /// An object that could not be deleted, or a manifest that could not be read.
  public record Refused(ObjectPath path, Failure why) {}

  /// Deletes a static large object, its segments first, so that an interrupted request can be
  /// repeated. The large object stays if a segment cannot be deleted yet.
  ///
  /// @param version the version to delete for good; empty for the object itself
  /// @return empty if the object is no static large object
  public Optional<Deleted> delete(Caller caller, ObjectPath path, Optional<String> version)
      throws InterruptedException {
    try (SharedMemory.Part part = deletions.part(Payer.of(caller, path.account()))) {
      return new LargeObjectDeletion(objects, access, versions, caller, AT_ONCE, part)
          .delete(path, version);
    }
  }
}
