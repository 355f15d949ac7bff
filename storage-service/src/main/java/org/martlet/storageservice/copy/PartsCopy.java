package org.martlet.storageservice.copy;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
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
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.seal.Encryption;

/// Copies an object part by part, as an ordinary multipart upload. Only its manifest gets the
/// source's date.
final class PartsCopy {
  private static final Pattern ETAG = Pattern.compile("[0-9a-f]{32}-[0-9]{1,5}");
  private static final int MAX_PARTS = 10_000;

  /// Where the source does not tell the sizes.
  private static final long PART_BYTES = 64 << 20;

  private final Uploads uploads;
  private final Caller caller;
  private final Source source;
  private final ObjectPath path;

  PartsCopy(Uploads uploads, Caller caller, Source source, ObjectPath path) {
    this.uploads = uploads;
    this.caller = new Importer(caller);
    this.source = source;
    this.path = path;
  }

  static boolean isNeededFor(String etag) {
    return ETAG.matcher(etag).matches();
  }

  /// @param parts empty if they are unknown
  /// @param writer stores the manifest, unless the parts contradict the ETag or a checksum
  /// @return whether one of those has proved the bytes
  boolean run(
      SourceVersion version,
      List<SourcePart> parts,
      Encryption encryption,
      LargeObjects.Writer writer)
      throws SourceFault, InterruptedException {
    Headers type =
        Headers.of(
            "Content-Type",
            version.headers().getOrDefault("content-type", "application/octet-stream"));
    OpenUpload upload = uploads.begin(caller, path, type, encryption);
    try {
      SourceChecksums whole = SourceChecksums.of(version);
      List<Piece> pieces = pieces(whole, parts.isEmpty() ? evenly(version.size()) : parts);
      SortedMap<Integer, String> etags = new ConcurrentSkipListMap<>();
      Transfers.each(pieces, piece -> etags.put(piece.number, send(upload, version, piece)));
      boolean byChecksum =
          whole.prove(pieces.stream().map(Piece::body).toList(), !parts.isEmpty())
              || pieces.stream().allMatch(piece -> piece.checksums.coverOneBody());
      boolean byEtag = Uploads.etag(List.copyOf(etags.values())).equals(version.etag());
      if (!byEtag && !byChecksum && !parts.isEmpty() && hasEtagOfParts(version)) {
        Transfers.each(pieces, piece -> mustReadAgain(version, piece, etags));
      }
      uploads.completeCopy(caller, upload, etags, version.etag(), writer);
      return byChecksum || byEtag;
    } catch (SourceFault | Failure failed) {
      abort(upload.token());
      throw failed;
    }
  }

  /// In place of an invented ETag, two equal reads prove the bytes.
  private void mustReadAgain(SourceVersion version, Piece piece, Map<Integer, String> etags)
      throws SourceFault {
    if (!SourceAttributes.inventsEtags(source)
        || !Transfers.md5(source, version, piece.range).equals(etags.get(piece.number))) {
      throw CheckedBody.wrong("ETag");
    }
  }

  /// MinIO makes the ETag of an encrypted upload from sealed ones.
  private boolean hasEtagOfParts(SourceVersion version) {
    boolean isEncrypted =
        version.details() instanceof SourceVersion.S3 s3 && s3.encryption().isPresent();
    return SourceAttributes.hasDigest(version) && !(isEncrypted && source.isMinio());
  }

  private static List<SourcePart> evenly(long size) {
    long each = Math.max(PART_BYTES, Math.ceilDiv(size, MAX_PARTS));
    return LongStream.range(0, Math.max(1, Math.ceilDiv(size, each)))
        .mapToObj(n -> new SourcePart(Math.min(each, size - n * each), Map.of()))
        .toList();
  }

  /// @param kept the algorithm of the checksum that is stored with it
  private record Piece(
      int number,
      ByteRange range,
      SourceChecksums checksums,
      Optional<ChecksumAlgorithm> kept,
      CheckedBody body) {
    Headers facts() {
      return kept.map(algorithm -> body.checksum(algorithm).addTo(new Headers()))
          .orElseGet(Headers::new);
    }
  }

  private static List<Piece> pieces(SourceChecksums whole, List<SourcePart> parts) {
    List<Piece> pieces = new ArrayList<>();
    long start = 0;
    for (SourcePart part : parts) {
      SourceChecksums own = whole.ofPart(part);
      Set<ChecksumAlgorithm> all = Sets.union(own.algorithms(), whole.algorithms());
      pieces.add(
          new Piece(
              pieces.size() + 1,
              new ByteRange(start, start + part.size()),
              own,
              all.stream().filter(one -> part.checksums().containsKey(one.name())).findFirst(),
              new CheckedBody(part.size(), all)));
      start += part.size();
    }
    return pieces;
  }

  private String send(OpenUpload upload, SourceVersion version, Piece piece)
      throws SourceFault, InterruptedException {
    try (Download download = Transfers.open(source, version, piece.range)) {
      Body body = piece.body.watching(download.body());
      UploadedPart part =
          uploads.put(caller, upload, piece.number, body, Optional.empty(), piece::facts);
      piece.checksums.mustMatch(piece.body);
      return part.etag();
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
          && open.initiator().equals(Optional.of(Importer.NAME))) {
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
}
