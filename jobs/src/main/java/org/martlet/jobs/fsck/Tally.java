package org.martlet.jobs.fsck;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.fsck.FsckReport;
import org.martlet.common.model.RecordName;
import org.martlet.common.protocol.RecordHead;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Collects the results of a check.
///
/// - Bound: it keeps only the first findings. The log has all damage.
/// - Threads: any.
final class Tally {
  private static final Logger LOG = LoggerFactory.getLogger(Tally.class);
  private static final int MAX_OTHERS_OF_A_KIND = 20;
  private static final int MAX_FINDINGS = 1000;
  private static final int MAX_CHARACTERS = 150_000;

  private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
  private final List<FsckFinding> findings;
  private final Set<String> silent;
  private final Set<String> away;
  private long records;
  private long rows;
  private long fragments;
  private long bytes;
  private int characters;

  /// @param away a view of the devices that are silent now
  Tally(FsckReport.Results before, Set<String> away) {
    this.away = away;
    counts.putAll(before.counts());
    findings = new ArrayList<>(before.findings());
    silent = new TreeSet<>(before.silent());
    records = before.records();
    rows = before.rows();
    fragments = before.fragments();
    bytes = before.bytes();
    characters = findings.stream().mapToInt(one -> one.inWords().length()).sum();
  }

  void add(Kind kind, RecordHead head) {
    add(FsckFinding.of(kind, head.path(), head.version()));
  }

  /// A silent device may have what seems to be missing.
  void add(FsckFinding found) {
    boolean isAbsence =
        found.kind().isDamage() && found.kind() != Kind.LOST && found.kind() != Kind.BUCKET_CLOSED;
    count(
        isAbsence && !away.isEmpty()
            ? new FsckFinding(
                Kind.UNCHECKED, found.account(), found.bucket(), found.name(), found.version())
            : found);
  }

  /// A loss whose record has no name.
  static FsckFinding nameless(RecordName record) {
    return new FsckFinding(Kind.LOST, "", "", record.toString(), "");
  }

  /// Reports a loss under the name that its row has.
  synchronized void name(RecordName record, FsckFinding loss) {
    if (findings.remove(nameless(record))) {
      counts.computeIfPresent(Kind.LOST, (kind, count) -> count > 1 ? count - 1 : null);
    }
    count(loss);
  }

  private synchronized void count(FsckFinding finding) {
    long count = counts.merge(finding.kind(), 1L, Long::sum);
    boolean isDamage = finding.kind().isDamage();
    if (isDamage) {
      LOG.warn("fsck: {}", finding.inWords());
    }
    if (count == 1
        || ((isDamage || count <= MAX_OTHERS_OF_A_KIND)
            && findings.size() < MAX_FINDINGS
            && characters < MAX_CHARACTERS)) {
      findings.add(finding);
      characters += finding.inWords().length();
    }
  }

  synchronized void read(long count) {
    bytes += count;
  }

  /// Counts the items of a page.
  synchronized FsckReport.Results passed(Position.Phase phase, int items) {
    switch (phase) {
      case RECORDS -> records += items;
      case BUCKETS -> {}
      case ROWS -> rows += items;
      case FRAGMENTS, END -> fragments += items;
    }
    silent.addAll(away);
    return new FsckReport.Results(
        records,
        rows,
        fragments,
        bytes,
        new TreeMap<>(counts),
        List.copyOf(findings),
        List.copyOf(silent));
  }
}
