package org.martlet.common.device;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.json.Json;

/// Gives devices the identity that an earlier release would have written.
public final class OldDevices {
  private OldDevices() {}

  /// Changes the format in `device.json`, and no other file.
  public static void setFormat(Disk disk, Path root, int format) throws IOException {
    DeviceIdentity now = DeviceIdentity.read(disk, root);
    String text = Json.indented(new DeviceIdentity(now.device(), now.clusterId(), format)) + "\n";
    try (DiskFile file = disk.openForWrite(root.resolve(DeviceIdentity.FILE))) {
      file.write(ByteBuffer.wrap(text.getBytes(UTF_8)), 0);
      file.force(true);
    }
  }
}
