package org.martlet.proxyserver.s3.sign;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.martlet.common.http.FieldName;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;

/// A POST policy: the uploads that the signer of a form allows to browsers.
///
/// @param minLength least size of the file, in bytes
/// @param maxLength greatest size of the file, in bytes
record PostPolicy(Instant expiry, List<Condition> conditions, long minLength, long maxLength) {
  /// Fields that need no condition.
  private static final Set<String> FREE =
      Set.of("awsaccesskeyid", "signature", "x-amz-signature", "policy", "file");

  private static final String IGNORED = "x-ignore-";
  private static final String BUCKET = "bucket";

  PostPolicy {
    conditions = List.copyOf(conditions);
  }

  /// A condition on a field.
  ///
  /// @param field in lower case
  /// @param prefix whether the field's value need only begin with this one
  record Condition(String field, String value, boolean prefix) {
    boolean holds(String actual) {
      if (!prefix) {
        return actual.equals(value);
      }
      // A list of types is allowed if each of them is.
      return field.equals("content-type")
          ? List.of(actual.split(",", -1)).stream().allMatch(type -> type.strip().startsWith(value))
          : actual.startsWith(value);
    }
  }

  /// @throws S3Exception `AccessDenied` if the policy has expired, a condition is not met, or the
  ///     form has a field without a condition
  void check(FormFields fields, String bucket, Instant now) {
    if (!now.isBefore(expiry)) {
      throw denied("Policy expired.");
    }
    for (Condition condition : conditions) {
      String actual =
          condition.field.equals(BUCKET) ? bucket : fields.get(condition.field).orElse("");
      if (!condition.holds(actual)) {
        throw denied(
            "Policy Condition failed: [\""
                + (condition.prefix ? "starts-with" : "eq")
                + "\", \"$"
                + condition.field
                + "\", \""
                + (S3Errors.isSecret(condition.field) ? Mismatch.HIDDEN : condition.value)
                + "\"]");
      }
    }
    checkCovered(BUCKET);
    for (String field : fields.all().keySet()) {
      if (!FREE.contains(field) && !field.startsWith(IGNORED)) {
        checkCovered(field);
      }
    }
  }

  private void checkCovered(String field) {
    if (conditions.stream().noneMatch(condition -> condition.field.equals(field))) {
      throw denied("Extra input fields: " + FieldName.lower(field));
    }
  }

  private static S3Exception denied(String why) {
    return new S3Exception(ErrorCode.ACCESS_DENIED, "Invalid according to Policy: " + why);
  }
}
