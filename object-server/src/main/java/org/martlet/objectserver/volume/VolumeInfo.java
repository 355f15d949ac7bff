package org.martlet.objectserver.volume;

/// A volume as it was found when the device was opened.
public final class VolumeInfo {
  /// Where the first record of any volume begins.
  public static final long FIRST_RECORD = VolumeHeader.BYTES;

  private final VolumeHeader header;
  private final long size;

  VolumeInfo(VolumeHeader header, long size) {
    this.header = header;
    this.size = size;
  }

  public KnownVolume known() {
    return new KnownVolume(header.number(), header.salt(), size);
  }

  public int number() {
    return header.number();
  }

  /// The number of the device's start in which it was written.
  public int epoch() {
    return header.epoch();
  }

  /// The number of the previous volume; 0 for none.
  public int previous() {
    return header.previous();
  }

  /// Where the previous volume ended.
  public long previousEnd() {
    return header.previousEnd();
  }

  /// Where its records end. A successor that was begun while this volume was missing or cut short
  /// does not say so. Nor does the successor of one that compaction has shortened.
  public long endBefore(VolumeInfo next) {
    if (header.cutTo() > 0) {
      return header.cutTo();
    }
    return (next.previous() == number() && next.previousEnd() > 0) ? next.previousEnd() : size;
  }

  /// The time of its creation, in ticks of 10 µs.
  public long createdTicks() {
    return header.createdTicks();
  }

  /// The size of the file.
  public long size() {
    return size;
  }

  /// Where the first record begins.
  public long firstRecord() {
    return FIRST_RECORD;
  }
}
