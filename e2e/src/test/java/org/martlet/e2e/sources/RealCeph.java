package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.martlet.e2e.MartletProcess;

/// Debian's Ceph: a monitor, one object store in memory, and the gateway. It cannot be started
/// again.
public final class RealCeph extends RealS3 {
  public RealCeph(Path work) throws IOException {
    super(work, "us-east-1");
    start();
  }

  @Override
  void launch() throws IOException {
    installed("/usr/bin/radosgw");
    UUID cluster = UUID.randomUUID();
    UUID disk = UUID.randomUUID();
    String monitor = "[v2:127.0.0.1:" + ports.get(1) + "]";
    Files.writeString(
        work.resolve("ceph.conf"),
        """
        [global]
        fsid = %2$s
        mon host = %3$s
        public addr = 127.0.0.1
        cluster addr = 127.0.0.1
        ms bind msgr1 = false
        ms mon client mode = crc
        auth cluster required = none
        auth service required = none
        auth client required = none
        run dir = %1$s
        crash dir = %1$s
        admin socket =
        log file = %1$s/$name.log
        mon cluster log file = %1$s/cluster.log
        mon data = %1$s/mon
        mon data avail crit = 0
        osd data = %1$s/osd
        osd objectstore = memstore
        osd pool default size = 1
        osd pool default pg num = 1
        osd crush chooseleaf type = 0
        rgw swift account in url = true
        rgw data = %1$s
        rgw frontends = beast endpoint=127.0.0.1:%4$d tcp_nodelay=1
        """
            .formatted(work, cluster, monitor, ports.getFirst()));
    Files.createDirectory(work.resolve("osd"));
    finish("monmaptool --create --fsid %s --addv a %s %s/map".formatted(cluster, monitor, work));
    finish(command("ceph-mon --mkfs -i a --monmap " + work + "/map"));
    run(ports.get(1), Map.of(), command("ceph-mon -f -i a"));
    finish(command("ceph osd new " + disk + " 0"));
    finish(command("ceph-osd --mkfs -i 0 --osd-uuid " + disk));
    // It chooses its own ports. The next command waits for it.
    run(ports.get(1), Map.of(), command("ceph-osd -f -i 0"));
    finish(
        command(
            "radosgw-admin user create --uid=test --display-name=test --access-key=%s --secret-key=%s"
                .formatted(ACCESS_KEY, SECRET)));
    finish(
        command(
            "radosgw-admin subuser create --uid=test --subuser=test:tester --access=full --key-type=swift --secret-key=testing"));
    run(ports.getFirst(), Map.of(), command("radosgw -f -n client.rgw"));
    awaitBuckets();
  }

  private String command(String line) {
    return line + " -c " + work + "/ceph.conf";
  }

  private void finish(String line) {
    // Its command needs Debian's Python.
    String command = line.startsWith("ceph ") ? "/usr/bin/python3 /usr/bin/" + line : line;
    MartletProcess.Finished finished = MartletProcess.run(List.of(command.split(" ")), work);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
  }
}
