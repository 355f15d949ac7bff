package org.martlet.storageservice.large;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.remote.SourcePart;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.MemoryFailure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SegmentFailure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.join.RangesSource;
import org.martlet.storageservice.join.SegmentsBody;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.ReadThrough;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Consistency;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;

/// Shows static large objects (SLO): an object whose body is a [Manifest] stands for the joined
/// content of the objects in it.
///
/// Length and ETag are stored with the manifest, so HEAD and conditions read no segment. Each
/// segment is read with the caller's rights. The customer's key of SSE-C opens only the parts of
/// an upload, never the objects that a client's manifest names.
public final class StaticLargeObjects extends ObjectLayer {

  /// The checksum of a single part, where only this part is read.
  public static final String PART_CHECKSUM = "X-Part-Checksum";

  /// The ETag of the manifest itself, besides that of the large object.
  static final String MANIFEST_ETAG = "X-Manifest-Etag";

  /// The most levels of large objects within large objects.
  private static final int MAX_DEPTH = 10;

  /// The size of a manifest's piece while many others are read. With small pieces servers are asked
  /// more often, and replacing the object breaks off its readers sooner.
  private static final int SMALL_PIECE = 32 << 10;

  /// What a download may keep of a manifest without a share of the memory.
  private static final int UNCOUNTED = 2 * SMALL_PIECE;

  /// Memory for manifests; each usually needs two pieces, and can do with small ones.
  private final SharedMemory ofPieces;

  /// Memory for [PackedParts]. It is a pool of its own, since downloads cannot do without it.
  private final SharedMemory ofParts;

  private final Holding holding;
  private final Function<ObjectPath, ReadThrough> sources;

  /// Keeps the parts of an upload while they are read, even if their object is deleted.
  @FunctionalInterface
  public interface Holding {
    /// The same content, which holds the parts until it ends.
    Body during(String upload, Body content);
  }

  public StaticLargeObjects(Objects below, SharedMemory heap, Holding holding) {
    this(below, heap, holding, path -> ReadThrough.NONE);
  }

  /// @param sources know the parts of uploads that are not imported yet
  public StaticLargeObjects(
      Objects below,
      SharedMemory heap,
      Holding holding,
      Function<ObjectPath, ReadThrough> sources) {
    super(below);
    this.sources = sources;
    this.holding = holding;
    this.ofPieces = heap.pool(32 << 20);
    this.ofParts = heap.pool(64 << 20);
  }

  static boolean isManifest(Found found) {
    return !found.isJoined() && found.attributes().contains(Attributes.SLO_FLAG);
  }

