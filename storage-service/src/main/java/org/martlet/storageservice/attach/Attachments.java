package org.martlet.storageservice.attach;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Versioning;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ImportFailure;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.MemoryFailure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.container.SourceRows;
import org.martlet.storageservice.copy.Copies;
import org.martlet.storageservice.copy.UnlistedNames;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.ReadThrough;

/// Serves the attached buckets of a process.
///
/// - Source: `docs/adr/0063-reading-through.md`.
/// - Threads: any; blocks.
public final class Attachments implements SourceRows {
  /// Less than clients wait for a response.
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  final Copies copies;
  final SourceCalls reads;
  final SourceCalls readsOfStrangers;
  final SourceCalls copying;
  final SourceParts parts;
  final SharedMemory memory;
  final UnlistedNames unlisted;
  private final ListingPages pages;
  private final int pageSize;
  private final CoveredSpans covered = new CoveredSpans();

  /// Finds the source of a remote.
  @FunctionalInterface
  public interface Sources {
    Source named(String remote) throws SourceFault;
  }

  /// @param pages lists only what is here
  /// @param listingLimit the most rows that servers list at once
  public Attachments(
      Sources sources, Copies copies, ListingPages pages, int listingLimit, SharedMemory heap) {
    this.copies = copies;
    this.unlisted = new UnlistedNames(copies.pins());
    this.reads = new SourceCalls(sources, 128, PATIENCE);
    this.readsOfStrangers = new SourceCalls(sources, 32, PATIENCE);
    this.copying = new SourceCalls(sources, 32, PATIENCE.dividedBy(2));
    this.parts = new SourceParts(reads);
    this.memory = heap.pool(256 << 20);
    this.pages = pages;
    this.pageSize = Math.min(listingLimit, Source.MAX_PAGE);
  }

  public Copies copies() {
    return copies;
  }

  public ReadThrough of(BucketImport record, ContainerInfo container) {
    return new AttachedBucket(this, record, container, false);
  }

  /// Whether the objects of a source can have ACLs; true if it does not tell.
  public boolean mayHaveAcls(BucketImport of) {
    try {
      return Failure.ifInterrupted(() -> reads.ask(of, source -> hasAcls(source, of.bucket())));
    } catch (ImportFailure unknown) {
      return true;
    }
  }

  /// Some stores tell only when they are asked about an object.
  private static boolean hasAcls(Source source, String bucket) throws SourceFault {
    if (!source.hasAcls(bucket)) {
      return false;
    }
    List<ListedVersion> first = source.objects(bucket, "", "", "", 1).objects();
    return first.isEmpty() || source.acl(source.describe(first.getFirst().in(bucket))).isPresent();
  }

  /// Pages in which attached buckets also list what only their sources have.
  public static ListingPages showing(SourceRows rows, ListingPages here, InfoCache cache) {
    return (request, newest) -> {
      ContainerInfo container = cache.containerOf(request.path());
      Optional<BucketImport> attached = BucketImport.attachedTo(container);
      return attached.isEmpty()
          ? here.read(request, newest)
          : new BackendAnswer(
              200,
              new Headers(),
              rows.merged(attached.get(), container, request),
              Optional.empty());
    };
  }

  LocalRows rows(BackendRequest like) {
    return new LocalRows(pages, like);
  }

  @Override
  public Body merged(BucketImport of, ContainerInfo container, BackendRequest page)
      throws InterruptedException {
    QueryString query = QueryString.parse(page.query());
    boolean versions = query.get("versions") != null;
    RowForm form =
        page.headers().contains(BackendHeaders.ROW_FORM)
            ? new S3Form()
            : new JsonForm(query.get("details") != null);
    var sides =
        new ClusterSides(
            new AttachedBucket(this, of, container, false), rows(page), form, versions);
    var listing =
        new MergedListing(
            sides,
            versions && ContainerVersioning.of(container) != Versioning.NEVER,
            pageSize,
            covered.of(page.path(), of, versions),
            deadline());
    SharedMemory.Part part = memory.part(Payer.writersOf(page.path().account()));
    try {
      List<Row> rows =
          listing.list(
              ListingPart.parse(query),
              query.getOr("version_marker", ""),
              row -> take(part, row.memory()));
      return Bodies.sliced(form.join(rows), part::close);
    } catch (RuntimeException | InterruptedException e) {
      part.close();
      throw e;
    }
  }

  /// Tells whether a request has used up its time.
  BooleanSupplier deadline() {
    Instant end = copies.clock().instant().plus(PATIENCE);
    return () -> copies.clock().instant().isAfter(end);
  }

  static void take(SharedMemory.Part part, long bytes) {
    if (!part.take(bytes)) {
      throw new MemoryFailure("Too much is being read from the source of an import. Try again.");
    }
  }
}
