package org.martlet.objectserver.server.peer;

import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Refused;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.RecordRange;

/// The query of a request between replicas. Invalid values get 400.
public final class ReplicationQuery {
  private final QueryString query;

  public ReplicationQuery(String raw) {
    this.query = QueryString.parse(raw);
  }

  /// The unchanged text; null if there is none.
  public @Nullable String text(String name) {
    return query.get(name);
  }

  public String required(String name) {
    String text = query.get(name);
    if (text == null) {
      throw new Refused(400, "The query has no " + name);
    }
    return text;
  }

  public long number(String name, long min, long max) {
    return parse(name, required(name), min, max);
  }

  long number(String name, long otherwise, long min, long max) {
    String text = query.get(name);
    return text == null ? otherwise : parse(name, text, min, max);
  }

  private static long parse(String name, String digits, long min, long max) {
    boolean number =
        !digits.isEmpty()
            && digits.length() <= 18
            && digits.chars().allMatch(c -> c >= '0' && c <= '9');
    if (!number || Long.parseLong(digits) < min || Long.parseLong(digits) > max) {
      throw new Refused(400, "The query's " + name + " is not in " + min + ".." + max);
    }
    return Long.parseLong(digits);
  }

  public int partPower() {
    return (int) number("part_power", 0, 30);
  }

  /// @param parser throws an [IllegalArgumentException] that says what is wrong
  public <T> T parsed(String name, Function<String, T> parser) {
    try {
      return parser.apply(required(name));
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's " + name + " is not understood: " + e.getMessage());
    }
  }

  public ObjectHash hash(String name) {
    String text = required(name);
    try {
      return ObjectHash.parse(text);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's " + name + " is no hash");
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
