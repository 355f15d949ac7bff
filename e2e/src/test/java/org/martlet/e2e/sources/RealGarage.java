package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.martlet.e2e.MartletProcess;

/// Garage with one node. It has no versions, tags or ACLs.
public final class RealGarage extends RealS3 {
  public RealGarage(Path work) throws IOException {
    super(work, "garage");
    start();
  }

  @Override
  void launch() throws IOException {
    boolean isNew = !Files.exists(work.resolve("garage.toml"));
    Files.writeString(
        work.resolve("garage.toml"),
        """
        metadata_dir = "%1$s/meta"
        data_dir = "%1$s/data"
        replication_factor = 1
        rpc_bind_addr = "127.0.0.1:%2$d"
        rpc_public_addr = "127.0.0.1:%2$d"
        rpc_secret = "%3$s"
        [s3_api]
        s3_region = "%4$s"
        api_bind_addr = "127.0.0.1:%5$d"
        """
            .formatted(work, ports.get(1), SECRET, region, ports.getFirst()));
    run(ports.get(1), Map.of("RUST_LOG", "warn"), command("server"));
    if (isNew) {
      garage("layout assign -z home -c 50G " + garage("node id -q").substring(0, 16));
      garage("layout apply --version 1");
      garage("key import --yes " + ACCESS_KEY + " " + SECRET);
      garage("key allow --create-bucket " + ACCESS_KEY);
    }
    awaitBuckets();
  }

  private String command(String line) {
    return installed("garage/bin/garage") + " -c " + work + "/garage.toml " + line;
  }

  private String garage(String line) {
    MartletProcess.Finished finished = MartletProcess.run(List.of(command(line).split(" ")), work);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    return finished.output();
  }
}
