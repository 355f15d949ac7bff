package org.martlet.proxyserver.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.FormPart;
import org.martlet.proxyserver.front.FormProblem;
import org.martlet.proxyserver.front.MultipartReader;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.proxyserver.s3.sign.FormFields;
import org.martlet.proxyserver.s3.sign.Signatures;
import org.martlet.proxyserver.s3.sign.Signed;
import org.martlet.proxyserver.s3.sign.SignedForm;
import org.martlet.proxyserver.s3.tags.TagRules;

/// POST Object: a file that a browser uploads with a web page's form, as `POST /bucket` of
/// `multipart/form-data`.
///
/// The fields come first. They turn the upload into a PutObject by the signer of the form, with the
/// same checks. The file is read while it is stored; anything after it is ignored.
///
/// - Source: Amazon's page "POST Object".
/// - Bounds: those of [MultipartReader] and [FormFields], whatever the browser sends.
/// - Threads: the request's own; other threads read the file, one at a time.
final class PostObject implements ProducedBody.Source {
  private static final int MAX_VALUE = 20 * 1024;
  private static final int PIECE = 65_536;

  /// Fields that describe the object, besides those for its metadata.
  private static final Set<String> OF_OBJECT =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-md5",
          "content-type",
          "expires",
          "x-amz-expected-bucket-owner",
          "x-amz-sdk-checksum-algorithm",
          "x-amz-storage-class",
          "x-amz-tagging",
          "x-amz-website-redirect-location",
          "x-delete-after",
          "x-delete-at",
          "x-robots-tag");

  /// Prefixes of fields that become header fields, where the usual checks accept, refuse or ignore
  /// them.
  private static final Set<String> OF_OBJECT_PREFIXES =
      Set.of(
          "x-amz-checksum-",
          "x-amz-grant-",
          "x-amz-meta-",
          "x-amz-object-lock-",
          "x-amz-server-side-encryption");

  /// Fields that belong to the signature.
  private static final Set<String> OF_SIGNATURE =
      Set.of(
          "x-amz-algorithm",
          "x-amz-credential",
          "x-amz-date",
          "x-amz-security-token",
          "x-amz-signature");

  private final MultipartReader reader;
  private final SignedForm form;
  private final String bucket;
  private final PostObjectAnswer answer;
  private long size;
  private volatile @Nullable S3Exception problem;

  private PostObject(MultipartReader reader, SignedForm form, String bucket) {
    this.reader = reader;
    this.form = form;
    this.bucket = bucket;
    this.answer = PostObjectAnswer.of(form);
  }

  /// Whether a request that is not signed itself is a form for a bucket.
  static boolean isMeant(Request request, Address address) {
    return request.method().equals("POST")
        && address.bucket().isPresent()
        && address.key().isEmpty()
        && request.rawQuery().isEmpty()
        && isForm(request);
  }

  static boolean isForm(Request request) {
    String kind = request.headers().getOr("Content-Type", "").split(";", 2)[0].strip();
    return FieldName.lower(kind).equals("multipart/form-data");
  }

  /// Reads a form up to its file.
  ///
  /// @throws S3Exception if it is no form, or its policy does not allow it
  static PostObject read(RequestContext request, String bucket, Signatures signatures)
      throws IOException {
    String boundary =
        FormPart.parameters(request.headers().getOr("Content-Type", ""))
            .getOrDefault("boundary", "");
    if (boundary.isEmpty() || boundary.length() > 200) {
      throw malformed("The Content-Type has no boundary, or a very long one.");
    }
    MultipartReader reader = new MultipartReader(request.heldBody().stream(), boundary);
    FormFields fields = new FormFields();
    try {
      for (Optional<FormPart> part = reader.next(); part.isPresent(); part = reader.next()) {
        if (part.get().name().equals("file")) {
          String name = text(part.get().filename());
          SignedForm form = signatures.verifyForm(fields, bucket, name, request.start());
          request.releaseBody();
          return new PostObject(reader, form, bucket);
        }
        String value = reader.value(MAX_VALUE + 1);
        if (value.length() > MAX_VALUE) {
          throw malformed("A field before the file is longer than " + MAX_VALUE + " bytes.");
        }
        fields.add(text(part.get().name()), text(value));
      }
    } catch (FormProblem broken) {
      throw malformed("The body is no well-formed form: " + broken.text() + ".");
    }
    throw malformed("The form has no field 'file', which must be the last one.");
  }

  private static S3Exception malformed(String text) {
    return new S3Exception(ErrorCode.MALFORMED_POST_REQUEST, text);
  }

  /// @param wire text with one char for each byte
  private static String text(String wire) {
    String text = PercentCoding.utf8(wire.getBytes(StandardCharsets.ISO_8859_1));
    if (text == null) {
      throw malformed("A field of the form is not UTF-8.");
    }
    return text;
  }

  /// The signer of the form; empty for an anonymous one.
  Optional<Credential> who() {
    return form.who();
  }

  /// The signature of the request that [#asPut] makes.
  Signed signed() {
    return new Signed(
        form.who(), BodyForm.IN_FORM, "", Optional.empty(), false, form.isV4(), form.at());
  }

  Address address() {
    String key = form.fields().get("key").orElse("");
    if (key.isEmpty() || key.indexOf('\0') >= 0) {
      throw S3Errors.invalidArgument(
          "key",
          key,
          "Bucket POST must contain a field named 'key'.  If it is specified, please check the"
              + " order of the fields.");
    }
    return new Address(Optional.of(bucket), Optional.of(key), false);
  }

  /// The upload as a request to store an object, with the same rights as the form's.
  RequestContext asPut(RequestContext request, Executor executor) {
    Headers headers = new Headers();
    for (Map.Entry<String, String> field : form.fields().all().entrySet()) {
      add(field.getKey(), field.getValue(), headers);
    }
    return request.inner(
        "PUT", request.rawPath(), headers, ProducedBody.ofLength(-1, this, executor));
  }

  /// Adds a field to the request. Unknown fields are the page's own and are ignored, but not
  /// Amazon's: each of those must have its meaning or be refused, such as `x-amz-copy-source`.
  private static void add(String name, String value, Headers headers) {
    boolean isOfObject =
        OF_OBJECT.contains(name) || OF_OBJECT_PREFIXES.stream().anyMatch(name::startsWith);
    try {
      if (name.equals("acl") || name.equals("x-amz-acl")) {
        headers.set("x-amz-acl", value);
      } else if (name.equals("tagging")) {
        headers.set("x-amz-tagging", TagRules.asField(value.getBytes(StandardCharsets.UTF_8)));
      } else if (isOfObject) {
        headers.set(
            name, new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
      } else if (name.equals("x-minio-fanout-list")
          || (name.startsWith("x-amz-") && !OF_SIGNATURE.contains(name))) {
        throw new S3Exception(
            ErrorCode.NOT_IMPLEMENTED, "A form cannot have the field " + name + " here.");
      }
    } catch (IllegalArgumentException e) {
      throw S3Errors.invalidArgument(name, value, "A field of the form cannot be an object's.");
    }
  }

  @Override
  public byte[] produce() throws IOException {
    try {
      byte[] piece = new byte[PIECE];
      int count = reader.read(piece, 0, PIECE);
      size += Math.max(0, count);
      if (size > form.maxLength()) {
        String text = "The file is larger than content-length-range in the form's policy allows.";
        throw kept(S3Errors.entityTooLarge(text, size, form.maxLength()));
      }
      if (count < 0 && size < form.minLength()) {
        String text = "The file is smaller than content-length-range in the form's policy allows.";
        throw kept(S3Errors.entityTooSmall(text, size, form.minLength()));
      }
      return count < 0 ? new byte[0] : Arrays.copyOf(piece, count);
    } catch (FormProblem broken) {
      problem = malformed("The body is no well-formed form: " + broken.text() + ".");
      throw broken;
    }
  }

  private S3Exception kept(S3Exception wrong) {
    problem = wrong;
    return wrong;
  }

  /// The error in the file that ended the upload, if there was one.
  Optional<S3Exception> problem() {
    return Optional.ofNullable(problem);
  }

  /// Does nothing: the rest of the form is still to be skipped.
  @Override
  public void close() {}

  /// The answer to the browser once the file is stored.
  ///
  /// @param stored the answer to [#asPut]
  /// @param service its URL, as the browser knows it
  Response answer(Response stored, String service) {
    try {
      while (reader.next().isPresent()) {
        // Content after the file is ignored.
      }
    } catch (IOException broken) {
      // It need not even be well-formed: the file is stored.
    }
    return answer.of(stored, service, bucket, address().key().orElseThrow());
  }
}
