package org.martlet.storageservice.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.remote.SourceFault;
import org.martlet.remote.sync.SyncedContainer;
import org.martlet.remote.sync.SyncedContainer.Held;
import org.martlet.remote.sync.SyncedContainer.Outcome;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.sync.SyncSegments.Cut;

/// Sends or compares one name. The later tick wins, and the other side decides that again with
/// each change, so requests may be late or repeated.
record NameSync(Subject subject, Outgoing here, SyncedContainer other) {

  private static final Compared WRITTEN_LATER =
      new Compared(Compared.Kind.CHANGED_THERE, "It was written there later.");

  Sent send() throws SourceFault, InterruptedException {
    if (!here.head().isLive()) {
      // The segments go first: without their manifest, a further attempt would not find them.
      deleteSegments(head(subject.name()).filter(held -> lead(held) >= 0).flatMap(NameSync::cut));
      return other.delete(subject.name(), here.clock()) ? Sent.changed(0) : Sent.NOTHING;
    }
    if (Delivery.of(subject.mirror(), here.head()).isPresent()) {
      return Sent.NOTHING;
    }
    if (here.isOfParts()
        && !here.head().attributes().getOr(Attributes.DLO_MANIFEST, "").isEmpty()) {
      // To read it would follow the manifest with the cluster's rights.
      return Sent.refused(
          "The object is a multipart upload with X-Object-Manifest. Write it again.");
    }
    Optional<Held> there = head(subject.name());
    return isAsNew(there) ? found(there.orElseThrow(), Sent.NOTHING) : put(there);
  }

  private boolean isAsNew(Optional<Held> there) {
    return there.filter(held -> lead(held) <= 0).isPresent();
  }

  /// Notes that the other side has this state, or a later one.
  private Sent found(Held there, Sent result) throws InterruptedException {
    boolean isReshaped = lead(there) == 0 && (here.isOfParts() || cut(there).isPresent());
    return noted(Delivery.ARRIVED, isReshaped ? there.etag() : etagThere().orElse(""), result);
  }

  private Optional<String> etagThere() {
    return Delivery.etagThere(subject.mirror(), here.head());
  }

  private Sent noted(Delivery delivery, String etag, Sent result) throws InterruptedException {
    here.note(subject.mirror(), delivery, Delivery.isEtag(etag) ? etag : "");
    return result;
  }

  private Sent put(Optional<Held> there) throws SourceFault, InterruptedException {
    Optional<Cut> before = there.flatMap(NameSync::cut);
    Found whole = here.read(Reading.content());
    long size = Outgoing.size(whole);
    Optional<Cut> cut =
        size > other.largestBody() && !here.isManifest()
            ? Optional.of(Cut.of(here.head().data(), size, other.largestBody()))
            : Optional.empty();
    Headers headers = here.headers(whole);
    if (here.isOfParts() && there.filter(held -> !isManifest(held)).isPresent()) {
      etagThere().filter(there.get().etag()::equals).ifPresent(md5 -> headers.set("ETag", md5));
    }
    Outcome outcome =
        cut.isPresent()
            ? putInSegments(whole, cut.get())
            : other.put(subject.name(), here.clock(), headers, whole.body());
    return switch (outcome) {
      case Outcome.Outdated outdated -> notStored();
      case Outcome.Rejected rejected -> Sent.refused(rejected.why());
      case Outcome.Stored stored -> {
        // A manifest may have come from there, and still name them.
        if (!here.isManifest() && !before.equals(cut)) {
          deleteSegments(before);
        }
        yield noted(
            Delivery.ARRIVED,
            here.isOfParts() || cut.isPresent() ? stored.etag() : "",
            Sent.changed(size));
      }
    };
  }

  /// The other side has taken only the metadata, or has something later.
  private Sent notStored() throws SourceFault, InterruptedException {
    Optional<Held> there = head(subject.name());
    if (isAsNew(there)) {
      return found(there.orElseThrow(), lead(there.get()) == 0 ? Sent.changed(0) : Sent.NOTHING);
    }
    // After a resync, the operator expects every object there.
    return subject.mirror().round() > 0 && !subject.isQueued()
        ? Sent.refused("The destination has deleted it later. POST the object to send it again.")
        : noted(Delivery.TOO_LATE, "", Sent.NOTHING);
  }

