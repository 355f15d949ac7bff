package org.martlet.cli.device;

import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.objectserver.store.DeviceFacts;
import org.martlet.objectserver.store.engine.OfflineDevice;
import picocli.CommandLine.Command;

/// `martlet device-info`: describes a device and its content.
@Command(
    name = "device-info",
    mixinStandardHelpOptions = true,
    description = {
      "Show what a device is and holds: space, volumes with live and dead bytes, blobs, objects,"
          + " due listing updates, quarantine, audit, compaction.",
      "If a server has the device open, the command asks that server, with a signed request."
          + " Otherwise it reads the device itself and locks it; a server that starts"
          + " meanwhile opens it afterwards. Nothing is changed."
    },
    footer = {
      "",
      "Exit code: 0 all is well; 1 something is damaged or needs attention; 2 the device could not"
          + " be read."
    })
public final class DeviceInfoCommand extends InfoCommand {
  @Override
  Outcome run(DeviceRequest request, @Nullable Endpoint onlyServer) {
    Answer<DeviceFacts> answer =
        request.ask(
            OfflineDevice::describe,
            new LiveServer.Question<>(LiveServer::describe, DeviceFacts::device),
            onlyServer);
    DeviceReport report =
        new DeviceReport(
            request.directory().toString(), request.name(), answer.source(), answer.facts());
    return new Outcome(report.text(InstantSource.system().instant()), report, report.complaint());
  }
}
