package org.martlet.proxyserver.s3.version;

import java.util.Optional;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Selection;
import org.martlet.proxyserver.s3.encryption.EncryptionErrors;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.FailedCondition;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectCopy;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.seal.CustomerKey;

/// The object that a request copies, whole or in part.
///
/// @param version the id of the version to copy; empty for the current one
/// @param key for an object with SSE-C
public record CopiedObject(ObjectPath path, Optional<String> version, Optional<CustomerKey> key) {
  private static final String FIELD = "x-amz-copy-source-version-id";

  /// Opens it for a copy.
  ///
  /// @param conditions as the headers of a GET
  /// @throws S3Exception if the object or its version does not exist, or a condition fails
  public ObjectCopy open(
      Objects objects, Caller caller, Headers conditions, Optional<RangeRequest> range)
      throws InterruptedException {
    Selection selection =
        Selection.of(version.map(ObjectVersions::id), range, Conditions.in(conditions));
    ObjectCopy copy;
    try {
      copy =
          ObjectCopy.of(
              objects, caller, path, Reading.content().with(selection).withCustomerKey(key));
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.MISSING ? missing(failure) : failure;
    }
    EncryptionErrors.refuseNeedlessKey(key, copy.source());
    Found.Result result = copy.source().result();
    if (result == Found.Result.CONDITION_FAILED || result == Found.Result.UNCHANGED) {
      copy.close();
      String condition =
          result == Found.Result.UNCHANGED
              ? FailedCondition.ofUnchanged(conditions)
              : FailedCondition.ofChanged(conditions);
      throw S3Errors.preconditionFailed("x-amz-copy-source-" + condition);
    }
    return copy;
  }

  private S3Exception missing(Failure failure) {
    if (version.isPresent() && failure.marker().isPresent()) {
      return new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The source of a copy request may not specifically refer to a delete marker by version"
              + " id.");
    }
    ErrorCode code = version.isPresent() ? ErrorCode.NO_SUCH_VERSION : ErrorCode.NO_SUCH_KEY;
    S3Exception missing =
        new S3Exception(code, "The copy source does not exist.")
            .with("Key", String.valueOf(path.object()));
    version.ifPresent(id -> missing.with("VersionId", id));
    return missing;
  }

  /// Shows in an answer which version was copied, if the bucket has versions.
  ///
  /// @param attributes of the object that was opened
  public void show(Headers attributes, Headers answer) {
    String found = ObjectVersions.nameIn(attributes);
    Optional<String> copied =
        found.equals(ObjectVersions.UNVERSIONED) ? version : Optional.of(found);
    copied.ifPresent(id -> answer.set(FIELD, id));
  }
}