  /// Segments that are there stay, so after a POST only the manifest travels.
  private Outcome putInSegments(Found whole, Cut cut) throws SourceFault, InterruptedException {
    whole.discard();
    if (cut.count() > Cut.MAX_COUNT) {
      return new Outcome.Rejected(
          "The object would need more than " + Cut.MAX_COUNT + " segments.");
    }
    List<ManifestEntry> entries = new ArrayList<>();
    for (int i = 0; i < cut.count(); i++) {
      String name = new SyncSegments(subject.path()).name(cut, i);
      long start = i * cut.segmentSize();
      ByteRange range =
          new ByteRange(start, Math.min(start + cut.segmentSize(), Outgoing.size(whole)));
      Outcome outcome = putSegment(name, range);
      if (!(outcome instanceof Outcome.Stored stored)) {
        return outcome;
      }
      entries.add(
          new ManifestEntry.Segment(
              other.name(),
              name,
              range.length(),
              stored.etag(),
              "application/octet-stream",
              cut.body().secondsRoundedUp(),
              Optional.empty(),
              false,
              Optional.empty()));
    }
    LargeObjects.Text text = LargeObjects.asStored(Manifest.of(entries), new Headers());
    Headers headers =
        here.headers(whole)
            .set("ETag", text.etag())
            .set(Attributes.SLO_FLAG, "True")
            .set(Cut.HEADER, cut.text());
    return other.put(subject.name(), here.clock(), headers, text.body());
  }

  private Outcome putSegment(String name, ByteRange range)
      throws SourceFault, InterruptedException {
    Optional<Held> there = head(name);
    if (there.isEmpty()) {
      Found part = here.read(Reading.content().withRange(range));
      Outcome outcome = other.put(name, here.clock(), Outgoing.ofBytes(part), part.body());
      if (!(outcome instanceof Outcome.Outdated)) {
        return outcome;
      }
      // Another server may have been faster.
      there = head(name);
    }
    return there
        .<Outcome>map(held -> new Outcome.Stored(held.etag()))
        .orElseGet(Outcome.Outdated::new);
  }

  private void deleteSegments(Optional<Cut> cut) throws SourceFault {
    for (int i = 0; cut.isPresent() && i < cut.get().count(); i++) {
      other.delete(new SyncSegments(subject.path()).name(cut.get(), i), here.clock());
    }
  }

  Compared compare() throws SourceFault, InterruptedException {
    Optional<Held> there = head(subject.name());
    if (there.isEmpty()) {
      return here.head().isLive()
          ? new Compared(Compared.Kind.MISSING, "It has not arrived, or was deleted there.")
          : Compared.EQUAL;
    }
    long lead = lead(there.get());
    if (lead < 0 && !here.head().isLive()) {
      return WRITTEN_LATER;
    }
    if (!here.head().isLive()) {
      return new Compared(Compared.Kind.DIFFERENT, "It is deleted here, but not there.");
    }
    if (lead > 0) {
      return new Compared(Compared.Kind.DIFFERENT, "It is older there.");
    }
    Compared content = new SyncedLikeness(here, there.get(), etagThere()).compare();
    return lead < 0 && content.kind() == Compared.Kind.DIFFERENT ? WRITTEN_LATER : content;
  }

  static boolean isManifest(Held there) {
    return there.headers().contains(Attributes.SLO_FLAG);
  }

  private Optional<Held> head(String name) throws SourceFault {
    return other.head(name, Timestamp.of(here.caller().at()));
  }

  /// By how many ticks the state here is later.
  private long lead(Held there) {
    return here.clock().ticks() - there.timestamp().ticks();
  }

  private static Optional<Cut> cut(Held there) {
    return Cut.in(there.headers());
  }
}
