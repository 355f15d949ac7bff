package org.martlet.jobs.inventory;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.martlet.common.model.ObjectPath;

/// Where the objects of an inventory's reports are, as at Amazon.
///
/// @param bucket that has the reports
/// @param base the beginning of all their keys: `<prefix>/<source bucket>/<id>/`
public record ReportKeys(ObjectPath bucket, String base) {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /// @param source the bucket that the reports are about
  public static ReportKeys of(ObjectPath source, Inventory inventory) {
    Inventory.Target target = inventory.target();
    String prefix =
        target.prefix().filter(text -> !text.isEmpty()).map(text -> text + "/").orElse("");
    return new ReportKeys(
        ObjectPath.container(source.account(), target.bucket()),
        prefix + source.container() + "/" + inventory.id() + "/");
  }

  /// A part of a list.
  ///
  /// @param name unique
  public ObjectPath data(String name) {
    return path("data/" + name + ".csv.gz");
  }

  /// An object that completes a report.
  ///
  /// @param begun when the report began
  /// @param name `manifest.json` or `manifest.checksum`
  public ObjectPath manifest(Instant begun, String name) {
    return path(MINUTE.format(begun) + "/" + name);
  }

  private ObjectPath path(String key) {
    return ObjectPath.object(bucket.account(), String.valueOf(bucket.container()), base + key);
  }
}
