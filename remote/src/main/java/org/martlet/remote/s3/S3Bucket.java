package org.martlet.remote.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.xml.XmlEscapers;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Md5;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Reply;

/// Writes to a bucket of any S3. No method removes a version, or weakens a lock.
///
/// - Errors: an [ObjectRefusal]; a [SourceFault] if the store takes nothing now.
/// - Threads: any; blocks.
///
/// @param owner the account that must own it; may be empty
public record S3Bucket(S3Writes writes, RemoteKind kind, String bucket, String owner) {
  public static final String ENCRYPTION = "x-amz-server-side-encryption";

  private static final Set<Integer> OF_OBJECT = Set.of(400, 409, 413, 414, 431, 501);

  /// These come with such a status, but do not depend on the object.
  private static final Pattern PASSING =
      Pattern.compile(
          "BadDigest|IncompleteBody|RequestTimeout|OperationAborted|Authorization.*|.*Token|.*Quota.*");

  public enum Versions {
    KEPT,
    DISABLED,
    /// The store has no versioning, or not S3's.
    UNSUPPORTED
  }

  public Versions versions() throws SourceFault {
    Reply setting = ask(Query.flag("versioning"));
    Reply listing = ask(Query.flag("versions").and("max-keys", "1"));
    if (S3Listings.listsObjects(listing)) {
      return Versions.UNSUPPORTED;
    }
    if (setting.isSuccess() && isEnabled(setting, "VersioningConfiguration", "Status")) {
      return Versions.KEPT;
    }
    return listing.isSuccess() ? Versions.DISABLED : Versions.UNSUPPORTED;
  }

  public boolean hasObjectLock() throws SourceFault {
    Reply setting = ask(Query.flag("object-lock"));
    return setting.isSuccess()
        && isEnabled(setting, "ObjectLockConfiguration", "ObjectLockEnabled");
  }

  private Reply ask(Query query) throws SourceFault {
    Reply reply = writes.send("GET", bucket, "", query, owned(new Headers()), new byte[0]);
    ErrorReply error = ErrorReply.of(reply);
    if (!reply.isSuccess()
        && !error.isNotImplemented()
        && !error.code().contains("ObjectLockConfiguration")) {
      throw error.fault();
    }
    return reply;
  }

  static boolean isEnabled(Reply setting, String root, String field) throws SourceFault {
    return setting.parse(
        reply ->
            Element.document(reply.content())
                .all(root)
                .anyMatch(found -> found.text(field).equals(Optional.of("Enabled"))));
  }

  /// @param md5 hexadecimal
  /// @return the id of the new version
  public String put(String name, Headers attributes, String md5, Body body) throws SourceFault {
    return idIn(stream(name, Query.NONE, attributes, md5, body));
  }

  /// What the store makes of an upload.
  ///
  /// @param name under which it would store it
  public record Trial(String name, boolean isEncrypted) {}

  /// Uploads a part of one byte, and aborts the upload, so no client sees anything.
  private Trial trial(String name, Headers attributes) throws SourceFault {
    Reply begun = begun(name, attributes);
    String upload = fieldOf(begun, "UploadId");
    byte[] part = {0};
    try {
      Reply sent =
          stream(
              name,
              ofUpload(upload).and("partNumber", "1"),
              new Headers(),
              Md5.hex(part),
              Body.of(part));
      return new Trial(
          fieldOf(begun, "Key"),
          begun.header(ENCRYPTION).or(() -> sent.header(ENCRYPTION)).isPresent());
    } finally {
      // A key that may not abort leaves it to a lifecycle rule.
      writes.send("DELETE", bucket, name, ofUpload(upload), owned(new Headers()), new byte[0]);
    }
  }

  /// A trial in the clear, or else an encrypted one, which the bucket's policy may demand.
  ///
  /// @param kmsKey that encrypted uploads name; may be empty
  @CanIgnoreReturnValue
  public Trial anyTrial(String name, String kmsKey) throws SourceFault {
    try {
      return trial(name, new Headers());
    } catch (SourceFault denied) {
      if (!denied.isRejection()) {
        throw denied;
      }
      try {
        return trial(name, encryption(kmsKey));
      } catch (ObjectRefusal unencrypting) {
        throw denied;
      }
    }
  }

  /// The headers of an encrypted upload.
  ///
  /// @param kmsKey empty for the store's own key
  public static Headers encryption(String kmsKey) {
    return kmsKey.isEmpty()
        ? Headers.of(ENCRYPTION, "AES256")
        : Headers.of(ENCRYPTION, "aws:kms", ENCRYPTION + "-aws-kms-key-id", kmsKey);
  }

  /// Returns unless the store would take this name for another, as MinIO and Garage take `/a` for
  /// `a`. It asks only about names that are no clean paths.
  ///
  /// @param kmsKey see [#anyTrial]
  public void mustTellApart(String name, String kmsKey) throws SourceFault {
    boolean isUnclean = S3Source.UNCLEAN.matcher("/" + name).find();
    if (kind == RemoteKind.SEAWEEDFS && (isUnclean || name.endsWith("/"))) {
      throw new ObjectRefusal(
          "SeaweedFS would take this name for a directory, or for another name.");
    }
    if (isUnclean) {
      String stored = anyTrial(name, kmsKey).name();
      if (!stored.equals(name) && !PercentCoding.decodeLeniently(stored).equals(name)) {
        throw new ObjectRefusal("The destination would take this name for another one.");
      }
    }
  }

  /// Returns if the store encrypts what has these headers. Some ignore them.
  public void mustEncrypt(String name, Headers attributes) throws SourceFault {
    if (!knows(ENCRYPTION) && !trial(name, attributes).isEncrypted()) {
      throw new ObjectRefusal("It is encrypted, and the destination would store it in the clear.");
    }
    learn(ENCRYPTION);
  }

