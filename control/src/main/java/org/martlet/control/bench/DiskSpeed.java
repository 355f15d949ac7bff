package org.martlet.control.bench;

import java.util.Optional;

/// What a disk did for one writer and reader.
///
/// @param readBytesPerSecond empty if the file system would answer from memory
/// @param syncsPerSecond of appends of 4 KiB, one after the other
public record DiskSpeed(
    long writeBytesPerSecond, Optional<Long> readBytesPerSecond, long syncsPerSecond) {}
