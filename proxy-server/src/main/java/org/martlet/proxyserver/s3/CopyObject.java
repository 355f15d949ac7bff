package org.martlet.proxyserver.s3;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.S3Dates;
import org.martlet.proxyserver.s3.body.AskedChecksums;
import org.martlet.proxyserver.s3.body.UploadBody;
import org.martlet.proxyserver.s3.encryption.CustomerKeyHeaders;
import org.martlet.proxyserver.s3.encryption.EncryptionHeaders;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.tags.TagRules;
import org.martlet.proxyserver.s3.version.CopiedObject;
import org.martlet.proxyserver.s3.version.VersionIds;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.checksum.ChecksumType;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectCopy;
import org.martlet.storageservice.object.ObjectCopy.Carried;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;

/// CopyObject: translates the request for an [ObjectCopy].
final class CopyObject {
  static final String SOURCE = CopySourceHeader.NAME;
  private static final String CONDITION = SOURCE + "-if-";
  private static final Set<String> CONDITIONS =
      Set.of("match", "none-match", "modified-since", "unmodified-since");

  private final Objects objects;
  private final ObjectWrites writes;
  private final AclRequests acls;
  private final LifecycleHeaders lifecycle;
  private final UnaryOperator<String> shownClass;

  /// @param shownClass the storage class of an object whose writer has named that one
  CopyObject(
      Objects objects,
      ObjectWrites writes,
      AclRequests acls,
      LifecycleHeaders lifecycle,
      UnaryOperator<String> shownClass) {
    this.objects = objects;
    this.writes = writes;
    this.acls = acls;
    this.lifecycle = lifecycle;
    this.shownClass = shownClass;
  }

  /// The object that a request copies.
  ///
  /// @throws S3Exception `InvalidArgument` if the field does not name an object
  static CopiedObject source(S3Request request) {
    CopySourceHeader source = request.arguments().source().orElseThrow();
    ObjectPath bucket = request.source(source.bucket());
    ObjectPath object = S3Request.object(bucket, source.key());
    return new CopiedObject(
        object,
        source.version().map(id -> VersionIds.resolve(request.ids(), object, id)),
        CustomerKeyHeaders.COPY_SOURCE.in(request.headers(), request.context()::isSecure));
  }

  Response copy(S3Request request) throws InterruptedException {
    ObjectPath to = writes.target(request);
    Encryption asked = writes.encryption(request);
    CopiedObject from = source(request);
    boolean replaces = replaces(request.headers(), "x-amz-metadata-directive");
    Set<Carried> carried = EnumSet.allOf(Carried.class);
    Headers given = new Headers();
    if (replaces) {
      carried.remove(Carried.METADATA);
      given = ObjectFields.stored(request.headers());
    }
    if (replaces(request.headers(), "x-amz-tagging-directive")) {
      carried.remove(Carried.TAGS);
      ObjectTags.add(TagRules.ofNewObject(request.headers()), given);
    }
    ObjectWrites.addExpiry(request, given);
    boolean keepsAllElse =
        from.path().equals(to)
            && from.version().isEmpty()
            && !replaces
            && !given.contains(Attributes.DELETE_AT);
    Optional<ChecksumAlgorithm> algorithm = AskedChecksums.algorithm(request.headers());
    try (ObjectCopy copy =
        from.open(objects, request.caller(), conditions(request), Optional.empty())) {
      if (keepsAllElse && mayBeMoveOfS3cmd(request, copy.source())) {
        throw new S3Exception(
            ErrorCode.INVALID_REQUEST,
            "This copy of an object to itself is refused, because s3cmd mv would then delete the"
                + " object. Use s3cmd modify, or send a User-Agent.");
      }
      if (keepsAllElse
          && !hasNewClass(request, copy.source())
          && !hasNewEncryption(request, copy.source().encryption(), asked)
          && !hasNewChecksum(copy.source(), algorithm)) {
        throw new S3Exception(
            ErrorCode.INVALID_REQUEST,
            "This copy request is illegal because it is trying to copy an object to itself without"
                + " changing the object's metadata, storage class or encryption attributes.");
      }
      Headers source = copy.source().attributes();
      Objects.NewObject wanted = copy.newObject(carried, given);
      boolean showsTags = carried.contains(Carried.TAGS) && !ObjectTags.in(source).isEmpty();
      if (showsTags
          && !request.caller().maySee(Action.GET_OBJECT_TAGGING, copy.source(), from.version())) {
        throw new S3Exception(
            ErrorCode.ACCESS_DENIED,
            "The source has tags, and you may not read them. Copy it without: x-amz-tagging-directive: REPLACE.");
      }
      acls.add(request, to, wanted.attributes());
      ObjectWrites.addClass(request, wanted.attributes());
      writes.addLock(request, to, wanted.attributes());
      ChecksumAlgorithm chosen = algorithm.orElseGet(() -> algorithmOf(source));
      // Only the bytes can give a checksum that the source lacks.
      Optional<Checksum> known =
          copy.etagAt(to)
              .flatMap(etag -> Checksum.of(source))
              .filter(sum -> sum.algorithm() == chosen && sum.type() == ChecksumType.FULL_OBJECT);
      try (UploadBody body = UploadBody.ofCopy(copy.body(), chosen)) {
        Objects.NewObject summed =
            wanted
                .withLater(body::attributes)
                .repeating(known.flatMap(sum -> copy.etagAt(to)))
                .encrypted(encryption(request, copy, asked))
                .onlyIf(ConditionalWrites.in(request.headers()));
        Objects.Stored stored = copy.store(to, summed, body);
        Response answer = answer(stored, known.orElseGet(() -> body.checksums().getFirst()));
        long size = Math.max(body.length(), body.size());
        lifecycle.ofWritten(to, wanted.attributes(), size, stored.at(), answer.headers());
        from.show(source, answer.headers());
        return answer;
      }
    }
  }