  public void mustLock() throws SourceFault {
    if (!knows("locks") && !hasObjectLock()) {
      throw new ObjectRefusal("It is locked, and the destination bucket has no Object Lock.");
    }
    learn("locks");
  }

  /// Whether this has been learned about the bucket in the last minutes.
  public boolean knows(String fact) {
    return writes.facts.getIfPresent(bucket + "/" + fact) != null;
  }

  public void learn(String fact) {
    writes.facts.asMap().putIfAbsent(bucket + "/" + fact, true);
  }

  /// @return the id of a new multipart upload
  public String begin(String name, Headers attributes) throws SourceFault {
    return fieldOf(begun(name, attributes), "UploadId");
  }

  private Reply begun(String name, Headers attributes) throws SourceFault {
    return taken(
        writes.send("POST", bucket, name, Query.flag("uploads"), owned(attributes), new byte[0]));
  }

  private static String fieldOf(Reply begun, String field) throws SourceFault {
    return begun.parse(
        reply ->
            Element.document(reply.content()).one("InitiateMultipartUploadResult").required(field));
  }

  /// @return its ETag there
  public String putPart(String name, String upload, int number, String md5, Body body)
      throws SourceFault {
    return stream(
            name,
            ofUpload(upload).and("partNumber", Integer.toString(number)),
            new Headers(),
            md5,
            body)
        .parse(reply -> reply.required("ETag"));
  }

  /// @return the id of the new version
  public String complete(String name, String upload, SortedMap<Integer, String> etags)
      throws SourceFault {
    var parts = new StringBuilder();
    etags.forEach(
        (number, etag) ->
            parts.append(element("Part", text("PartNumber", number) + text("ETag", etag))));
    Reply reply =
        taken(
            document("POST", name, ofUpload(upload), "CompleteMultipartUpload", parts.toString()));
    if (Element.isRoot("Error", reply.content())) {
      throw reply.fault(SourceFault.Kind.UNAVAILABLE, ErrorReply.of(reply).code());
    }
    reply.parse(sent -> Element.document(sent.content()).one("CompleteMultipartUploadResult"));
    return idIn(reply);
  }

  public void abort(String name, String upload) throws SourceFault {
    delete(name, ofUpload(upload));
  }

  /// Adds a delete marker. A store without versioning removes the object.
  public void hide(String name) throws SourceFault {
    delete(name, Query.NONE);
  }

  public void setTags(SourceVersion version, Map<String, String> tags) throws SourceFault {
    if (tags.isEmpty()) {
      delete(version.name(), of(version, "tagging"));
      return;
    }
    var set = new StringBuilder();
    tags.forEach(
        (key, value) -> set.append(element("Tag", text("Key", key) + text("Value", value))));
    change(version, "tagging", "Tagging", element("TagSet", set.toString()));
  }

  public void retain(SourceVersion version, String mode, Instant until) throws SourceFault {
    change(version, "retention", "Retention", text("Mode", mode) + text("RetainUntilDate", until));
  }

  public void hold(SourceVersion version) throws SourceFault {
    change(version, "legal-hold", "LegalHold", text("Status", "ON"));
  }

  /// The key has just read the version, so a denial concerns only this change.
  private void change(SourceVersion version, String subresource, String root, String xml)
      throws SourceFault {
    Reply reply = document("PUT", version.name(), of(version, subresource), root, xml);
    if (reply.status() == 403) {
      throw refusal(ErrorReply.of(reply));
    }
    taken(reply);
  }

  private void delete(String name, Query query) throws SourceFault {
    taken(writes.send("DELETE", bucket, name, query, owned(new Headers()), new byte[0]));
  }

  private Reply stream(String name, Query query, Headers headers, String md5, Body body)
      throws SourceFault {
    try (body) {
      return taken(writes.put(bucket, name, query, digested(headers, md5), body));
    }
  }

  private Reply document(String method, String name, Query query, String root, String xml)
      throws SourceFault {
    byte[] content =
        "<%s xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">%s</%s>"
            .formatted(root, xml, root)
            .getBytes(UTF_8);
    return writes.send(
        method, bucket, name, query, digested(new Headers(), Md5.hex(content)), content);
  }

  @CanIgnoreReturnValue
  private static Reply taken(Reply reply) throws SourceFault {
    if (reply.isSuccess()) {
      return reply;
    }
    ErrorReply error = ErrorReply.of(reply);
    if (OF_OBJECT.contains(reply.status()) && !PASSING.matcher(error.code()).matches()) {
      throw refusal(error);
    }
    throw error.fault();
  }

  private static ObjectRefusal refusal(ErrorReply error) {
    return new ObjectRefusal("The destination refuses it: " + error.fault().getMessage());
  }

  private Headers digested(Headers headers, String md5) {
    return owned(headers)
        .set("Content-MD5", Base64.getEncoder().encodeToString(HexFormat.of().parseHex(md5)));
  }

  private Headers owned(Headers headers) {
    return owner.isEmpty()
        ? headers.copy()
        : headers.copy().set("x-amz-expected-bucket-owner", owner);
  }

  private static String idIn(Reply reply) {
    return reply.header("x-amz-version-id").orElse(ListedVersion.NULL);
  }

  private static Query ofUpload(String upload) {
    return Query.NONE.and("uploadId", upload);
  }

  private static Query of(SourceVersion version, String subresource) {
    return Query.flag(subresource)
        .and("versionId", version.id().equals(ListedVersion.NULL) ? "" : version.id());
  }

  private static String text(String name, Object value) {
    return element(name, XmlEscapers.xmlContentEscaper().escape(value.toString()));
  }

  private static String element(String name, String xml) {
    return "<" + name + ">" + xml + "</" + name + ">";
  }
}
