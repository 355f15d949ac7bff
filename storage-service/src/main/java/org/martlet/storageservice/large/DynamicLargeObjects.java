package org.martlet.storageservice.large;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.container.SharedPlaces;
import org.martlet.storageservice.join.SegmentsBody;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.Encryption;

/// Shows dynamic large objects (DLO): an object with `X-Object-Manifest: container/prefix` stands
/// for all objects with that prefix, joined.
///
/// Length and ETag (the MD5 of the segments' ETags, in quotes) are known only if all segments fit
/// in one listing. Ranges need them, and only a single range is supported.
public final class DynamicLargeObjects extends ObjectLayer {

  /// The most pages of listings whose JSON is in memory at once.
  private static final int MAX_PARSING = 8;

  private final Objects segments;
  private final ListingPages pages;
  private final ObjectAccess access;
  private final int listingLimit;
  private final SharedPlaces parsing = new SharedPlaces(MAX_PARSING, MAX_PARSING / 2);
  private final SharedMemory memory;

  /// @param segments reads the segments, which may be large objects themselves
  /// @param listingLimit the most entries of one listing
  public DynamicLargeObjects(
      Objects below,
      Objects segments,
      ListingPages pages,
      ObjectAccess access,
      int listingLimit,
      SharedMemory heap) {
    super(below);
    this.memory = heap.pool(64 << 20);
    this.segments = segments;
    this.pages = pages;
    this.access = access;
    this.listingLimit = listingLimit;
  }

  @Override
  public Found read(Caller caller, ObjectPath path, Reading how) throws InterruptedException {
    if (!how.resolves(Reference.MANIFEST)) {
      return below.read(caller, path, how);
    }
    Found found = below.read(caller, path, how.ignoringRangeOf(Attributes.DLO_MANIFEST));
    boolean isManifest =
        !found.attributes().getOr(Attributes.DLO_MANIFEST, "").isEmpty()
            && !StaticLargeObjects.isManifest(found);
    if (isManifest && !how.usesKeys()) {
      // The segments are not listed, so the size is unknown.
      found.attributes().remove("Content-Length");
      return found;
    }
    return isManifest ? joined(caller, found, how) : found;
  }

  /// The facts about the whole object. Only the first page of segments is kept; the others are
  /// listed again when the reader reaches them.
  ///
  /// @param pageHashes hashes of the pages, to notice changes; empty if not all pages were read
  private record Whole(
      List<Segment> firstPage,
      List<Integer> pageHashes,
      boolean complete,
      long bytes,
      String etag) {}

  /// The large object in place of its manifest.
  ///
  /// @throws Failure if the segments' container is missing or does not answer, or the first segment
  ///     cannot be read
  private Found joined(Caller caller, Found manifest, Reading how) throws InterruptedException {
    manifest.discard();
    Prefix prefix =
        Prefix.of(manifest.path(), manifest.attributes())
            .orElseThrow(
                () ->
                    new Failure(
                        Failure.Kind.CONFLICT,
                        "The manifest does not name a container and a prefix."));
    mustBeThere(caller, prefix);
    SegmentListing listing = listing(caller, prefix);
    ListedStorage storage = new ListedStorage();
    Whole whole = whole(listing, storage);
    showStorage(caller, manifest, whole.complete ? storage : new ListedStorage());
    return answer(caller, manifest, how, listing, whole);
  }

  /// Where the segments are.
  public record Prefix(ObjectPath container, String text) {
    public static Optional<Prefix> of(ObjectPath manifest, Headers attributes) {
      String decoded =
          PercentCoding.decodeName(attributes.getOr(Attributes.DLO_MANIFEST, "")).orElse("");
      int slash = decoded.indexOf('/');
      return slash <= 0 || slash + 1 == decoded.length()
          ? Optional.empty()
          : Optional.of(
              new Prefix(
                  ObjectPath.container(manifest.account(), decoded.substring(0, slash)),
                  decoded.substring(slash + 1)));
    }
  }

  SegmentListing listing(Caller caller, Prefix prefix) {
    return new SegmentListing(pages, prefix.container, prefix.text, listingLimit, caller, parsing);
  }

  private Effect listingOf(Prefix prefix) {
    return Effect.listing(
        Action.LIST_BUCKET,
        prefix.container,
        ListingPart.first(listingLimit).withPrefix(prefix.text));
  }

  /// Replaces what the manifest says about itself by what holds for the segments.
  private void showStorage(Caller caller, Found manifest, ListedStorage storage)
      throws InterruptedException {
    Headers attributes = manifest.attributes().remove(Attributes.STORAGE_CLASS);
    storage
        .storageClass()
        .filter(name -> !name.equals(StoragePolicy.STANDARD))
        .ifPresent(name -> attributes.set(Attributes.STORAGE_CLASS, name));
    if (manifest.isEncrypted()) {
      ContentStorage.text(storage.encryption(segment -> modeOf(caller, segment)))
          .ifPresent(text -> attributes.set(Attributes.SLO_ENCRYPTION, text));
    }
  }

  private Encryption modeOf(Caller caller, ObjectPath segment) throws InterruptedException {
    try {
      Found found = below.read(new FollowUp(caller), segment, Reading.head().withoutKeys());
      found.discard();
      return found.encryption();
    } catch (Failure unknown) {
      return Encryption.NONE;
    }
  }

