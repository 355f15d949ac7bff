package org.martlet.common.protocol;

import org.martlet.common.http.QueryString;
import org.martlet.common.model.ObjectHash;

/// What object and container servers read alike in the query of a request between replicas. Invalid
/// values get 400.
public abstract class PeerQuery {
  private static final int MAX_PART_POWER = 30;

  protected final QueryString query;

  protected PeerQuery(String raw) {
    this.query = QueryString.parse(raw);
  }

  public final String required(String name) {
    String text = query.get(name);
    if (text == null) {
      throw new Refused(400, "The query has no " + name);
    }
    return text;
  }

  /// A required number; both bounds are inclusive.
  protected final long within(String name, long min, long max) {
    String digits = required(name);
    boolean number =
        !digits.isEmpty()
            && digits.length() <= 18
            && digits.chars().allMatch(c -> c >= '0' && c <= '9');
    if (!number || Long.parseLong(digits) < min || Long.parseLong(digits) > max) {
      throw new Refused(400, "The query's " + name + " is not in " + min + ".." + max);
    }
    return Long.parseLong(digits);
  }

  public final int partPower() {
    return (int) within("part_power", 0, MAX_PART_POWER);
  }

  public final ObjectHash hash(String name) {
    String text = required(name);
    try {
      return ObjectHash.parse(text);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's " + name + " is no hash");
    }
  }
}
