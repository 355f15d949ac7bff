package org.martlet.common.lifecycle;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.protocol.ListingRow;

/// The conditions for the objects of a rule. All of them must hold.
///
/// @param form how the owner wrote it, so that it can be returned unchanged
/// @param prefix the beginning of the names; empty if there is no such condition
/// @param tags tags that the objects must have, values by keys
/// @param greaterThan bytes, exclusive
/// @param lessThan bytes, exclusive
public record RuleFilter(
    Form form,
    Optional<String> prefix,
    Map<String, String> tags,
    @OrEmpty OptionalLong greaterThan,
    @OrEmpty OptionalLong lessThan) {
  /// Amazon's three ways to write a filter.
  public enum Form {
    /// A prefix in the rule itself, as in old documents.
    PREFIX,
    /// One condition, or none.
    SINGLE,
    /// Several conditions in `And`.
    AND
  }

  public RuleFilter {
    tags = Collections.unmodifiableMap(new LinkedHashMap<>(tags));
  }

  /// Whether an object's row in a listing fits the filter. Rows have no tags.
  public boolean takes(String name, long size) {
    return name.startsWith(prefix.orElse(""))
        && (greaterThan.isEmpty() || size > greaterThan.getAsLong())
        && (lessThan.isEmpty() || (size != ListingRow.UNKNOWN_SIZE && size < lessThan.getAsLong()));
  }

  /// Whether an object has the tags.
  public boolean takes(Map<String, String> objectTags) {
    return objectTags.entrySet().containsAll(tags.entrySet());
  }

  /// Whether old rows below the prefix may stay for good.
  public boolean isSelective() {
    return !tags.isEmpty() || greaterThan.isPresent() || lessThan.isPresent();
  }
}