  private static Response answer(Objects.Stored stored, Checksum checksum) {
    Headers answer = Headers.of("Content-Type", "application/xml");
    VersionIds.show(stored, answer);
    EncryptionHeaders.showChosen(stored.encryption(), answer);
    return XmlWriter.answer("CopyObjectResult")
        .element("LastModified", S3Dates.format(stored.at().secondsRoundedUp()))
        .element("ETag", ObjectFields.quoted(stored.etag()))
        .element(checksum.algorithm().element(), checksum.value())
        .element("ChecksumType", checksum.type().name())
        .response(200, answer);
  }

  /// Whether a copy of an object onto itself shall give it another storage class.
  ///
  /// s3cmd names a class in each copy, with the directive to change nothing. When it moves an
  /// object onto itself, it then deletes the object: so this copy fails unless something changes.
  private boolean hasNewClass(S3Request request, Found source) {
    String named = request.headers().get(ObjectWrites.STORAGE_CLASS);
    return named != null
        && (!request.headers().contains("x-amz-metadata-directive")
            || !shownClass.apply(named).equals(Attributes.storageClass(source.attributes())));
  }

  /// `rclone settier` and the SDKs send the same fields as `s3cmd mv`, but only s3cmd sends no
  /// `User-Agent`. Its copy counts as meant if the user has chosen a new class: it names `STANDARD`
  /// and the encryption of its configuration unasked.
  private boolean mayBeMoveOfS3cmd(S3Request request, Found source) {
    String named = request.headers().get(ObjectWrites.STORAGE_CLASS);
    return named != null
        && request.headers().contains("x-amz-metadata-directive")
        && request.headers().getOr("User-Agent", "").isEmpty()
        && (named.equals("STANDARD") || !hasNewClass(request, source));
  }

  /// Whether a copy of an object onto itself shall encrypt it anew, or take SSE-C away. One with a
  /// class may be the move of [#hasNewClass], so it must name what the object does not have.
  private static boolean hasNewEncryption(S3Request request, Encryption now, Encryption wanted) {
    boolean mayBeMove = request.headers().contains(ObjectWrites.STORAGE_CLASS);
    if (wanted instanceof Encryption.ByDefault) {
      return now instanceof Encryption.Customer
          || (!mayBeMove && now instanceof Encryption.None && hasDefault(request));
    }
    return !mayBeMove || !isSame(now, wanted);
  }

  private static boolean isSame(Encryption now, Encryption wanted) {
    return (now instanceof Encryption.Customer old && wanted instanceof Encryption.Customer next)
        ? old.key().map(CustomerKey::md5).equals(next.key().map(CustomerKey::md5))
        : now.equals(wanted);
  }

  private static boolean hasNewChecksum(Found source, Optional<ChecksumAlgorithm> wanted) {
    return wanted.isPresent()
        && !wanted.equals(Checksum.of(source.attributes()).map(Checksum::algorithm));
  }

  /// The copy of an encrypted object gets at least SSE-S3, as at Amazon.
  private static Encryption encryption(S3Request request, ObjectCopy copy, Encryption asked)
      throws InterruptedException {
    return asked instanceof Encryption.ByDefault && !hasDefault(request) && copy.needsEncryption()
        ? Encryption.SERVER_KEY
        : asked;
  }

  private static boolean hasDefault(S3Request request) {
    return BucketEncryption.of(request.buckets().apply(request.bucket())).alwaysEncrypts();
  }

  /// The algorithm of an object's checksum, or the default if it has none.
  private static ChecksumAlgorithm algorithmOf(Headers attributes) {
    return Checksum.of(attributes).map(Checksum::algorithm).orElse(ChecksumAlgorithm.CRC64NVME);
  }

  private static boolean replaces(Headers headers, String directive) {
    return switch (headers.getOr(directive, "COPY")) {
      case "COPY" -> false;
      case "REPLACE" -> true;
      default ->
          throw S3Errors.invalidArgument(
              directive, headers.getOr(directive, ""), directive + " must be COPY or REPLACE.");
    };
  }

  /// The conditions on the source, in the fields of a plain read.
  static Headers conditions(S3Request request) {
    Headers conditions = new Headers();
    for (String condition : CONDITIONS) {
      String value = request.headers().get(CONDITION + condition);
      if (value != null) {
        conditions.set("If-" + condition, value);
      }
    }
    return conditions;
  }
}
