package org.martlet.jobs.mirror;

import java.util.List;
import org.martlet.common.mirror.MirrorFinding;

/// Some of the differences that a comparison names beside its first findings.
public record FindingsPage(List<MirrorFinding> named) {}
