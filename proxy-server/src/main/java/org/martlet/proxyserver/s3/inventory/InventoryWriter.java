package org.martlet.proxyserver.s3.inventory;

import org.martlet.jobs.inventory.Inventory;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// Writes inventories with the elements that the client sent.
final class InventoryWriter {
  private InventoryWriter() {}

  /// Adds the elements of one `InventoryConfiguration`.
  static XmlWriter write(Inventory inventory, XmlWriter out) {
    Inventory.Target target = inventory.target();
    out.element("Id", inventory.id()).element("IsEnabled", inventory.enabled());
    out.start("Destination").start("S3BucketDestination");
    target.account().ifPresent(account -> out.element("AccountId", account));
    out.element("Bucket", "arn:aws:s3:::" + target.bucket()).element("Format", "CSV");
    target.prefix().ifPresent(prefix -> out.element("Prefix", prefix));
    if (target.hasServerKey()) {
      out.start("Encryption").start("SSE-S3").end().end();
    }
    target
        .kmsKeyId()
        .ifPresent(id -> out.start("Encryption").start("SSE-KMS").element("KeyId", id).end().end());
    out.end().end();
    out.start("Schedule").element("Frequency", inventory.isWeekly() ? "Weekly" : "Daily").end();
    out.element("IncludedObjectVersions", inventory.hasVersions() ? "All" : "Current");
    if (!inventory.fields().isEmpty()) {
      out.start("OptionalFields");
      inventory.fields().forEach(field -> out.element("Field", field.text()));
      out.end();
    }
    inventory.filter().ifPresent(prefix -> out.start("Filter").element("Prefix", prefix).end());
    return out;
  }
}
