package org.martlet.proxyserver.front;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.audit.AuditEntry.Kind;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;

/// Says which effects the audit log records, and what it shows of them.
final class AuditedEffects {
  /// Header fields that change a setting.
  private static final Pattern SETTING = Pattern.compile("x-(remove|account|container)-.*");

  /// Those whose values are certainly no secret. Metadata can be one, and TempURL keys are.
  private static final Pattern SHOWN =
      Pattern.compile(
          "x-container-(read|write|sync-to)|x-account-access-control|x-(change-)?storage-policy"
              + "|x-(account|container)-(meta-)?quota-(bytes|count)(-policy-.*)?"
              + "|x-versions-enabled|x-(versions|history)-location"
              + "|x-amz-(acl|grant-(read|write|read-acp|write-acp|full-control)|object-ownership)"
              + "|x-amz-object-lock-(mode|retain-until-date|legal-hold)");

  private AuditedEffects() {}

  /// @param effect one that changes something
  /// @return empty for an ordinary write
  static Optional<Kind> kindOf(Effect effect) {
    if (effect.path().object() == null && !effect.action().replicates()) {
      return Optional.of(Kind.CHANGE);
    }
    // What the right to write includes, such as the ACL "private", is a part of the write.
    boolean isOfOwners =
        effect.action().need() == Action.Need.OWNER
            && !effect.otherwise().equals(Optional.of(Action.PUT_OBJECT));
    return isOfOwners ? Optional.of(Kind.OBJECT) : Optional.empty();
  }

  /// Details with values come first, so that no number of others pushes them out of an entry.
  static Map<String, String> details(Effect effect, Headers request) {
    Map<String, String> details = new LinkedHashMap<>();
    Optional.ofNullable(effect.of("s3:versionid")).ifPresent(id -> details.put("version", id));
    Map<String, String> hidden = new LinkedHashMap<>();
    request.forEach(
        (given, value) -> {
          String name = FieldName.lower(given);
          if (SHOWN.matcher(name).matches()) {
            details.put(
                name,
                new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
          } else if (SETTING.matcher(name).matches()) {
            (name.matches(".*-meta-temp-url-key(-2)?") ? details : hidden)
                .put(name, value.isEmpty() ? "" : "...");
          }
        });
    details.putAll(hidden);
    return details;
  }
}
