package org.martlet.launcher.serve;

import java.io.IOException;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.recon.DeviceFormat;
import org.martlet.common.runtime.Failures;
import org.martlet.control.machine.Home;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives new disks the format to which `martlet finalize` has raised those of this machine.
/// Machines that join get it with `cluster.toml`.
public final class FormatEntry implements MachineService {
  private static final Logger LOG = LoggerFactory.getLogger(FormatEntry.class);

  @Override
  public HttpHandler before(HttpHandler behind, Context context) {
    return server -> {
      Request request = server.request();
      if (!request.method().equals("POST") || !isOfFormat(request.rawPath())) {
        return behind.handle(server);
      }
      return behind
          .handle(server)
          .thenApplyAsync(
              response -> {
                if (response.isSuccess()) {
                  raise(context.home());
                }
                return response;
              },
              context.runtime().files());
    };
  }

  /// The path of an object has more parts.
  private static boolean isOfFormat(String path) {
    return path.endsWith(DeviceFormat.PATH)
        && path.indexOf('/', 1) == path.length() - DeviceFormat.PATH.length();
  }

  private static void raise(Home home) {
    try {
      home.edit(
          ConfigRole.CLUSTER,
          file -> file.replace("cluster", "format", DeviceIdentity.FORMAT_VERSION));
    } catch (IOException e) {
      LOG.warn(
          "set format = {} in {} yourself: {}",
          DeviceIdentity.FORMAT_VERSION,
          home.clusterFile(),
          Failures.inWords(e));
    }
  }
}