  /// The class of the segments that a new manifest has now. Empty if it has none yet, if the caller
  /// may not list them, or if it is no manifest of this kind.
  public Optional<String> classOfSegments(Caller caller, ObjectPath path, Headers attributes)
      throws InterruptedException {
    Optional<Prefix> prefix = Prefix.of(path, attributes);
    ListedStorage storage = new ListedStorage();
    if (prefix.isPresent()) {
      ContainerInfo container = access.containerOf(prefix.get().container);
      if (container.exists() && caller.may(listingOf(prefix.get()), container)) {
        whole(listing(caller, prefix.get()), storage);
      }
    }
    return storage.storageClass();
  }

  /// A missing container differs from an empty one: its objects are unknown, not absent.
  ///
  /// The right to read objects by name is not enough to get all objects of a prefix: that needs the
  /// right to list them.
  private void mustBeThere(Caller caller, Prefix prefix) {
    try {
      access.allowed(caller, listingOf(prefix));
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.MISSING ? SegmentListing.noContainer() : failure;
    }
  }

  private Found answer(
      Caller caller, Found manifest, Reading how, SegmentListing listing, Whole whole)
      throws InterruptedException {
    Headers attributes =
        manifest
            .attributes()
            .copy()
            .remove("Content-Length")
            .remove("Content-Range")
            .remove("ETag");
    if (whole.complete) {
      attributes.set("ETag", whole.etag);
    }
    Found.Result refusal = refusal(how.conditions(), manifest.result(), whole);
    if (refusal != Found.Result.WHOLE) {
      return manifest.joined(refusal, attributes, Body.empty());
    }
    RangeSelection selected = selected(how, whole);
    if (selected instanceof RangeSelection.Unsatisfiable) {
      attributes.set("Content-Range", "bytes */" + whole.bytes);
      return manifest.joined(Found.Result.BAD_RANGE, attributes, Body.empty());
    }
    boolean isPart = selected instanceof RangeSelection.Parts;
    ByteRange range =
        selected instanceof RangeSelection.Parts parts
            ? parts.ranges().getFirst()
            : new ByteRange(0, whole.complete ? whole.bytes : PieceReader.UNKNOWN_END);
    if (isPart) {
      attributes.set("Content-Range", range.contentRange(whole.bytes));
    }
    if (whole.complete) {
      attributes.set("Content-Length", range.length());
    }
    Found.Result result = isPart ? Found.Result.PART : Found.Result.WHOLE;
    if (!how.withBody()) {
      return manifest.joined(result, attributes, Body.empty());
    }
    SharedMemory.Part part = memory.part(Payer.of(caller, manifest.path().account()));
    try {
      SegmentPages pages = new SegmentPages(listing, whole.firstPage, whole.pageHashes, part);
      Caller onward = SegmentCaller.reading(caller, caller);
      PieceReader reader =
          new PieceReader((path, read) -> segments.read(onward, path, read), pages, range);
      Body body = SegmentsBody.open(whole.complete ? range.length() : -1, reader);
      return manifest.joined(result, attributes, body).during(part);
    } catch (RuntimeException | InterruptedException e) {
      part.close();
      throw e;
    }
  }

  private Whole whole(SegmentListing listing, ListedStorage storage) throws InterruptedException {
    List<Segment> first = listing.page("", storage);
    List<Integer> hashes = new ArrayList<>();
    MessageDigest md5 = Md5.digest();
    long bytes = 0;
    int count = 0;
    List<Segment> page = first;
    while (true) {
      for (Segment segment : page) {
        md5.update(segment.hash().getBytes(StandardCharsets.ISO_8859_1));
        bytes += segment.bytes();
      }
      hashes.add(page.hashCode());
      count += page.size();
      if (count >= listingLimit) {
        return new Whole(first, List.of(), false, 0, "");
      }
      if (page.size() < listing.limit()) {
        String etag = "\"" + HexFormat.of().formatHex(md5.digest()) + "\"";
        return new Whole(first, List.copyOf(hashes), true, bytes, etag);
      }
      page = listing.page(page.getLast().name(), storage);
    }
  }

  /// Whether the client's conditions allow sending the whole object.
  private static Found.Result refusal(Conditions conditions, Found.Result ofManifest, Whole whole) {
    if (isDecidedByDates(conditions, ofManifest)) {
      return ofManifest;
    }
    return whole.complete ? Found.Result.byTags(conditions, whole.etag) : Found.Result.WHOLE;
  }

  /// Whether the manifest's own date decides the request; its ETag is not the object's. An
  /// unchanged manifest proves nothing, since segments change without it.
  private static boolean isDecidedByDates(Conditions conditions, Found.Result ofManifest) {
    return ofManifest == Found.Result.CONDITION_FAILED && conditions.ifMatch().isEmpty();
  }

  /// The requested range. Only a single one is supported, and only in requests for a body.
  private static RangeSelection selected(Reading how, Whole whole) {

    boolean counts =
        whole.complete
            && how.withBody()
            && how.conditions().allowPart(whole.etag, OptionalLong.empty(), 0);
    return RangeRequest.select(
        how.range().filter(range -> counts && range.isSingle()), whole.bytes);
  }
}
