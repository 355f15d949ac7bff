package org.martlet.proxyserver.s3.lifecycle;

import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Expiration;
import org.martlet.common.lifecycle.NoncurrentVersionExpiration;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.RuleFilter;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.lifecycle.Transition;
import org.martlet.common.protocol.S3Dates;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// Writes a `LifecycleConfiguration` with the elements that the client sent.
public final class RuleWriter {
  private final XmlWriter out = XmlWriter.answer("LifecycleConfiguration");

  private RuleWriter() {}

  static byte[] write(Rules rules) {
    RuleWriter writer = new RuleWriter();
    rules.all().forEach(writer::rule);
    return writer.out.bytes();
  }

  private void rule(Rule rule) {
    out.start("Rule").element("ID", rule.id());
    filter(rule.filter(), out);
    out.element("Status", rule.enabled() ? "Enabled" : "Disabled");
    rule.transitions().all().forEach(this::transition);
    rule.expiration().ifPresent(this::expiration);
    rule.versions().ifPresent(this::versions);
    rule.uploads()
        .ifPresent(
            days ->
                out.start("AbortIncompleteMultipartUpload")
                    .element("DaysAfterInitiation", days)
                    .end());
    out.end();
  }

  /// Rules of replication have the same filters.
  public static void filter(RuleFilter filter, XmlWriter out) {
    if (filter.form() == RuleFilter.Form.PREFIX) {
      out.element("Prefix", filter.prefix().orElse(""));
      return;
    }
    out.start("Filter");
    if (filter.form() == RuleFilter.Form.AND) {
      out.start("And");
    }
    filter.prefix().ifPresent(prefix -> out.element("Prefix", prefix));
    filter
        .tags()
        .forEach(
            (key, value) -> out.start("Tag").element("Key", key).element("Value", value).end());
    filter.greaterThan().ifPresent(size -> out.element("ObjectSizeGreaterThan", size));
    filter.lessThan().ifPresent(size -> out.element("ObjectSizeLessThan", size));
    if (filter.form() == RuleFilter.Form.AND) {
      out.end();
    }
    out.end();
  }

  private void expiration(Expiration expiration) {
    out.start("Expiration");
    switch (expiration) {
      case Expiration.After after -> out.element("Days", after.days());
      case Expiration.From from -> out.element("Date", S3Dates.format(from.day() * Days.SECONDS));
      case Expiration.LoneMarkers markers ->
          out.element("ExpiredObjectDeleteMarker", markers.isOn());
    }
    out.end();
  }

  private void versions(NoncurrentVersionExpiration versions) {
    out.start("NoncurrentVersionExpiration");
    noncurrent(versions.days(), versions.newer());
    out.end();
  }

  private void transition(Transition transition) {
    out.start(transition.isOfCurrent() ? RuleReader.TRANSITION : RuleReader.OLD_TRANSITION);
    switch (transition) {
      case Transition.After after -> out.element("Days", after.days());
      case Transition.From from -> out.element("Date", S3Dates.format(from.day() * Days.SECONDS));
      case Transition.Noncurrent old -> noncurrent(old.days(), old.newer());
    }
    out.element("StorageClass", transition.storageClass()).end();
  }

  private void noncurrent(int days, int newer) {
    out.element("NoncurrentDays", days);
    if (newer > 0) {
      out.element("NewerNoncurrentVersions", newer);
    }
  }
}
