package org.martlet.objectserver.server.peer;

import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.PeerQuery;
import org.martlet.common.protocol.Refused;
import org.martlet.common.replication.RecordRange;

/// The query of a request between replicas. Invalid values get 400.
public final class ReplicationQuery extends PeerQuery {
  public ReplicationQuery(String raw) {
    super(raw);
  }

  /// The unchanged text; null if there is none.
  public @Nullable String text(String name) {
    return query.get(name);
  }

  public long number(String name, long min, long max) {
    return within(name, min, max);
  }

  long number(String name, long otherwise, long min, long max) {
    return query.get(name) == null ? otherwise : within(name, min, max);
  }

  /// @param parser throws an [IllegalArgumentException] that says what is wrong
  public <T> T parsed(String name, Function<String, T> parser) {
    try {
      return parser.apply(required(name));
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's " + name + " is not understood: " + e.getMessage());
    }
  }

  /// The name of a record, or an object's hash for its own record.
  RecordName name(String name) {
    String text = required(name);
    try {
      return RecordName.parse(text);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's " + name + " names no record");
    }
  }

  /// The records from one to the last one of a hash, or up to another record.
  RecordRange range() {
    RecordName from = name("from");
    ObjectHash to = hash("to");
    try {
      RecordRange all = new RecordRange(from, to.next().map(RecordName::of).orElse(null));
      return text("until") == null ? all : all.upTo(name("until"));
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The range ends before it begins");
    }
  }

  Optional<Timestamp> timestamp(String name) {
    String text = query.get(name);
    try {
      return Optional.ofNullable(text).map(Timestamp::parse);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's " + name + " is no timestamp");
    }
  }
}
