package org.martlet.storageservice.sync;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.remote.sync.SyncedContainer.Held;
import org.martlet.storageservice.likeness.Aspect;
import org.martlet.storageservice.likeness.Differences;
import org.martlet.storageservice.likeness.Differences.Verdict;
import org.martlet.storageservice.likeness.Likeness;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Reading;

/// Holds an object against what a HEAD has shown of its copy. Container sync can ask no more.
///
/// @param joined see [Delivery#etagThere]
record SyncedLikeness(Outgoing here, Held there, Optional<String> joined) {
  Compared compare() throws InterruptedException {
    Found found = here.read(Reading.head().withoutCustomerKey());
    found.discard();
    Likeness original =
        Likeness.of(found.attributes(), false).withHeaders(shown(here.headers(found)));
    // No tags, ACL or checksum travel. The report says once that the copy's own are not asked for.
    Likeness copy = Likeness.of(new Headers(), false).withHeaders(shown(there.headers()));
    copy =
        here.isManifest() || NameSync.isManifest(there)
            ? copy.notKnowing(Aspect.SIZE, Aspect.ETAG)
            : copy.withSize(there.size()).withEtag(there.etag());
    Differences all = original.against(copy);
    Differences unexpected =
        all.only(Verdict.DIFFERENT).without(Aspect.TAGS, Aspect.ACL, Aspect.CHECKSUM);
    if (here.isOfParts() && joined.orElse(there.etag()).equals(there.etag())) {
      unexpected = unexpected.without(Aspect.ETAG);
    }
    if (!unexpected.isEmpty()) {
      return new Compared(Compared.Kind.DIFFERENT, all.sentences() + " Write it again.");
    }
    return all.isEmpty() ? Compared.EQUAL : new Compared(Compared.Kind.LEFT_OUT, all.sentences());
  }

  /// The HEAD of a manifest has the type of its text.
  private Map<String, String> shown(Headers headers) {
    Map<String, String> shown = new HashMap<>();
    headers.forEach(
        (name, value) -> {
          if (Outgoing.travels(name) || name.matches("(?i)x-symlink-target(-account)?")) {
            shown.put(FieldName.lower(name), value);
          }
        });
    shown.remove(FieldName.lower(SyncSegments.Cut.HEADER));
    if (NameSync.isManifest(there)) {
      shown.remove("content-type");
    }
    return shown;
  }
}
