package org.martlet.jobs.imports;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.jobs.Progress.Amount;
import org.martlet.storageservice.copy.ContentCounts;
import org.martlet.storageservice.copy.Copied;

/// What has become of the source's versions and delete markers.
///
/// @param changedHere how many a client has replaced, changed or removed here, which is no fault
/// @param unserved counts the findings of that kind
/// @param leftovers counts the findings of that kind
/// @param problems counts all other findings
/// @param findings the first ones, and problems before the rest
/// @param notes sentences about what did not come along
/// @param content absent while all its counts are zero
public record Tally(
    Amount seen,
    Amount copied,
    long changedHere,
    long unserved,
    @OrEmpty long leftovers,
    long problems,
    List<Finding> findings,
    List<String> notes,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ContentCounts> content) {
  static final Tally ZERO = of(Amount.ZERO);
  static final Tally CHANGED_HERE =
      new Tally(Amount.ZERO, Amount.ZERO, 1, 0, 0, 0, List.of(), List.of(), Optional.empty());

  /// Of a range.
  static final int MAX_FINDINGS = 1000;

  private static final int MAX_NOTES = 20;

  public Tally {
    content = content.filter(counts -> !counts.equals(ContentCounts.ZERO));
  }

  static Tally of(Amount seen) {
    return new Tally(seen, Amount.ZERO, 0, 0, 0, 0, List.of(), List.of(), Optional.empty());
  }

  static Tally of(Finding finding) {

    return new Tally(
        Amount.ZERO,
        Amount.ZERO,
        0,
        finding.kind() == Finding.Kind.UNSERVED ? 1 : 0,
        finding.kind() == Finding.Kind.LEFTOVER ? 1 : 0,
        isHarmless(finding) ? 0 : 1,
        List.of(finding),
        List.of(),
        Optional.empty());
  }

  static Tally of(Copied copied) {
    return new Tally(
        Amount.ZERO,
        new Amount(copied.stored(), copied.bytes()),
        0,
        0,
        0,
        0,
        List.of(),
        List.copyOf(copied.lost()),
        Optional.of(copied.content()));
  }

  static Tally of(ContentCounts content, List<String> notes) {
    return new Tally(Amount.ZERO, Amount.ZERO, 0, 0, 0, 0, List.of(), notes, Optional.of(content));
  }

  static Tally noting(String note) {
    return of(ContentCounts.ZERO, List.of(Finding.bounded(note)));
  }

  public ContentCounts counts() {
    return content.orElse(ContentCounts.ZERO);
  }

  Tally plus(Tally other) {
    return new Tally(
        seen.plus(other.seen),
        copied.plus(other.copied),
        changedHere + other.changedHere,
        unserved + other.unserved,
        leftovers + other.leftovers,
        problems + other.problems,
        findingsWith(other),
        joined(notes, other.notes, MAX_NOTES),
        Optional.of(counts().plus(other.counts())));
  }

  private List<Finding> findingsWith(Tally other) {
    return unserved + leftovers == 0 || other.problems + other.unserved == 0
        ? joined(findings, other.findings, MAX_FINDINGS)
        : Stream.concat(findings.stream(), other.findings.stream())
            .distinct()
            .sorted(Comparator.comparing(Finding::kind))
            .limit(MAX_FINDINGS)
            .toList();
  }

  /// Empty unless all problems are named.
  Optional<Selection> bucketsWithProblems() {
    List<Finding> named =
        findings.stream()
            .filter(finding -> !isHarmless(finding) && !finding.bucket().isEmpty())
            .toList();
    return named.stream()
        .map(finding -> Selection.of(ImportStore.path(finding.bucket())))
        .reduce(Selection::and)
        .filter(any -> named.size() == problems);
  }

  private static boolean isHarmless(Finding finding) {
    return finding.kind() == Finding.Kind.UNSERVED || finding.kind() == Finding.Kind.LEFTOVER;
  }

  private static <T> List<T> joined(List<T> first, List<T> more, int most) {
    return more.isEmpty() || first.size() >= most
        ? first
        : Stream.concat(first.stream(), more.stream()).distinct().limit(most).toList();
  }

  /// With so many findings at most, and fewer if they would not fit into a record.
  Tally naming(int most) {
    List<Finding> kept = findings.stream().limit(most).toList();
    return !kept.isEmpty() && Json.bytes(kept).length > ImportStore.MAX_BYTES / 2
        ? naming(kept.size() * 3 / 4)
        : new Tally(seen, copied, changedHere, unserved, leftovers, problems, kept, notes, content);
  }
}
