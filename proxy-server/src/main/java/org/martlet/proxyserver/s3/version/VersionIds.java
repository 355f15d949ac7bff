package org.martlet.proxyserver.s3.version;

import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Objects;

/// The ids of versions. Both APIs show the same ones.
public final class VersionIds {
  public static final String PARAMETER = "versionId";
  private static final String FIELD = "x-amz-version-id";
  private static final String MARKER = "x-amz-delete-marker";
  private static final Pattern TIMESTAMP = Pattern.compile("[0-9]{10}\\.[0-9]{5}(_.*)?");

  private VersionIds() {}

  /// An id is valid only as Martlet writes it, because policies compare ids as text.
  ///
  /// @throws S3Exception `InvalidArgument` if no version can have that id
  public static void check(String version) {
    if (!isValid(version)) {
      throw S3Errors.invalidArgument(PARAMETER, version, "Invalid version id specified");
    }
  }

  /// The same before the bucket is known, which may have versions with foreign ids.
  public static void checkForm(String version) {
    if (!ForeignIds.POSSIBLE.matcher(version).matches() || TIMESTAMP.matcher(version).matches()) {
      check(version);
    }
  }

  /// Martlet's id of the version that a client names.
  ///
  /// @throws S3Exception `InvalidArgument` if no version in this bucket can have that id
  public static String resolve(ForeignIds ids, ObjectPath object, String named) {
    String version = ids.resolve(object, named);
    check(version);
    return version;
  }

  private static boolean isValid(String version) {
    try {
      return VersionId.parse(version).toString().equals(version);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /// Shows the version id of an object that was read, unless its bucket never kept versions.
  public static void show(Headers attributes, Versioning versioning, Headers answer) {
    if (versioning != Versioning.NEVER) {
      answer.set(FIELD, ObjectVersions.nameIn(attributes));
    }
  }

  /// Shows the version id of an object that was written, if it has one.
  public static void show(Objects.Stored stored, Headers answer) {
    if (stored.isVersion()) {
      answer.set(FIELD, stored.at().internal());
    }
  }

  /// Shows that a delete marker was written, found or removed.
  public static void showMarker(String version, Headers answer) {
    answer.set(MARKER, "true").set(FIELD, version);
  }

  /// Shows the version that was removed.
  public static void showRemoved(String version, Headers answer) {
    answer.set(FIELD, version);
  }

  /// The error for a missing object: the requested version may not exist, or be a delete marker.
  ///
  /// @param named the version that the request names
  /// @param usual the error in all other cases
  public static S3Exception missing(Failure failure, Optional<String> named, S3Exception usual) {
    if (usual.code() != ErrorCode.NO_SUCH_KEY) {
      return usual;
    }
    String version = named.orElse("");
    S3Exception problem = usual;
    if (!version.isEmpty()) {
      boolean isMarker = failure.marker().isPresent();
      problem =
          new S3Exception(isMarker ? ErrorCode.METHOD_NOT_ALLOWED : ErrorCode.NO_SUCH_VERSION)
              .with("Key", usual.details().getOrDefault("Key", ""))
              .with("VersionId", version);
      if (isMarker) {
        problem.with("ResourceType", "DeleteMarker").headers().set("Allow", "DELETE");
        if (!version.equals(ObjectVersions.UNVERSIONED)) {
          long written = Timestamp.parse(failure.marker().get()).secondsRoundedUp();
          problem.headers().set("Last-Modified", HttpDate.format(written));
        }
      }
    }
    Headers headers = problem.headers();
    failure.marker().ifPresent(marker -> showMarker(marker, headers));
    return problem;
  }
}
