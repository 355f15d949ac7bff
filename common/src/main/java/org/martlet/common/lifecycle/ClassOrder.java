package org.martlet.common.lifecycle;

import java.util.List;
import org.martlet.common.protocol.StoragePolicy;

/// Orders storage classes from warm to cold. Transitions lead to colder classes only, so no rules
/// can move an object back and forth.
///
/// - Source: Amazon's "Supported transitions". Other names are colder than those, and equal.
public final class ClassOrder {
  private static final List<String> WATERFALL =
      List.of(
          StoragePolicy.STANDARD,
          "REDUCED_REDUNDANCY",
          "STANDARD_IA",
          "INTELLIGENT_TIERING",
          "ONEZONE_IA",
          "GLACIER_IR",
          "GLACIER",
          "DEEP_ARCHIVE");

  private ClassOrder() {}

  public static boolean isColder(String name, String than) {
    return rank(name) > rank(than);
  }

  static int rank(String name) {
    int rank = WATERFALL.indexOf(name);
    return rank < 0 ? WATERFALL.size() : rank;
  }
}
