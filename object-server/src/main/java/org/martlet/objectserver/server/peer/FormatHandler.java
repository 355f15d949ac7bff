package org.martlet.objectserver.server.peer;

import java.util.concurrent.CompletableFuture;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.http.Response;
import org.martlet.common.recon.DeviceFormat;
import org.martlet.objectserver.server.device.Device;

/// `/<device>/replication/format`: the format of a device, and the newest one that its server
/// knows. A POST raises the device to the newest format.
public final class FormatHandler {
  Response show(Device device) {
    return Response.json(new DeviceFormat(device.store().format(), DeviceIdentity.FORMAT_VERSION));
  }

  CompletableFuture<Response> raise(Device device) {
    return device
        .lane()
        .call(
            () -> {
              device.store().raiseFormat();
              return show(device);
            });
  }
}
