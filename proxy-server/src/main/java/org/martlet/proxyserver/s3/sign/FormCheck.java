package org.martlet.proxyserver.s3.sign;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Checks a browser's form: the signature of its policy, and whether the policy allows the upload.
///
/// - Source: Amazon's pages "Browser-Based Uploads Using POST (AWS Signature Version 4)" and "HTML
///   forms (AWS signature version 2)".
final class FormCheck {
  private static final String POLICY = "policy";
  private static final String FILE_NAME = "${filename}";

  /// Fields of the signature itself, in which `${filename}` is not replaced.
  private static final Set<String> FIXED =
      Set.of(POLICY, "signature", "awsaccesskeyid", "x-amz-signature", "x-amz-credential");

  private final SignatureV4 v4;
  private final SignatureV2 v2;
  private final PostPolicyReader reader = new PostPolicyReader();

  FormCheck(SignatureV4 v4, SignatureV2 v2) {
    this.v4 = v4;
    this.v2 = v2;
  }

  SignedForm check(FormFields sent, String bucket, String fileName, Instant now) {
    int slash = Math.max(fileName.lastIndexOf('/'), fileName.lastIndexOf('\\'));
    String name = fileName.substring(slash + 1);
    FormFields fields =
        sent.map((field, value) -> FIXED.contains(field) ? value : value.replace(FILE_NAME, name));
    boolean isV4 =
        fields.get("x-amz-signature").isPresent() || fields.get("x-amz-algorithm").isPresent();
    if (fields.get(POLICY).isEmpty()) {
      if (isV4 || fields.get("signature").isPresent()) {
        throw missing(POLICY);
      }
      return new SignedForm(Optional.empty(), fields, 0, Long.MAX_VALUE, false);
    }
    String text = needed(fields, POLICY);
    Credential who;
    try {
      who = isV4 ? ofV4(fields, text) : ofV2(fields, text);
    } catch (S3Exception refused) {
      // The signed text is the policy, which repeats the form's key of SSE-C.
      boolean hasKey = fields.get("x-amz-server-side-encryption-customer-key").isPresent();
      throw hasKey ? Mismatch.withoutText(refused) : refused;
    }
    PostPolicy policy = reader.read(text);
    policy.check(fields, bucket, now);
    return new SignedForm(Optional.of(who), fields, policy.minLength(), policy.maxLength(), isV4);
  }

  private Credential ofV2(FormFields fields, String policy) {
    return v2.verifyPolicy(
        needed(fields, "AWSAccessKeyId"),
        SessionToken.in(fields),
        policy,
        needed(fields, "signature").strip());
  }

  private Credential ofV4(FormFields fields, String policy) {
    SigV4Parameters.checkAlgorithm(
        needed(fields, "x-amz-algorithm"), wrong(fields, "x-amz-algorithm"));
    Function<String, S3Exception> wrongScope = wrong(fields, "x-amz-credential");
    CredentialScope scope = CredentialScope.parse(needed(fields, "x-amz-credential"), wrongScope);
    scope.checkDate(needed(fields, "x-amz-date"), wrongScope);
    return v4.verifyPolicy(
        scope, SessionToken.in(fields), policy, needed(fields, "x-amz-signature"), wrongScope);
  }

  private static Function<String, S3Exception> wrong(FormFields fields, String name) {
    return text -> S3Errors.invalidArgument(name, needed(fields, name), text);
  }

  private static String needed(FormFields fields, String name) {
    return fields.get(name).filter(value -> !value.isEmpty()).orElseThrow(() -> missing(name));
  }

  private static S3Exception missing(String name) {
    return S3Errors.invalidArgument(
        name,
        "",
        "Bucket POST must contain a field named '"
            + name
            + "'.  If it is specified, please check the order of the fields.");
  }
}
