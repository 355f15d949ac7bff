package org.martlet.proxyserver.s3;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;
import static org.martlet.proxyserver.s3.xml.XmlShape.unsupported;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.proxyserver.s3.body.UploadBody;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.S3Limits;
import org.martlet.proxyserver.s3.version.VersionIds;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.DeletionWaves;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.object.WriteCondition;

/// DeleteObjects: deletes up to a thousand keys in one request, and reports on each.
final class DeleteObjects {
  /// The most keys, of 1,024 characters that are each written as `&quot;`, with 1 KiB around each.
  private static final int MAX_DOCUMENT = S3Limits.DELETED_KEYS * (6 * 1024 + 1024);

  private static final String ONLY_ETAGS = "a conditional delete can depend on an ETag only";
  private static final XmlShape SHAPE =
      parent(
          "Delete",
          leaf("Quiet"),
          parent(
                  "Object",
                  leaf("Key"),
                  leaf("VersionId"),
                  leaf("ETag"),
                  unsupported("LastModifiedTime", ONLY_ETAGS),
                  unsupported("Size", ONLY_ETAGS))
              .repeated());

  private final ObjectWrites writes;
  private final Buckets buckets;
  private final Rules rules;
  private final DeletionWaves waves;

  DeleteObjects(ObjectWrites writes, Buckets buckets, Rules rules, DeletionWaves waves) {
    this.writes = writes;
    this.buckets = buckets;
    this.rules = rules;
    this.waves = waves;
  }

  /// One key of the request.
  ///
  /// @param version empty for the object itself
  private record Wanted(String key, Optional<String> version, Optional<WriteCondition> condition) {}

  /// The result of one deletion.
  private static final class Outcome {
    private final Wanted wanted;
    private volatile ObjectWrites.Deleted deleted = ObjectWrites.Deleted.NOTHING;
    private volatile Optional<S3Exception> problem = Optional.empty();

    Outcome(Wanted wanted) {
      this.wanted = wanted;
    }
  }

  Response delete(S3Request request) throws InterruptedException {
    UploadBody body = request.body();
    if (!body.hasChecksum()) {
      // A checksum is required, so that a damaged list deletes nothing else.
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "Missing required header for this request: Content-MD5 or x-amz-checksum-*");
    }
    request.caller().mustDeleteSomething();
    buckets.existing(request);
    XmlElement document = new XmlReader().read(body.readAll(MAX_DOCUMENT), SHAPE);
    boolean quiet = document.isTrue("Quiet");
    List<Outcome> outcomes = new ArrayList<>();
    for (XmlElement object : document.all("Object")) {
      outcomes.add(new Outcome(wanted(object)));
    }
    if (outcomes.isEmpty() || outcomes.size() > S3Limits.DELETED_KEYS) {
      throw new S3Exception(
          ErrorCode.MALFORMED_XML,
          "The document must have 1 to " + S3Limits.DELETED_KEYS + " objects.");
    }
    Payer payer = Payer.of(request.caller(), request.bucket().account());
    int most = DeletionWaves.mostFor(outcomes.stream().map(one -> one.wanted.key).toList());
    waves.each(payer, outcomes, most, outcome -> delete(request, outcome));
    return answer(outcomes, quiet).response();
  }

  private static Wanted wanted(XmlElement object) {
    String key = object.required("Key").text();
    if (key.isEmpty()) {
      throw new S3Exception(ErrorCode.USER_KEY_MUST_BE_SPECIFIED);
    }
    return new Wanted(
        key, object.textOf("VersionId"), object.textOf("ETag").map(ConditionalWrites::matching));
  }

  private void delete(S3Request request, Outcome outcome) throws InterruptedException {
    ObjectPath path = S3Request.object(request.bucket(), outcome.wanted.key);
    RequestAudit audit = request.context().audit().part(path.toString());
    int status = 500;
    try {
      Optional<String> version =
          outcome.wanted.version.map(id -> VersionIds.resolve(request.ids(), path, id));
      rules.check("DELETE", path);
      outcome.deleted =
          writes
              .delete(
                  request, new S3Caller(request, audit), path, version, outcome.wanted.condition)
              .naming(outcome.wanted.version);
      status = 204;
    } catch (S3Exception problem) {
      outcome.problem = Optional.of(problem);
    } catch (Failure failure) {
      outcome.problem = Optional.of(ErrorAnswers.of(failure, Optional.of(path), true));
    } finally {
      outcome.problem.map(AuditedErrors::reason).ifPresent(audit::because);
      outcome.problem.ifPresent(
          problem -> request.context().failures().answeredInPart(problem.code().status(), problem));
      audit.ended(outcome.problem.map(problem -> problem.code().status()).orElse(status));
    }
  }

  private static XmlWriter answer(List<Outcome> outcomes, boolean quiet) {
    XmlWriter out = XmlWriter.answer("DeleteResult");
    for (Outcome outcome : outcomes) {
      Optional<S3Exception> problem = outcome.problem;
      if (problem.isPresent() || !quiet) {
        out.start(problem.isPresent() ? "Error" : "Deleted").element("Key", outcome.wanted.key);
        outcome.wanted.version.ifPresent(version -> out.element("VersionId", version));
        problem.ifPresent(
            error -> out.element("Code", error.code().text()).element("Message", error.text()));
        outcome
            .deleted
            .marker()
            .ifPresent(
                marker ->
                    out.element("DeleteMarker", true).element("DeleteMarkerVersionId", marker));
        out.end();
      }
    }
    return out;
  }
}
