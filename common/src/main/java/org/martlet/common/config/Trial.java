package org.martlet.common.config;

/// Settings of the cluster with which files are read in place of the machine's copy.
///
/// @param wins whether they replace the machine's own values, which would hide their mistakes
public record Trial(ClusterValues values, boolean wins) {}
