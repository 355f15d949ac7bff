package org.martlet.cli.declare;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.model.ByteSize;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// Translates the tables within `[[bucket]]` into the documents of the S3 API.
final class RuleTables {
  private static final int MAX_DAYS = 36_500;
  private static final int MAX_YEARS = 100;
  private static final int MAX_NEWER = 100;

  private RuleTables() {}

  /// `[[bucket.lifecycle]]`; empty if there is none.
  static Optional<byte[]> lifecycle(ConfigTable bucket) {
    XmlWriter out = XmlWriter.answer("LifecycleConfiguration");
    boolean isEmpty = bucket.tables("lifecycle", rule -> lifecycleRule(rule, out)).isEmpty();
    return isEmpty ? Optional.empty() : Optional.of(out.bytes());
  }

  private static XmlWriter lifecycleRule(ConfigTable rule, XmlWriter out) {
    out.start("Rule");
    rule.optionalText("id").ifPresent(id -> out.element("ID", id));
    out.element("Status", rule.bool("enabled", true) ? "Enabled" : "Disabled");
    filter(rule, out);
    rule.tables("transition", transition -> transition(transition, out));
    int days = count(rule, "expire_days", Integer.MAX_VALUE);
    boolean markers = rule.bool("expire_delete_markers", false);
    if (days > 0 && markers) {
      rule.problem("expire_delete_markers", "cannot stand beside expire_days, which includes it");
    }
    if (days > 0) {
      out.start("Expiration").element("Days", days).end();
    } else if (markers) {
      out.start("Expiration").element("ExpiredObjectDeleteMarker", true).end();
    }
    int noncurrent = count(rule, "noncurrent_days", Integer.MAX_VALUE);
    int newer = count(rule, "keep_noncurrent", MAX_NEWER);
    if (noncurrent > 0) {
      out.start("NoncurrentVersionExpiration").element("NoncurrentDays", noncurrent);
      (newer > 0 ? out.element("NewerNoncurrentVersions", newer) : out).end();
    } else if (newer > 0) {
      rule.problem("keep_noncurrent", "needs noncurrent_days");
    }
    int uploads = count(rule, "abort_uploads_days", Integer.MAX_VALUE);
    if (uploads > 0) {
      out.start("AbortIncompleteMultipartUpload").element("DaysAfterInitiation", uploads).end();
    }
    return out.end();
  }

  /// `[[bucket.lifecycle.transition]]`.
  private static XmlWriter transition(ConfigTable table, XmlWriter out) {
    int days = table.integer("days", 0, 0, Integer.MAX_VALUE);
    int noncurrent = table.integer("noncurrent_days", 0, 0, Integer.MAX_VALUE);
    int newer = count(table, "keep_noncurrent", MAX_NEWER);
    boolean isNoncurrent = table.has("noncurrent_days");
    if (table.has("days") == isNoncurrent) {
      table.problem("days", "or noncurrent_days must be set, and not both");
    } else if (newer > 0 && !isNoncurrent) {
      table.problem("keep_noncurrent", "needs noncurrent_days");
    }
    if (isNoncurrent) {
      out.start("NoncurrentVersionTransition").element("NoncurrentDays", noncurrent);
      if (newer > 0) {
        out.element("NewerNoncurrentVersions", newer);
      }
    } else {
      out.start("Transition").element("Days", days);
    }
    return out.element("StorageClass", table.requiredText("storage_class")).end();
  }

  /// 0 if it is not set; 1 after a problem, so that this causes no second one.
  private static int count(ConfigTable table, String key, int max) {
    int count = table.integer(key, 1, 1, max);
    return table.has(key) ? count : 0;
  }

  private static void filter(ConfigTable rule, XmlWriter out) {
    Optional<String> prefix = rule.optionalText("prefix").filter(text -> !text.isEmpty());
    Map<String, String> tags = rule.textsByName("tags");
    Optional<Long> larger = size(rule, "larger_than");
    Optional<Long> smaller = size(rule, "smaller_than");
    boolean isSeveral =
        tags.size() + Stream.of(prefix, larger, smaller).filter(Optional::isPresent).count() > 1;
    out.start("Filter");
    if (isSeveral) {
      out.start("And");
    }
    prefix.ifPresent(text -> out.element("Prefix", text));
    tags(tags, out);
    larger.ifPresent(bytes -> out.element("ObjectSizeGreaterThan", bytes));
    smaller.ifPresent(bytes -> out.element("ObjectSizeLessThan", bytes));
    (isSeveral ? out.end() : out).end();
  }

  private static Optional<Long> size(ConfigTable table, String key) {
    long bytes = table.size(key, new ByteSize(0)).bytes();
    return table.has(key) ? Optional.of(bytes) : Optional.empty();
  }

  static void tags(Map<String, String> tags, XmlWriter out) {
    tags.forEach(
        (key, value) -> out.start("Tag").element("Key", key).element("Value", value).end());
  }

  /// `[[bucket.cors]]`; empty if there is none.
  static Optional<byte[]> cors(ConfigTable bucket) {
    XmlWriter out = XmlWriter.answer("CORSConfiguration");
    boolean isEmpty = bucket.tables("cors", rule -> corsRule(rule, out)).isEmpty();
    return isEmpty ? Optional.empty() : Optional.of(out.bytes());
  }

  private static XmlWriter corsRule(ConfigTable rule, XmlWriter out) {
    out.start("CORSRule");
    List<String> origins = rule.texts("origins", List.of());
    if (origins.isEmpty()) {
      rule.problem("origins", "is missing");
    }
    origins.stream()
        .filter(origin -> origin.matches(".*://.*/.*"))
        .forEach(
            origin -> rule.problem("origins", "has " + origin + ": an origin ends before the /"));
    (origins.isEmpty() ? List.of("*") : origins)
        .forEach(text -> out.element("AllowedOrigin", text));
    rule.texts("methods", List.of("GET", "HEAD"))
        .forEach(method -> out.element("AllowedMethod", method.toUpperCase(Locale.ROOT)));
    rule.texts("headers", List.of()).forEach(name -> out.element("AllowedHeader", name));
    rule.texts("expose_headers", List.of()).forEach(name -> out.element("ExposeHeader", name));
    rule.optionalDuration("max_age")
        .ifPresent(age -> out.element("MaxAgeSeconds", age.toSeconds()));
    return out.end();
  }

  /// Adds `[bucket.retention]` to a lock's configuration; an empty table adds nothing.
  static XmlWriter retention(ConfigTable table, XmlWriter out) {
    String mode = table.text("mode", "").toUpperCase(Locale.ROOT);
    int days = count(table, "days", MAX_DAYS);
    int years = count(table, "years", MAX_YEARS);
    if (Stream.of("mode", "days", "years").noneMatch(table::has)) {
      return out;
    }
    if (!mode.equals("GOVERNANCE") && !mode.equals("COMPLIANCE")) {
      table.problem("mode", "must be \"governance\" or \"compliance\"");
    }
    if ((days > 0) == (years > 0)) {
      table.problem("days", "or years must be set, and not both");
    }
    return out.start("Rule")
        .start("DefaultRetention")
        .element("Mode", mode)
        .element(days > 0 ? "Days" : "Years", days + years);
  }
}
