package org.martlet.objectserver.server.fragment;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.martlet.common.fragment.FragmentName;
import org.martlet.objectserver.server.device.BodyHolds;
import org.martlet.objectserver.store.OpenBody;
import org.martlet.objectserver.store.StoreFault;

/// A fragment that counts as being read until it is closed.
final class OpenFragment implements OpenBody {
  private final OpenBody open;
  private final BodyHolds holds;
  private final FragmentName name;
  private final AtomicBoolean closed = new AtomicBoolean();

  OpenFragment(OpenBody open, BodyHolds holds, FragmentName name) {
    this.open = open;
    this.holds = holds;
    this.name = name;
    holds.beginRead(name);
  }

  @Override
  public long size() {
    return open.size();
  }

  @Override
  public int crc32c() {
    return open.crc32c();
  }

  @Override
  public boolean isInMemory() {
    return open.isInMemory();
  }

  @Override
  public void expect(long from, long to) {
    open.expect(from, to);
  }

  @Override
  public int read(long offset, ByteBuffer into) throws StoreFault {
    return open.read(offset, into);
  }

  @Override
  public Optional<OpenBody.Unverified> unverified(int firstBlock, int blocks) {
    return open.unverified(firstBlock, blocks);
  }

  @Override
  public void close() {
    if (!closed.getAndSet(true)) {
      holds.endRead(name);
      open.close();
    }
  }
}
