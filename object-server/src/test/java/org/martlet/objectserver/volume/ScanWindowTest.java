package org.martlet.objectserver.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;

/// What a walk over the heads of a volume's records reads.
class ScanWindowTest implements DiskFile {
  private static final int RECORDS = 1000;

  private long reads;
  private long bytes;

  private void walk(int recordBytes) throws DiskFault {
    ScanWindow window = new ScanWindow(this);
    for (long n = 0; n < RECORDS; n++) {
      window.at(VolumeInfo.FIRST_RECORD + n * recordBytes, RecordHeader.MAX_BYTES);
      window.at(VolumeInfo.FIRST_RECORD + n * recordBytes, 500);
    }
  }

  @Test
  void largeBodiesAreSkipped() throws DiskFault {
    walk(107_000);

    assertThat(reads).isEqualTo(RECORDS);
    assertThat(bytes).isLessThan(RECORDS * 4200);
  }

  @Test
  void smallRecordsShareAReadWithTheirNeighbours() throws DiskFault {
    walk(4000);

    assertThat(reads).isLessThan(RECORDS / 15);
  }

  @Override
  public int read(ByteBuffer into, long position) {
    int length = into.remaining();
    into.position(into.limit());
    reads++;
    bytes += length;
    return length;
  }

  @Override
  public Path path() {
    return Path.of("volume");
  }

  @Override
  public long size() {
    return Long.MAX_VALUE;
  }

  @Override
  public void write(ByteBuffer[] from, long position) {}

  @Override
  public void force(boolean metadata) {}

  @Override
  public void truncate(long size) {}

  @Override
  public void close() {}
}
