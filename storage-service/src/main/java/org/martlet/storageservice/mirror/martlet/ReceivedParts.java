package org.martlet.storageservice.mirror.martlet;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.common.event.EventKind;
import org.martlet.common.http.Body;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.EndedUploadFailure;
import org.martlet.storageservice.container.Origin;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.policy.Action;

/// Takes a version part by part, as an ordinary multipart upload. Only its manifest gets the
/// source's clock. The upload's initiator names the mirror and the version, so a source can use no
/// other one.
final class ReceivedParts {
  private final ClusterWrites writes;
  private final Uploads uploads;
  private final Caller uploader;

  /// @param moment of the version
  ReceivedParts(ClusterWrites writes, Timestamp moment) {
    this.writes = writes;
    this.uploads = writes.store().uploads();
    this.uploader =
        new Uploader(
            writes.caller().transactionId(),
            writes.caller().at(),
            new Origin(
                EventKind.CREATED_BY_PUT,
                ".mirror-" + writes.inflow().mirror() + "-" + moment,
                ""));
  }

  /// Has all rights: that to replicate was checked before.
  private record Uploader(String transactionId, Instant at, Origin origin) implements Caller {
    @Override
    public void must(Effect effect, ContainerInfo container) {}

    @Override
    public void concerns(int policyIndex) {}
  }

  String begin(Offer offer) throws InterruptedException {
    Headers ofParts =
        writes
            .attributes(offer)
            .removeIf(
                name ->
                    !FieldName.same(name, VersionContent.TYPE)
                        && !FieldName.same(name, Attributes.STORAGE_CLASS));
    return uploads.begin(uploader, writes.path(), ofParts, writes.encryption(offer)).token().text();
  }

  void put(Message.PutPart part, Body body) throws InterruptedException {
    Admission.checkPart(part);
    uploads.put(
        uploader,
        find(part.upload().id()).orElseThrow(EndedUploadFailure::new),
        part.number(),
        body,
        Optional.of(part.md5()),
        () ->
            part.checksum().isEmpty()
                ? new Headers()
                : Headers.of(Attributes.CHECKSUM, part.checksum()));
  }

  void complete(Offer offer, String id, List<String> md5s, Runnable guard)
      throws InterruptedException {
    VersionContent.Payload payload = offer.content().payload();
    Admission.must(
        payload.form() == VersionContent.Form.PARTS
            && !md5s.isEmpty()
            && md5s.size() <= Admission.MAX_PARTS,
        "parts");
    SortedMap<Integer, String> etags = new TreeMap<>();
    md5s.forEach(md5 -> etags.put(etags.size() + 1, md5));
    uploads.completeCopy(
        uploader,
        find(id).orElseThrow(EndedUploadFailure::new),
        etags,
        payload.etag(),
        (manifest, text) -> {
          Headers all = manifest.attributes().copy();
          Admission.must(ContainerInfo.number(all, Attributes.SLO_SIZE) == payload.size(), "size");
          writes.attributes(offer).forEach(all::set);
          return writes.write(offer, manifest.with(all, manifest.etag()), text, guard);
        });
  }

  void abort(String id) throws InterruptedException {
    if (find(id).isPresent()) {
      uploads.abort(uploader, writes.path(), id);
    }
  }

  /// Aborts what killed or slower senders have begun for a version that needs no body any more.
  void abortLeftovers() throws InterruptedException {
    String name = String.valueOf(writes.path().object());
    for (Uploads.Listed listed :
        uploads.open(uploader, writes.bucket(), new Uploads.Wanted(name, "", "", "", 100))) {
      if (listed instanceof Uploads.Listed.Upload open
          && open.key().equals(name)
          && isOwn(open.initiator())) {
        abort(open.token().text());
      }
    }
  }

  private Optional<OpenUpload> find(String id) throws InterruptedException {
    return uploads
        .find(uploader, Action.PUT_OBJECT, writes.path(), id)
        .filter(upload -> isOwn(upload.initiator()));
  }

  private boolean isOwn(Optional<String> initiator) {
    return initiator.equals(Optional.of(uploader.origin().user()));
  }
}
