package org.martlet.proxyserver.s3.listing;

import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.S3Row;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// A listing that is being written. If the client wants names encoded, the document says so, and
/// all its names are encoded.
final class Document {
  private final XmlWriter out;
  private final boolean encodes;

  Document(String root, boolean encodes) {
    this.out = XmlWriter.answer(root);
    this.encodes = encodes;
  }

  XmlWriter xml() {
    return out;
  }

  /// An element with a name, or a part of one.
  Document name(String element, String name) {
    out.element(element, encodes ? PercentCoding.encodePath(name) : name);
    return this;
  }

  /// The same, but leaves out an empty name.
  Document nameIfAny(String element, String name) {
    return name.isEmpty() ? this : name(element, name);
  }

  /// The elements before the rows in every list of keys.
  Document limits(KeySelection keys, Page page) {
    out.element("MaxKeys", keys.max());
    nameIfAny("Delimiter", keys.delimiter());
    if (encodes) {
      out.element("EncodingType", "url");
    }
    out.element("IsTruncated", page.isTruncated());
    return this;
  }

  Document owner(Owner owner) {
    out.start("Owner").element("ID", owner.id()).element("DisplayName", owner.name()).end();
    return this;
  }

  /// The rows that stand for keys with a common prefix.
  Document commonPrefixes(Page page) {
    for (S3Row row : page.rows()) {
      if (row.isPrefix()) {
        out.start("CommonPrefixes");
        name("Prefix", row.name());
        out.end();
      }
    }
    return this;
  }

  byte[] bytes() {
    return out.bytes();
  }
}
