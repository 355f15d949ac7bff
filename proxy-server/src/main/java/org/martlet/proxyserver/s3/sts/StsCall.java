package org.martlet.proxyserver.s3.sts;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.martlet.proxyserver.auth.federation.IdentityConfig;
import org.martlet.proxyserver.auth.session.TemporaryKeys;
import org.martlet.proxyserver.s3.query.QueryException;
import org.martlet.proxyserver.s3.query.QueryForm;
import org.martlet.storageservice.policy.IdentityPolicy;

/// The parameters of a call, from its query and its form. Unknown ones are refused: most of them
/// would limit the key, as `PolicyArns` does.
///
/// - Errors: an [QueryException].
final class StsCall {
  static final String VERSION = "2011-06-15";
  private static final Duration USUAL_LIFE = Duration.ofHours(1);

  /// Amazon's limit, in characters.
  private static final int MAX_POLICY = 2048;

  private final StsAction action;
  private final QueryForm parameters;

  private StsCall(StsAction action, QueryForm parameters) {
    this.action = action;
    this.parameters = parameters;
  }

  static StsCall of(QueryForm form) {
    StsAction action = StsAction.named(form.action());
    form.withoutEmpty(Set.of("PolicyArns", "Tags", "TransitiveTagKeys"))
        .check(VERSION, action.parameters());
    return new StsCall(action, form);
  }

  StsAction action() {
    return action;
  }

  String required(String name) {
    return parameters.required(name);
  }

  Optional<String> optional(String name) {
    return parameters.optional(name).map(String::strip).filter(value -> !value.isEmpty());
  }

  /// The name after the path in `RoleArn`, or else all of it; empty only without an ARN.
  String role() {
    String arn = parameters.optional("RoleArn").orElse("");
    return arn.endsWith("/") ? arn : arn.substring(arn.lastIndexOf('/') + 1);
  }

  TemporaryKeys.Wanted wanted(Duration longest) {
    return new TemporaryKeys.Wanted(
        life(longest), parameters.optional("Policy").map(StsCall::policy));
  }

  private Duration life(Duration longest) {
    return parameters
        .number("DurationSeconds", IdentityConfig.MIN_KEY_LIFE.toSeconds(), longest.toSeconds())
        .map(Duration::ofSeconds)
        .orElse(Comparators.min(USUAL_LIFE, longest));
  }

  private static String policy(String text) {
    if (text.length() > MAX_POLICY) {
      throw QueryException.invalid(
          "Policy can have " + MAX_POLICY + " characters, not " + text.length() + ".");
    }
    try {
      IdentityPolicy.read(text);
      return text;
    } catch (IllegalArgumentException e) {
      throw new QueryException(400, "MalformedPolicyDocument", e.getMessage());
    }
  }
}
