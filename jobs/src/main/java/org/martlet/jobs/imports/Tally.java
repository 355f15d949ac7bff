package org.martlet.jobs.imports;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.jobs.Progress.Amount;
import org.martlet.storageservice.copy.ContentCounts;
import org.martlet.storageservice.copy.Copied;

/// What has become of the source's versions and delete markers.
///
/// Each count from `changedHere` to `removed` is that of a [Finding.Kind].
///
/// @param problems counts all other findings
/// @param findings the first ones, and the gravest before the rest
/// @param notes sentences about what did not come along
/// @param content absent while all its counts are zero
public record Tally(
    Amount seen,
    Amount copied,
    long changedHere,
    long unserved,
    @OrEmpty long leftovers,
    @OrEmpty @JsonInclude(JsonInclude.Include.NON_DEFAULT) long conflicts,
    @OrEmpty @JsonInclude(JsonInclude.Include.NON_DEFAULT) long altered,
    @OrEmpty @JsonInclude(JsonInclude.Include.NON_DEFAULT) long removed,
    long problems,
    List<Finding> findings,
    List<String> notes,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ContentCounts> content) {
  static final Tally ZERO = of(Amount.ZERO);

  /// Of a page of the report. A range names so many problems, and all its other findings.
  static final int MAX_FINDINGS = 1000;

  private static final int MAX_NOTES = 20;

  public Tally {
    content = content.filter(counts -> !counts.equals(ContentCounts.ZERO));
  }

  private static Tally of(
      Amount seen, Amount copied, Collection<String> notes, ContentCounts content) {
    return new Tally(
        seen, copied, 0, 0, 0, 0, 0, 0, 0, List.of(), List.copyOf(notes), Optional.of(content));
  }

  static Tally of(Amount seen) {
    return of(seen, Amount.ZERO, List.of(), ContentCounts.ZERO);
  }

  static Tally of(Finding finding) {
    ToIntFunction<Finding.Kind> count = kind -> finding.kind() == kind ? 1 : 0;
    return new Tally(
        Amount.ZERO,
        Amount.ZERO,
        count.applyAsInt(Finding.Kind.CHANGED_HERE),
        count.applyAsInt(Finding.Kind.UNSERVED),
        count.applyAsInt(Finding.Kind.LEFTOVER),
        count.applyAsInt(Finding.Kind.CONFLICT),
        count.applyAsInt(Finding.Kind.ALTERED),
        count.applyAsInt(Finding.Kind.REMOVED),
        finding.kind().isProblem() ? 1 : 0,
        List.of(finding),
        List.of(),
        Optional.empty());
  }

  static Tally of(Copied copied) {
    return of(
        Amount.ZERO, new Amount(copied.stored(), copied.bytes()), copied.lost(), copied.content());
  }

  static Tally of(ContentCounts content, List<String> notes) {
    return of(Amount.ZERO, Amount.ZERO, notes, content);
  }

  /// How many findings there are, named or not.
  public long found() {
    return changedHere + unserved + leftovers + conflicts + altered + removed + problems;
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
        conflicts + other.conflicts,
        altered + other.altered,
        removed + other.removed,
        problems + other.problems,
        findingsWith(other),
        joined(notes, other.notes, MAX_NOTES),
        Optional.of(counts().plus(other.counts())));
  }

  private List<Finding> findingsWith(Tally other) {
    return other.findings.isEmpty()
        ? findings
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
            .filter(finding -> finding.kind().isProblem() && !finding.bucket().isEmpty())
            .toList();
    return named.stream()
        .map(finding -> Selection.of(ImportStore.path(finding.bucket())))
        .reduce(Selection::and)
        .filter(any -> named.size() == problems);
  }

  private static <T> List<T> joined(List<T> first, List<T> more, int most) {
    return more.isEmpty() || first.size() >= most
        ? first
        : Stream.concat(first.stream(), more.stream()).distinct().limit(most).toList();
  }

  /// With so many findings at most, and fewer if they would not fit into a record.
  Tally naming(int most) {
    return naming(findings, most);
  }

  /// The same with the first of other findings.
  Tally naming(List<Finding> some, int most) {
    List<Finding> kept = some.stream().limit(most).toList();
    return !kept.isEmpty() && Json.bytes(kept).length > ImportStore.MAX_BYTES / 2
        ? naming(kept, kept.size() * 3 / 4)
        : new Tally(
            seen,
            copied,
            changedHere,
            unserved,
            leftovers,
            conflicts,
            altered,
            removed,
            problems,
            kept,
            notes,
            content);
  }
}
