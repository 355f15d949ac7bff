package org.martlet.cli.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.control.status.Erasure;
import org.martlet.control.status.ErasureReading;

/// The section of `martlet status` about one policy with erasure coding.
record ErasureSheet(Erasure policy) {
  void addTo(Sheet sheet) {
    Map<String, String> rows = new LinkedHashMap<>();
    rows.put(
        "fragments",
        Words.count(policy.fragments()) + " (" + Words.size(policy.fragmentBytes()) + ")");
    rows.put("bodies", bodies());
    rows.put("repair", policy.repair().left() == 0 ? "" : policy.repair().text());
    List<List<String>> costs = new ArrayList<>();
    costs.add(List.of("a further loss of", "bodies, at worst", "records, at worst"));
    for (Erasure.Failure failure : policy.failures()) {
      costs.add(
          List.of(
              ErasureReading.counted(failure.count(), failure.of()),
              failure.bodies(),
              failure.records()));
    }
    sheet
        .section("Erasure coding " + policy.scheme() + " (policy " + policy.name() + ")")
        .rows(rows)
        .table(costs);
  }

  private String bodies() {
    List<String> parts = new ArrayList<>();
    for (int left = policy.total(); left >= 0; left--) {
      long count = policy.bodies().get(left);
      if (count > 0) {
        parts.add(Words.count(count) + " with " + ErasureReading.counted(left, "fragment"));
      }
    }
    return parts.isEmpty() ? "" : String.join(", ", parts) + ", at the last pass";
  }
}
