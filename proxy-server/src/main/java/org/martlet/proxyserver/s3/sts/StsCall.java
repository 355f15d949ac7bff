package org.martlet.proxyserver.s3.sts;

import com.google.common.base.Ascii;
import com.google.common.collect.Comparators;
import com.google.common.primitives.Longs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.auth.federation.IdentityConfig;
import org.martlet.proxyserver.auth.session.TemporaryKeys;
import org.martlet.storageservice.policy.IdentityPolicy;

/// The parameters of a call, from its query and its form. Unknown ones are refused: most of them
/// would limit the key, as `PolicyArns` does.
///
/// - Errors: an [StsException].
final class StsCall {
  private static final String VERSION = "2011-06-15";
  private static final Duration USUAL_LIFE = Duration.ofHours(1);

  /// Amazon's limit, in characters.
  private static final int MAX_POLICY = 2048;

  /// Session tags have no effect: no policy here can see them.
  private static final Pattern TAG =
      Pattern.compile(
          "^(?:(Tags)\\.member\\.\\d{1,2}\\.(?:Key|Value)|(TransitiveTagKeys)\\.member\\.\\d{1,2})\\z");

  private final StsAction action;
  private final QueryString parameters;

  private StsCall(StsAction action, QueryString parameters) {
    this.action = action;
    this.parameters = parameters;
  }

  static StsCall parse(String query, byte[] form) {
    QueryString all =
        QueryString.parse(query + "&" + new String(form, StandardCharsets.ISO_8859_1))
            .only(name -> !name.startsWith("X-Amz-"));
    StsAction action = StsAction.named(all.getOr("Action", ""));
    for (String name : all.names()) {
      // SDKs send an empty list as its name without a value.
      boolean isEmptyList =
          name.matches("PolicyArns|Tags|TransitiveTagKeys") && all.getOr(name, "").isEmpty();
      if (!action.parameters().contains(TAG.matcher(name).replaceFirst("$1$2")) && !isEmptyList) {
        throw StsException.invalid(
            "%s does not take %s here, only %s."
                .formatted(
                    action.text(),
                    Ascii.truncate(name, 64, "..."),
                    String.join(", ", action.parameters())));
      }
      if (all.all(name).size() > 1 || all.malformed().contains(name)) {
        throw StsException.invalid(name + " must be there once, in UTF-8.");
      }
    }
    if (!all.getOr("Version", VERSION).equals(VERSION)) {
      throw StsException.invalid("Version must be " + VERSION + ".");
    }
    return new StsCall(action, all);
  }

  StsAction action() {
    return action;
  }

  String required(String name) {
    String value = parameters.getOr(name, "");
    if (value.isEmpty()) {
      throw new StsException(400, "MissingParameter", action.text() + " needs " + name + ".");
    }
    return value;
  }

  Optional<String> optional(String name) {
    return Optional.of(parameters.getOr(name, "").strip()).filter(value -> !value.isEmpty());
  }

  /// The name at the end of `RoleArn`.
  String role() {
    String arn = parameters.getOr("RoleArn", "");
    return arn.substring(arn.lastIndexOf('/') + 1);
  }

  TemporaryKeys.Wanted wanted(Duration longest) {
    return new TemporaryKeys.Wanted(
        life(longest), Optional.ofNullable(parameters.get("Policy")).map(StsCall::policy));
  }

  private Duration life(Duration longest) {
    String text = parameters.get("DurationSeconds");
    if (text == null) {
      return Comparators.min(USUAL_LIFE, longest);
    }
    Long seconds = Longs.tryParse(text);
    long least = IdentityConfig.MIN_KEY_LIFE.toSeconds();
    if (seconds == null || seconds < least || seconds > longest.toSeconds()) {
      throw StsException.invalid(
          "DurationSeconds must be from %d to %d.".formatted(least, longest.toSeconds()));
    }
    return Duration.ofSeconds(seconds);
  }

  private static String policy(String text) {
    if (text.length() > MAX_POLICY) {
      throw StsException.invalid(
          "Policy can have " + MAX_POLICY + " characters, not " + text.length() + ".");
    }
    try {
      IdentityPolicy.read(text);
      return text;
    } catch (IllegalArgumentException e) {
      throw new StsException(400, "MalformedPolicyDocument", e.getMessage());
    }
  }
}
