package org.martlet.objectserver.volume;

import org.martlet.common.disk.DiskFile;

/// Gives a hard disk the ranges to read ahead, one after the other. A range reaches the system in
/// many requests, and those of two ranges in turn would cost a seek each.
///
/// - Threads: any platform thread; blocks only while the disk's queue is full.
public final class Sweeps {
  synchronized void prefetch(DiskFile file, long position, long length) {
    file.prefetch(position, length);
  }
}
