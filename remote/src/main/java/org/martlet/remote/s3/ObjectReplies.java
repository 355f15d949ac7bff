package org.martlet.remote.s3;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.common.http.ByteRange;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.wire.Read;
import org.martlet.remote.wire.Reply;

/// Reads what S3 says about one version.
final class ObjectReplies {
  private static final String LOCK = "x-amz-object-lock-";

  private ObjectReplies() {}

  static SourceVersion version(
      Reply reply, Read read, ObjectRef object, Optional<ByteRange> range) {
    // Only a GET is sure to count the tags.
    OptionalInt tags =
        reply
            .header("x-amz-tagging-count")
            .map(count -> OptionalInt.of(Integer.parseInt(count)))
            .orElse(read == Read.HEAD ? OptionalInt.empty() : OptionalInt.of(0));
    SourceVersion.S3 details =
        new SourceVersion.S3(
            range.isEmpty() ? checksums(reply) : Map.of(),
            tags,
            reply
                .header("x-amz-object-lock-mode")
                .map(
                    mode ->
                        new SourceVersion.Retained(
                            is(mode, "COMPLIANCE", "GOVERNANCE"),
                            Instant.parse(reply.required("x-amz-object-lock-retain-until-date")))),
            is(reply.header("x-amz-object-lock-legal-hold").orElse("OFF"), "ON", "OFF"),
            reply.header("x-amz-storage-class").orElse("STANDARD"),
            reply.header("x-amz-server-side-encryption"),
            reply.header("x-amz-server-side-encryption-aws-kms-key-id"),
            otherLocks(reply));
    return new SourceVersion(
        object.bucket(),
        object.name(),
        reply.header("x-amz-version-id").orElse(ListedVersion.NULL),
        reply.lastModified(),
        Reply.unquoted(reply.required("ETag")),
        reply.size(range),
        reply.contentHeaders(),
        reply.withPrefix("x-amz-meta-"),
        details);
  }

  /// An event hold that was released has left an ordinary retention.
  private static List<String> otherLocks(Reply reply) {
    Map<String, String> locks = new TreeMap<>(reply.withPrefix(LOCK));
    locks.keySet().removeAll(Set.of("mode", "retain-until-date", "legal-hold"));
    if (locks.getOrDefault("event-hold", "").equalsIgnoreCase("OFF")) {
      locks.keySet().removeIf(name -> name.startsWith("event-hold"));
    }
    return locks.keySet().stream().map(LOCK::concat).toList();
  }

  private static boolean is(String value, String yes, String no) {
    if (!value.equalsIgnoreCase(yes) && !value.equalsIgnoreCase(no)) {
      throw new IllegalArgumentException(value + " is neither " + yes + " nor " + no);
    }
    return value.equalsIgnoreCase(yes);
  }

  static SourcePart part(Reply reply) {
    return new SourcePart(Reply.count(reply.required("Content-Length")), checksums(reply));
  }

  private static Map<String, String> checksums(Reply reply) {
    Map<String, String> found = new TreeMap<>();
    reply
        .withPrefix("x-amz-checksum-")
        .forEach((name, value) -> found.put(name.toUpperCase(Locale.ROOT), value));
    found.keySet().removeAll(Set.of("TYPE", "MODE", "ALGORITHM"));
    return found;
  }

  static Map<String, String> tags(Reply reply) {
    Map<String, String> tags = new TreeMap<>();
    Element.document(reply.content())
        .one("Tagging")
        .all("TagSet")
        .flatMap(set -> set.all("Tag"))
        .forEach(tag -> tags.put(tag.required("Key"), tag.text("Value").orElse("")));
    return tags;
  }

  static SourceAcl acl(Reply reply) {
    Element policy = Element.document(reply.content()).one("AccessControlPolicy");
    return new SourceAcl(
        policy.all("Owner").findFirst().map(ObjectReplies::who).orElse(""),
        policy
            .one("AccessControlList")
            .all("Grant")
            .map(
                grant ->
                    new SourceAcl.Grant(who(grant.one("Grantee")), grant.required("Permission")))
            .toList());
  }

  private static String who(Element grantee) {
    return grantee
        .text("URI")
        .or(() -> grantee.text("ID"))
        .or(() -> grantee.text("EmailAddress"))
        .orElse("");
  }
}
