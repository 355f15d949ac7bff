package org.martlet.objectserver.volume;

/// What reads and compaction need to know of a volume.
///
/// @param salt from its header
/// @param size of the file; while the volume is the newest, the file may have grown since
public record KnownVolume(int number, long salt, long size) {}
