package org.martlet.storageservice.copy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.martlet.common.event.EventKind;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.remote.Download;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.UploadToken;
import org.martlet.storageservice.UploadedPart;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.Origin;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.seal.Encryption;

/// Copies an object part by part, as an ordinary multipart upload. Only its manifest gets the
/// source's date.
final class PartsCopy {
  private static final Pattern ETAG = Pattern.compile("[0-9a-f]{32}-[0-9]{1,5}");
  private static final int AT_ONCE = 4;
  private static final int MAX_PARTS = 10_000;

  /// Where the source does not tell the sizes.
  private static final long PART_BYTES = 64 << 20;

  /// No user has this name.
  private static final String INITIATOR = ".import";

  private final Uploads uploads;
  private final Caller caller;
  private final Source source;
  private final ObjectPath path;

  PartsCopy(Uploads uploads, Caller caller, Source source, ObjectPath path) {
    this.uploads = uploads;
    this.caller = new Importer(caller.transactionId(), caller.at());
    this.source = source;
    this.path = path;
  }

  static boolean isNeededFor(String etag) {
    return ETAG.matcher(etag).matches();
  }

  /// @param parts empty if they are unknown
  /// @param writer stores the manifest, once the parts have proved the ETag
  void run(SourceVersion version, List<SourcePart> parts, LargeObjects.Writer writer)
      throws SourceFault, InterruptedException {
    Headers type =
        Headers.of(
            "Content-Type",
            version.headers().getOrDefault("content-type", "application/octet-stream"));
    OpenUpload upload = uploads.begin(caller, path, type, Encryption.BY_DEFAULT);
    try {
      SortedMap<Integer, String> etags =
          send(upload, version, parts.isEmpty() ? evenly(version.size()) : parts);
      // MinIO makes the ETag of an encrypted upload from sealed ones.
      boolean isProof =
          !parts.isEmpty()
              && version.details() instanceof SourceVersion.S3 s3
              && s3.encryption().isEmpty();
      if (isProof && !Uploads.etag(List.copyOf(etags.values())).equals(version.etag())) {
        throw CheckedBody.wrong("ETag");
      }
      uploads.completeCopy(caller, upload, etags, version.etag(), writer);
    } catch (SourceFault | Failure failed) {
      abort(upload.token());
      throw failed;
    }
  }

  private static List<SourcePart> evenly(long size) {
    long each = Math.max(PART_BYTES, Math.ceilDiv(size, MAX_PARTS));
    return LongStream.range(0, Math.max(1, Math.ceilDiv(size, each)))
        .mapToObj(n -> new SourcePart(Math.min(each, size - n * each), Map.of()))
        .toList();
  }

  private record Piece(int number, ByteRange range, Map<String, String> checksums) {}

  private SortedMap<Integer, String> send(
      OpenUpload upload, SourceVersion version, List<SourcePart> parts)
      throws SourceFault, InterruptedException {
    List<Piece> pieces = new ArrayList<>();
    long start = 0;
    for (SourcePart part : parts) {
      pieces.add(
          new Piece(
              pieces.size() + 1, new ByteRange(start, start + part.size()), part.checksums()));
      start += part.size();
    }
    SortedMap<Integer, String> etags = new ConcurrentSkipListMap<>();
    try {
      FewAtOnce.each(
          pieces, AT_ONCE, piece -> etags.put(piece.number(), send(upload, version, piece)));
    } catch (CompletionException wrapped) {
      if (wrapped.getCause() instanceof SourceFault fault) {
        throw fault;
      }
      throw wrapped;
    }
    return etags;
  }

  private String send(OpenUpload upload, SourceVersion version, Piece piece)
      throws InterruptedException {
    long size = piece.range().length();
    try (Download download =
        size == 0
            ? new Download(version, Body.empty())
            : source.open(version.ref(), Optional.of(piece.range()))) {
      var checked = new CheckedBody(size, piece.checksums());
      UploadedPart part =
          uploads.put(
              caller,
              upload,
              piece.number(),
              checked.watching(download.body()),
              Optional.empty(),
              () -> SourceAttributes.checksum(piece.checksums()));
      checked.mustMatch();
      return part.etag();
    } catch (SourceFault fault) {
      throw new CompletionException(fault);
    }
  }

  /// Aborts the uploads that killed copies have left. Call it when the whole name is here: a rival
  /// that loses its upload then has nothing left to do.
  void abortLeftovers() throws InterruptedException {
    String name = String.valueOf(path.object());
    for (Uploads.Listed listed :
        uploads.open(
            caller, UploadNames.bucketOf(path), new Uploads.Wanted(name, "", "", "", 100))) {
      if (listed instanceof Uploads.Listed.Upload open
          && open.key().equals(name)
          && open.initiator().equals(Optional.of(INITIATOR))) {
        abort(open.token());
      }
    }
  }

  private void abort(UploadToken upload) throws InterruptedException {
    try {
      uploads.abort(caller, path, upload.text());
    } catch (Failure goneOrAway) {
      // The next copy of the name finds it, if it is still there.
    }
  }

  /// Has all rights: that to copy was checked before, and is checked again for the manifest.
  private record Importer(String transactionId, Instant at) implements Caller {
    @Override
    public void must(Effect effect, ContainerInfo container) {}

    @Override
    public void concerns(int policyIndex) {}

    @Override
    public boolean setsQuotasOf(String account) {
      return true;
    }

    @Override
    public Origin origin() {
      return new Origin(EventKind.CREATED_BY_PUT, INITIATOR, "");
    }
  }
}
