package org.martlet.e2e.sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// SeaweedFS in one process.
public final class RealSeaweedFs extends RealS3 {
  public RealSeaweedFs(Path work) throws IOException {
    super(work, "us-east-1");
    start();
  }

  @Override
  void launch() throws IOException {
    Files.writeString(
        work.resolve("s3.json"),
        """
        {"identities": [{"name": "root", "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
          "actions": ["Admin", "Read", "Write", "List", "Tagging"]}]}
        """
            .formatted(ACCESS_KEY, SECRET));
    run(
        ports.getFirst(),
        Map.of(),
        "%1$s -logdir %2$s server -dir %2$s -s3 -s3.config %2$s/s3.json"
                .formatted(installed("seaweedfs/bin/weed"), work)
            + " -ip 127.0.0.1 -ip.bind 127.0.0.1 -master.telemetry=false -master.peers none"
            + " -master.volumeSizeLimitMB 256 -volume.max 500 -s3.port.iceberg 0"
            + (" -s3.port %d -s3.port.grpc %d -master.port %d -master.port.grpc %d"
                    + " -volume.port %d -volume.port.grpc %d -filer.port %d -filer.port.grpc %d")
                .formatted(ports.toArray()));
    awaitBuckets();
  }
}
