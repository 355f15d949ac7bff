package org.martlet.storageservice.mirror.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Md5;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.object.Retention;

/// A version in the terms of S3.
///
/// @param etag of the content that clients read
/// @param fields the headers that only a new upload can change
/// @param retention unless it has ended
/// @param storage the headers for its storage class, encryption and checksum
record Outgoing(
    VersionId version,
    long size,
    String etag,
    SortedMap<String, String> fields,
    Map<String, String> tags,
    Optional<Retention> retention,
    boolean isHeld,
    Headers storage) {
  /// The name of the metadata that has the [#stamp].
  static final String STAMP = "martlet-version";

  /// Tells its copies from those of other versions, and of its earlier metadata.
  String stamp() {
    return version + "-" + Md5.hex((etag + fields).getBytes(UTF_8)).substring(0, 16);
  }

  boolean isIn(SourceVersion copy) {
    return copy.size() == size && stamp().equals(copy.metadata().get(STAMP));
  }

  /// The moment of the version that a copy was made from; zero if it does not tell.
  static Timestamp momentIn(SourceVersion copy) {
    Timestamp moment =
        ObjectHead.parseClock(copy.metadata().getOrDefault(STAMP, "").split("-", 2)[0]);
    return moment == null ? Timestamp.ZERO : moment;
  }

  Headers headers() {
    Headers all = storage.copy();
    fields.forEach(all::set);
    all.set("x-amz-meta-" + STAMP, stamp());
    if (!tags.isEmpty()) {
      var text = new StringJoiner("&");
      tags.forEach(
          (key, value) -> text.add(PercentCoding.encode(key) + "=" + PercentCoding.encode(value)));
      all.set("x-amz-tagging", text.toString());
    }
    retention.ifPresent(
        kept ->
            all.set("x-amz-object-lock-mode", kept.mode())
                .set(
                    "x-amz-object-lock-retain-until-date",
                    Instant.ofEpochSecond(kept.until()).toString()));
    return isHeld ? all.set("x-amz-object-lock-legal-hold", "ON") : all;
  }
}
