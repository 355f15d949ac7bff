package org.martlet.storageservice.mirror.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Md5;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.s3.S3Bucket;
import org.martlet.storageservice.likeness.Aspect;
import org.martlet.storageservice.likeness.Differences;
import org.martlet.storageservice.likeness.Differences.Verdict;
import org.martlet.storageservice.likeness.Likeness;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.object.Retention;

/// A version in the terms of S3.
///
/// @param etag of the content that clients read
/// @param fields the headers that only a new upload can change
/// @param retention unless it has ended
/// @param storage the headers for its storage class and encryption
/// @param checksum its header, if one request can bring it
/// @param original what a client gets here
record Outgoing(
    VersionId version,
    long size,
    String etag,
    SortedMap<String, String> fields,
    Map<String, String> tags,
    Optional<Retention> retention,
    boolean isHeld,
    Headers storage,
    Optional<Map.Entry<String, String>> checksum,
    Likeness original) {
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

  boolean isEncrypted() {
    return storage.contains(S3Bucket.ENCRYPTION);
  }

  boolean isLocked() {
    return isHeld || retention.isPresent();
  }

  /// Holds a copy against it. Only what replication could have brought makes a fault.
  Compared against(SourceVersion copy, Likeness there) {
    Differences all = original.against(there);
    // Parts and encryption give other ETags for the same bytes.
    boolean hasMd5 =
        !(etag + copy.etag()).contains("-")
            && ((SourceVersion.S3) copy.details()).encryption().isEmpty();
    Set<String> faults =
        new HashSet<>(
            all.only(Verdict.DIFFERENT).without(Aspect.ACL, Aspect.CHECKSUM).verdicts().keySet());
    faults.removeIf(
        name ->
            name.equals(Aspect.ETAG.label())
                ? !hasMd5
                : Stream.of(Aspect.values()).noneMatch(aspect -> aspect.label().equals(name))
                    && !fields.containsKey(name.replace(StoredName.USERS, "x-amz-meta-")));
    return all.isEmpty()
        ? Compared.EQUAL
        : new Compared(
            faults.isEmpty() ? Compared.Kind.LEFT_OUT : Compared.Kind.DIFFERENT, all.sentences());
  }

  /// Without the checksum.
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
