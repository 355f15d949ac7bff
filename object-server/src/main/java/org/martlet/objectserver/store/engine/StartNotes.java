package org.martlet.objectserver.store.engine;

/// What a device writes down from format 5 on, so that its next start need not look at its files.
record StartNotes(DeviceFormat format, BlobIds blobIds, VolumeTable table) {
  boolean areKept() {
    return format.keepsStartNotes();
  }
}
