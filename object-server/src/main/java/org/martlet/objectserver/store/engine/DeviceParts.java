package org.martlet.objectserver.store.engine;

import java.time.InstantSource;
import org.martlet.common.disk.DiskKind;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.volume.BlobFiles;
import org.martlet.objectserver.volume.RecordReader;
import org.martlet.objectserver.volume.VolumeWriter;
import org.martlet.objectserver.volume.Volumes;

/// The parts of an open device.
record DeviceParts(
    ObjectIndex index,
    Volumes volumes,
    VolumeWriter writer,
    BlobFiles blobs,
    Sequences sequences,
    BlobIds blobIds,
    VolumeTable table,
    Remains remains,
    DeviceHealth health,
    DiskKind kind,
    MirrorLimits mirrorLimits,
    InstantSource clock) {
  RecordReader records() {
    return new RecordReader(volumes);
  }
}
