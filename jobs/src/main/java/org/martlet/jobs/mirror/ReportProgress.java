package org.martlet.jobs.mirror;

import java.util.Optional;

/// How far a comparison has got with what it names beside its first findings.
///
/// @param pages the stored [FindingsPage]s
/// @param leftOut versions that differ as the rules or the destination's settings ask
/// @param outside rows whose names no rule concerns
/// @param there where it goes on in the destination's listing; empty after the end of that
record ReportProgress(int pages, long leftOut, long outside, Optional<String> there) {
  static final ReportProgress START = new ReportProgress(0, 0, 0, Optional.of(""));
}
