package org.martlet.storageservice.mirror.martlet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.mirror.martlet.Message.Versions;

/// What a source says to a destination, in JSON. The answer is a [Receipt].
///
/// @param account like `bucket`, the source's own name. Links and manifests may have it
record Message(String mirror, String account, String bucket, Ask ask) {
  String accountDigest() {
    return Hashing.sha256().hashString(account, StandardCharsets.UTF_8).toString();
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "to")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = Open.class, name = "open"),
    @JsonSubTypes.Type(value = Hold.class, name = "hold"),
    @JsonSubTypes.Type(value = Release.class, name = "release"),
    @JsonSubTypes.Type(value = Apply.class, name = "apply"),
    @JsonSubTypes.Type(value = Compare.class, name = "compare"),
    @JsonSubTypes.Type(value = Versions.class, name = "versions"),
    @JsonSubTypes.Type(value = Begin.class, name = "begin"),
    @JsonSubTypes.Type(value = PutPart.class, name = "put_part"),
    @JsonSubTypes.Type(value = Complete.class, name = "complete"),
    @JsonSubTypes.Type(value = Abort.class, name = "abort"),
    @JsonSubTypes.Type(value = Repair.class, name = "repair")
  })
  sealed interface Ask {}

  /// The receipt has the id of the destination's bucket.
  ///
  /// @param expected that id, if the mirror has begun before; otherwise empty
  /// @param locks whether the source has Object Lock
  record Open(String bucketId, Timestamp begun, String expected, boolean locks) implements Ask {}

  /// @param upstream only in a chain
  record Hold(
      Timestamp since, @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Upstream> upstream)
      implements Ask {}

  record Release() implements Ask {}

  record Apply(Offer offer, boolean withBody) implements Ask {}

  /// @param current whether the version must also be the current one
  record Compare(Offer offer, boolean current) implements Ask {}

  /// The receipt has the next page of the destination's versions. It is empty after the last one.
  record Versions(String afterName, Timestamp afterMoment) implements Ask {}

  /// The receipt has the id of a multipart upload.
  record Begin(Offer offer) implements Ask {}

  /// @param moment of the version that it makes
  record Upload(String name, Timestamp moment, String id) {}

  /// @param checksum may be empty
  record PutPart(Upload upload, int number, String md5, String checksum) implements Ask {}

  record Complete(Offer offer, String upload, List<String> md5s) implements Ask {
    Complete {
      md5s = List.copyOf(md5s);
    }
  }

  record Abort(Upload upload) implements Ask {}

  /// Brings the bytes of a piece that the destination has lost: see [Receipt.Kind#NEEDS_PIECES].
  record Repair(Offer offer, int piece) implements Ask {}
}
