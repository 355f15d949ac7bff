package org.martlet.launcher.store.steps;

import java.time.Instant;
import java.util.Map;
import org.martlet.launcher.store.world.Call;

/// The requests and headers of Object Lock.
final class LockCalls {
  static final String COMPLIANCE = "COMPLIANCE";
  static final String GOVERNANCE = "GOVERNANCE";
  static final String MODE = "x-amz-object-lock-mode";
  static final String UNTIL = "x-amz-object-lock-retain-until-date";
  static final Map<String, String> HELD = Map.of("x-amz-object-lock-legal-hold", "ON");
  static final Map<String, String> BYPASS = Map.of("x-amz-bypass-governance-retention", "true");

  private LockCalls() {}

  /// The headers that give a new version a retention.
  static Map<String, String> retained(String mode, Instant until) {
    return Map.of(MODE, mode, UNTIL, until.toString());
  }

  /// @param version a path with `?versionId=`
  static Call retain(String version, String mode, Instant until) {
    return Call.s3("PUT", version + "&retention")
        .document(
            "<Retention><Mode>%s</Mode><RetainUntilDate>%s</RetainUntilDate></Retention>",
            mode, until);
  }

  static Call endRetention(String version) {
    return Call.s3("PUT", version + "&retention").document("<Retention/>");
  }

  static Call hold(String version, boolean isOn) {
    return Call.s3("PUT", version + "&legal-hold")
        .document("<LegalHold><Status>%s</Status></LegalHold>", isOn ? "ON" : "OFF");
  }

  static Call defaultRetention(String bucket, String mode, long days) {
    return Call.s3("PUT", bucket + "?object-lock")
        .document(
            "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention><Mode>%s</Mode><Days>%d</Days></DefaultRetention></Rule></ObjectLockConfiguration>",
            mode, days);
  }
}
