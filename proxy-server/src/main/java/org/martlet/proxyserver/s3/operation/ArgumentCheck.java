package org.martlet.proxyserver.s3.operation;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Holds a request to the [Argument]s that its operation takes, so that it never does something
/// else than it says: `PUT key?partNumber=1` without an upload must not replace the object.
///
/// Harmless arguments of other operations are removed, so that no policy sees a value that the
/// operation does not use. All others are refused.
///
/// - Errors: an [S3Exception], `InvalidArgument` or `NotImplemented`.
public final class ArgumentCheck {
  /// The parameters that narrow a request to less than the object, without case and separators.
  private static final Set<String> NARROWING = Set.of("versionid", "uploadid", "partnumber");

  /// By these, other object stores change only a part of an object, or give it another's content.
  private static final Set<String> OF_OTHER_STORES =
      Set.of(
          "append",
          "modify",
          "position",
          "truncate",
          "offset",
          "comp",
          "rename",
          "multipart-manifest",
          "extract-archive",
          "bulk-delete");

  /// Amazon's SDKs name the operation that they mean in this parameter.
  static final String OPERATION = "x-id";

  private final S3Operation operation;

  public ArgumentCheck(S3Operation operation) {
    this.operation = operation;
  }

  /// Removes the headers that the operation ignores.
  public void headers(Headers headers) {
    MinioExtensions.check(operation, headers);
    for (String name : headers.names()) {
      Optional<Argument> argument = Argument.ofHeader(name);
      if (argument.isPresent() && !operation.takes(argument.get())) {
        if (argument.get() != Argument.CONTENT_RANGE || !ByteRange.isWholeBody(headers)) {
          mustBeHarmless(argument.get(), name, headers.getOr(name, ""));
        }
        headers.remove(name);
      }
    }
  }

  /// The parameters that the operation takes, with its sub-resource.
  ///
  /// @param headers with those that a presigned URL has in its query
  public QueryString parameters(QueryString query, Headers headers) {
    MinioExtensions.check(query);
    for (String name : query.names()) {
      Optional<Argument> argument = Argument.ofParameter(name);
      if (isTaken(name)) {
        mustHaveOneValue(name, query.all(name));
      } else if (argument.isPresent()) {
        query.all(name).forEach(value -> mustBeHarmless(argument.get(), name, value));
      } else if (!operation.isRead()) {
        mustMeanNothing(name, query.getOr(name, ""), headers);
      }
    }
    return query.only(this::isTaken);
  }

  private boolean isTaken(String parameter) {
    return parameter.equals(operation.subresource())
        || Argument.ofParameter(parameter).filter(operation::takes).isPresent();
  }

  private void mustBeHarmless(Argument argument, String name, String value) {
    // Clients send options that are not set with empty values. But an empty version or part is one
    // that the program has lost.
    boolean isUnset = value.isEmpty() && !isNarrowing(name);
    boolean isDefault = name.equalsIgnoreCase("x-amz-bucket-namespace") && value.equals("global");
    if (isUnset || isDefault || argument.isHarmlessFor(operation)) {
      return;
    }
    String text = operation.text() + " does not take " + name;
    if (argument.isMissingFeature()) {
      throw new S3Exception(ErrorCode.NOT_IMPLEMENTED, text + " here.").with("Header", name);
    }
    boolean lacksUpload = argument == Argument.PART_NUMBER && operation.subresource().isEmpty();
    throw S3Errors.invalidArgument(
        name, value, text + (lacksUpload ? ". A part needs the parameter uploadId." : "."));
  }

  private static void mustHaveOneValue(String name, List<String> values) {
    if (values.stream().distinct().count() > 1) {
      throw S3Errors.invalidArgument(
          name,
          String.join(",", values),
          "The parameter " + name + " has several different values.");
    }
  }

  /// Checks a parameter of a write that is no argument of any operation. Most are marks for logs or
  /// caches, which Amazon ignores.
  private void mustMeanNothing(String name, String value, Headers headers) {
    if (isNarrowing(name)) {
      throw S3Errors.invalidArgument(
          name,
          value,
          "There is no parameter " + name + ". Write versionId, uploadId or partNumber.");
    }
    if (name.equals(OPERATION) && S3Operation.named(value).orElse(operation) != operation) {
      throw S3Errors.invalidArgument(
          name,
          value,
          "The request says that it is "
              + value
              + ", but it has the form of "
              + operation.text()
              + ".");
    }
    if (Argument.ofHeader(name).isPresent() && !value.isEmpty() && !headers.contains(name)) {
      throw S3Errors.invalidArgument(
          name, value, "Send " + name + " as a header, or in a presigned URL.");
    }
    if (OF_OTHER_STORES.contains(FieldName.lower(name))) {
      throw new S3Exception(
          ErrorCode.NOT_IMPLEMENTED, operation.text() + " has no parameter " + name + " here.");
    }
  }

  private static boolean isNarrowing(String name) {
    return NARROWING.contains(name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", ""));
  }
}