  @Override
  public Found read(Caller caller, ObjectPath path, Reading how) throws InterruptedException {
    if (!how.resolves(Reference.MANIFEST)) {
      Found found = below.read(caller, path, how);
      return isManifest(found) && isOfParts(found) ? withoutParts(found, how) : found;
    }
    try {
      return read(caller, path, how, 1);
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.CONFLICT || how.consistency() == Consistency.NEWEST) {
        throw failure;
      }
      // A device may still have an older manifest, whose segments no longer exist.
      return read(caller, path, how.newest(), 1);
    }
  }

  /// Whether its segments are the parts of an upload, which only the cluster may use.
  private static boolean isOfParts(Found manifest) {
    return Attributes.isMadeOfParts(manifest.attributes());
  }

  /// The customer's key with which a manifest of parts was opened.
  private static Optional<CustomerKey> keyOfParts(Found manifest) {
    return isOfParts(manifest) && manifest.encryption() instanceof Encryption.Customer customer
        ? customer.key()
        : Optional.empty();
  }

  /// Shows the manifest of such an object without segments, so that clients can neither find nor
  /// delete them.
  private static Found withoutParts(Found manifest, Reading how) {
    if (!manifest.isContent()) {
      return manifest;
    }
    manifest.discard();
    byte[] none = "[]".getBytes(StandardCharsets.US_ASCII);
    Headers attributes =
        manifest
            .attributes()
            .copy()
            .remove("Content-Range")
            .set("ETag", Md5.hex(none))
            .set("Content-Length", none.length);
    Body body = how.withBody() ? Body.of(none) : Body.empty();
    return manifest.showing(Found.Result.WHOLE, attributes, body);
  }

  private Found read(Caller caller, ObjectPath path, Reading how, int depth)
      throws InterruptedException {
    Reading manifest =
        how.ignoringRangeOf(Attributes.SLO_FLAG).comparingEtagIn(Attributes.SLO_ETAG);
    Found found = below.read(caller, path, how.part() == 0 ? manifest : manifest.withBody(true));
    if (!isManifest(found)) {
      if (how.part() != 0 && !how.withBody() && ReadThrough.isFromSource(found)) {
        found.discard();
        return found.showing(found.result(), found.attributes(), Body.empty());
      }
      return found;
    }
    Headers attributes = attributes(found);
    if (!found.isContent() || !(how.withBody() || how.part() != 0)) {
      found.discard();
      return found.joined(found.result(), attributes, Body.empty());
    }
    if (depth > MAX_DEPTH) {
      found.discard();
      throw new Failure(Failure.Plain.CONFLICT);
    }
    Caller onward =
        SegmentCaller.readingStatic(caller, isOfParts(found) ? new FollowUp(caller) : caller);
    Payer payer = Payer.of(caller, path.account());
    Room room =
        new Room(ofPieces.part(payer), ofParts.part(payer), caller instanceof SegmentCaller);
    try {
      long length = Math.max(0, found.body().length());
      boolean isRoom = room.pieces.resize(Math.min(length, 2 * StoredManifest.PIECE));
      int piece = isRoom ? StoredManifest.PIECE : SMALL_PIECE;
      StoredManifest entries = StoredManifest.of(below, onward, found, piece);
      Whole whole = new Whole(onward, found, attributes, entries, depth, room);
      Found selected = how.part() == 0 ? whole.selected(caller, how) : whole.part(how);
      return selected.during(room.pieces).during(room.parts);
    } catch (RuntimeException | InterruptedException e) {
      room.pieces.close();
      room.parts.close();
      if (e instanceof SegmentFailure && isOfParts(found)) {
        throw LostFailure.ofPart();
      }
      throw e;
    }
  }

  /// A part of an object that was uploaded in parts.
  ///
  /// @param number its position, from 1
  /// @param checksum as [Attributes#CHECKSUM]; empty if none was stored
  public record Part(int number, long size, Optional<String> checksum) {}

  /// Lists the parts of an object that was uploaded in parts. All others have none.
  ///
  /// @param whole the object, as this layer has shown it to the caller
  /// @param after only parts with a greater number
  public List<Part> parts(Caller caller, Found whole, int after, int limit)
      throws InterruptedException {
    if (ReadThrough.isFromSource(whole)) {
      List<SourcePart> all = sources.apply(whole.path()).parts(whole);
      return IntStream.range(after, all.size())
          .limit(limit)
          .mapToObj(i -> new Part(i + 1, all.get(i).size(), checksum(all.get(i))))
          .toList();
    }
    if (!whole.isJoined() || !isOfParts(whole)) {
      return List.of();
    }
    Caller inner = new FollowUp(caller);

    Reading how =
        Reading.content()
            .asStored(Reference.MANIFEST)
            .withVersion(whole.head().version())
            .withCustomerKey(keyOfParts(whole));
    Found manifest = below.read(inner, whole.path(), how);
    var entries = StoredManifest.of(below, inner, manifest, SMALL_PIECE).entries();
    List<Part> parts = new ArrayList<>();
    try {
      int number = 0;
      for (var entry = entries.next();
          entry.isPresent() && parts.size() < limit;
          entry = entries.next()) {
        if (++number > after) {
          parts.add(new Part(number, entry.get().length(), checksum(entry.get())));
        }
      }
    } catch (HttpFault e) {
      throw Failure.unavailable("the manifest broke off", e);
    }
    return List.copyOf(parts);
  }

  /// As [Attributes#CHECKSUM].
  public static Optional<String> checksum(SourcePart part) {
    return part.checksums().entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(sum -> sum.getKey() + " FULL_OBJECT " + sum.getValue());
  }

  private static Optional<String> checksum(ManifestEntry entry) {
    return entry instanceof ManifestEntry.Segment segment ? segment.checksum() : Optional.empty();
  }

  private static Headers attributes(Found manifest) {
    Headers stored = manifest.attributes();
    Headers shown = stored.copy();
    Optional.ofNullable(stored.get(Attributes.SLO_CLASS))
        .ifPresent(name -> shown.setIfAbsent(Attributes.STORAGE_CLASS, name));
    return shown
        .remove("Content-Range")
        .set("ETag", "\"" + stored.getOr(Attributes.SLO_ETAG, "") + "\"")
        .set(MANIFEST_ETAG, stored.getOr("ETag", ""))
        .set("Content-Length", stored.getOr(Attributes.SLO_SIZE, "0"));
  }

  /// The memory of one download.
  ///
  /// @param isSegment whether the object is read as a segment of another. That one's response may
  ///     have begun, so a refusal would break it off: it keeps its parts without a share.
  private record Room(SharedMemory.Part pieces, SharedMemory.Part parts, boolean isSegment) {
    /// Takes memory for packed parts of this size.
    ///
    /// @throws MemoryFailure if there is too little, and the download can still be refused
    void take(long bytes) {
      boolean fits = bytes <= UNCOUNTED || parts.resize(bytes - UNCOUNTED);
      if (!fits && !isSegment) {
        throw new MemoryFailure(
            "Too many objects with thousands of parts are being downloaded now:"
                + " try again later, or ask for smaller ranges.");
      }
    }
  }

  /// A large object with its manifest.
  private final class Whole implements PieceReader.Segments {
    private final Caller caller;
    private final Found manifest;
    private final Headers attributes;
    private final int depth;
    private final Room room;
    private final long size;

    /// Null once the download has its parts.
    private @Nullable StoredManifest entries;

    Whole(
        Caller caller,
        Found manifest,
        Headers attributes,
        StoredManifest entries,
        int depth,
        Room room) {
      this.room = room;
      this.caller = caller;
      this.manifest = manifest;
      this.attributes = attributes;
      this.entries = entries;
      this.depth = depth;
      this.size = ContainerInfo.number(attributes, "Content-Length");
    }

    @Override
    public Found read(ObjectPath path, Reading how) throws InterruptedException {
      return StaticLargeObjects.this.read(
          caller, path, how.withCustomerKey(keyOfParts(manifest)), depth + 1);
    }

    /// Applies the client's conditions and ranges.
    Found selected(Caller client, Reading how) throws InterruptedException {
      boolean isAllowed =
          how.conditions()
              .allowPart(
                  attributes.getOr("ETag", ""),
                  manifest.head().lastModified(),
                  client.at().getEpochSecond());
      return switch (RangeRequest.select(isAllowed ? how.range() : Optional.empty(), size)) {
        case RangeSelection.Whole all ->
            found(Found.Result.WHOLE, size == 0 ? Body.empty() : open(new ByteRange(0, size)));
        case RangeSelection.Unsatisfiable none -> beyond();
        case RangeSelection.Parts parts ->
            parts.ranges().size() == 1
                ? range(parts.ranges().getFirst(), true)
                : ranges(parts.ranges(), client);
      };
    }

    private Found beyond() {
      attributes.set("Content-Range", "bytes */" + size);
      return found(Found.Result.BAD_RANGE, Body.empty());
    }

    private Found range(ByteRange part, boolean withBody) throws InterruptedException {
      attributes.set("Content-Range", part.contentRange(size)).set("Content-Length", part.length());
      return found(Found.Result.PART, withBody ? open(part) : Body.empty());
    }

    private Body open(ByteRange part) throws InterruptedException {
      return SegmentsBody.open(part.length(), sources(part).apply(part));
    }

    /// Answers with several ranges. The boundary contains the transaction's id, so that nobody can
    /// predict it.
    private Found ranges(List<ByteRange> parts, Caller client) throws InterruptedException {
      String salt = client.transactionId() + attributes.getOr("ETag", "");
      String boundary = Md5.hex(salt.getBytes(StandardCharsets.ISO_8859_1));
      long start = parts.stream().mapToLong(ByteRange::start).min().orElseThrow();
      long end = parts.stream().mapToLong(ByteRange::end).max().orElseThrow();
      RangesSource source =
          new RangesSource(
              parts,
              sources(new ByteRange(start, end)),
              boundary,
              attributes.getOr("Content-Type", "application/octet-stream"),
              size);
      attributes
          .set("Content-Type", "multipart/byteranges;boundary=" + boundary)
          .set("Content-Length", source.length());
      return found(Found.Result.PART, SegmentsBody.open(source.length(), source));
    }

    /// Reads the bytes of one entry.
    Found part(Reading how) throws InterruptedException {
      if (how.part() < 0 || how.range().isPresent()) {
        throw new Failure(
            Failure.Kind.INVALID,
            how.part() < 0
                ? "The number of a part is a whole number from 1."
                : "A part and a range cannot be asked for at once.");
      }
      Optional<ByteRange> part = Optional.empty();
      int count = 0;
      long position = 0;
      StoredManifest.Entries all = requireNonNull(entries).entries();
      try {
        for (var entry = all.next(); entry.isPresent(); entry = all.next()) {
          long end = position + entry.get().length();
          if (++count == how.part()) {
            part = Optional.of(new ByteRange(position, end));
            checksum(entry.get()).ifPresent(text -> attributes.set(PART_CHECKSUM, text));
          }
          position = end;
        }
      } catch (HttpFault e) {
        throw Failure.unavailable("the manifest broke off", e);
      }
      attributes.set("X-Parts-Count", count);
      return part.isEmpty() || part.get().length() == 0
          ? beyond()
          : range(part.get(), how.withBody());
    }

    private Found found(Found.Result result, Body body) {
      String upload = manifest.attributes().get(Attributes.UPLOAD_ID);
      return manifest.joined(
          result, attributes, upload == null ? body : holding.during(upload, body));
    }

    /// The sources of ranges within a span; call it once. A hold keeps the parts of an upload, but
    /// not their manifest. So what the span needs of that is read before the response begins.
    private Function<ByteRange, SegmentsBody.Source> sources(ByteRange span) {
      StoredManifest stored = requireNonNull(entries);
      Optional<PackedParts> packed =
          isOfParts(manifest) && !stored.isWhole() ? packed(stored, span) : Optional.empty();
      if (packed.isEmpty()) {
        room.parts.close();
        return range -> new PieceReader(this, pieces(stored), range);
      }
      PackedParts parts = packed.get();
      entries = null;
      room.pieces.close();
      long start = parts.start();
      return range ->
          new PieceReader(
              this, parts.pieces(), new ByteRange(range.start() - start, range.end() - start));
    }

    private Optional<PackedParts> packed(StoredManifest stored, ByteRange span) {
      try {
        return PackedParts.of(account(), stored.entries(), span, room::take);
      } catch (HttpFault e) {
        throw SegmentsBody.unopened(e);
      }
    }

    private Pieces pieces(StoredManifest stored) {
      StoredManifest.Entries all = stored.entries();
      return () -> all.next().map(this::piece);
    }

    /// The account with the segments.
    private String account() {
      String own = manifest.path().account();
      return isOfParts(manifest) ? UploadNames.account(own) : own;
    }

    private Piece piece(ManifestEntry entry) {
      return switch (entry) {
        case ManifestEntry.Data data -> new Piece.Inline(data.bytes());
        case ManifestEntry.Segment segment ->
            new Piece.Stored(
                ObjectPath.object(account(), segment.container(), segment.object()),
                segment.hash()::equals,
                segment.size(),
                segment.range().orElse(new ByteRange(0, segment.size())));
      };
    }
  }
}
