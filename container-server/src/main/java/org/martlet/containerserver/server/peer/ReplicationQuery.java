package org.martlet.containerserver.server.peer;

import java.util.BitSet;
import java.util.HexFormat;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.PeerQuery;
import org.martlet.common.protocol.Refused;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.ListingSummary;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;

/// The query of a request between replicas. Invalid values get 400.
final class ReplicationQuery extends PeerQuery {
  ReplicationQuery(String raw) {
    super(raw);
    if (!query.malformed().isEmpty()) {
      throw new Refused(400, "The query is not UTF-8");
    }
  }

  /// A required text.
  String text(String name) {
    return required(name);
  }

  boolean has(String name) {
    return query.contains(name);
  }

  boolean isTrue(String name) {
    return "true".equals(query.get(name));
  }

  /// Whether a proxy asks, while a client waits for a listing.
  boolean isForClient() {
    return isTrue("client");
  }

  long number(String name, long max) {
    return within(name, 0, max);
  }

  long number(String name, long otherwise, long max) {
    return query.get(name) == null ? otherwise : within(name, 0, max);
  }

  ObjectHash hashOr(String name, ObjectHash otherwise) {
    return query.get(name) == null ? otherwise : hash(name);
  }

  /// `from` and `to`, both inclusive.
  HashRange range() {
    ObjectHash from = hash("from");
    ObjectHash to = hash("to");
    if (from.compareTo(to) > 0) {
      throw new Refused(400, "The query's range ends before it begins");
    }
    return new HashRange(from, to);
  }

  Digest digest(String name) {
    ObjectHash bytes = hash(name);
    return new Digest(bytes.high(), bytes.low());
  }

  Timestamp timestamp(String name) {
    try {
      return Timestamp.parse(required(name));
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's " + name + " is no timestamp");
    }
  }

  /// The name of a row; empty if there is none.
  String rowName(String name) {
    String text = query.getOr(name, "");
    if (text.length() > RowNames.MAX_NAME_BYTES) {
      throw new Refused(400, "The query's " + name + " is too long");
    }
    return text;
  }

  /// `after` and `to`, both optional.
  RowSpan span() {
    String after = rowName("after");
    String to = rowName("to");
    try {
      return new RowSpan(after, to);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's span ends before it begins");
    }
  }

  /// Parts of a listing's names: bit *n* of byte *m*, the least significant first, is part 8m + n.
  BitSet leaves(String name) {
    String hex = required(name);
    try {
      byte[] bytes = HexFormat.of().parseHex(hex);
      if (bytes.length == ListingSummary.LEAVES / Byte.SIZE) {
        return BitSet.valueOf(bytes);
      }
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's " + name + " is not hexadecimal");
    }
    throw new Refused(400, "The query's " + name + " has not 64 digits");
  }
}
