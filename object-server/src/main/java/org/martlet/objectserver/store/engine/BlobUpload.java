package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.disk.SpaceUse;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.StagedBlob;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.volume.BlobAppender;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A blob file that is being written.
final class BlobUpload implements BlobWriter {
  private static final Logger LOG = LoggerFactory.getLogger(BlobUpload.class);

  private final DeviceParts parts;
  private final BlobAppender appender;
  private final SpaceUse use;
  private @Nullable StagedBlob staged;
  private boolean closed;

  private BlobUpload(DeviceParts parts, BlobAppender appender, SpaceUse use) {
    this.use = use;
    this.parts = parts;
    this.appender = appender;
  }

  static BlobUpload begin(DeviceParts parts, SpaceUse use) throws StoreFault {
    check(parts.health().letInFile(use));
    DeviceHealth.Watch watch = parts.health().watch();
    try {
      long id = parts.blobIds().next();
      return new BlobUpload(parts, new BlobAppender(parts.blobs(), id, parts.kind()), use);
    } catch (IOException e) {
      throw fault(parts, e);
    } finally {
      watch.end();
    }
  }

  private static void check(MutationOutcome.@Nullable Refusal refusal) throws StoreFault {
    if (refusal != null) {
      throw new StoreFault("the device accepts no bodies: " + refusal, refusal);
    }
  }

  private static StoreFault fault(DeviceParts parts, IOException e) {
    return switch (e) {
      case DiskFull full -> {
        parts.health().foundFull();
        yield new StoreFault(full.getMessage(), new MutationOutcome.InsufficientStorage());
      }
      case DiskOutOfHandles handles ->
          new StoreFault(handles.getMessage(), new MutationOutcome.Busy());
      default -> {
        parts.health().offline("writing a blob failed", e);
        yield new StoreFault("writing a blob failed", e);
      }
    };
  }

  @Override
  public void write(ByteBuffer... chunks) throws StoreFault {
    checkUnfinished();
    long bytes = 0;
    for (ByteBuffer chunk : chunks) {
      bytes += chunk.remaining();
    }
    check(parts.health().letIn(use, bytes));
    DeviceHealth.Watch watch = parts.health().watch();
    try {
      appender.append(chunks);
    } catch (DiskFault e) {
      throw fault(parts, e);
    } finally {
      watch.end();
    }
  }

  private void checkUnfinished() {
    if (closed || staged != null) {
      throw new IllegalStateException("the body is finished");
    }
  }

  @Override
  public long size() {
    return appender.size();
  }

  @Override
  public NewBody finish() throws StoreFault {
    checkUnfinished();
    DeviceHealth.Watch watch = parts.health().watch();
    try {
      StagedBlob blob = new StagedBlob(appender.id(), appender.finish());
      staged = blob;
      return blob;
    } catch (IOException e) {
      throw fault(parts, e);
    } finally {
      watch.end();
    }
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    DeviceHealth.Watch watch = parts.health().watch();
    try {
      appender.close();
      if (staged == null || staged.claim()) {
        parts.blobs().settle(appender.id());
        parts.blobs().delete(appender.id());
      }
    } catch (DiskFault e) {
      LOG.warn("blob {} stays until the next audit", appender.id(), e);
    } finally {
      watch.end();
    }
  }
}
