package org.martlet.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.services.s3.S3Client;

/// Three machines with two disks each, 4+2, and a client of the first that does not retry.
@Tag("repair")
class TransfersProbeIT {
  private static final List<String> BUCKETS = List.of("coded", "replicated");

  @TempDir private Path root;
  private Machine a;
  private Machine b;
  private Machine c;
  private Ext4Image disk;
  private S3Client s3;

  @Test
  void noFaultOfOneMachineOrDiskFailsATransfer() throws Exception {
    assumeTrue(Ext4Image.missing().isEmpty(), () -> Ext4Image.missing().orElse(""));
    try {
      makeCluster();
      aMachineIsPaused();
      machinesDieInTurn();
      aDiskFails();
    } catch (Exception | AssertionError e) {
      System.err.println(a.log());
      throw e;
    }
  }

  private void makeCluster() throws IOException {
    a = machine(root.resolve("a"), "127.0.40.1");
    b = machine(root.resolve("b"), "127.0.40.2");
    c = machine(root.resolve("c"), "127.0.40.3");
    disk = Ext4Image.create(root.resolve("image"), root.resolve("c/d2"), 2L << 30, "defaults");
    a.init();
    for (Machine other : List.of(b, c)) {
      other.join(a);
    }
    assertThat(a.must("cluster apply --yes --erasure 4+2 --default"))
        .containsPattern("if a machine fails +nothing is lost, and all requests are served");
    s3 =
        new Tenant(a.url(), "")
            .s3Builder(Machine.ACCESS_KEY, Machine.SECRET)
            .httpClientBuilder(Apache5HttpClient.builder().socketTimeout(Duration.ofMinutes(3)))
            .overrideConfiguration(sdk -> sdk.retryStrategy(AwsRetryStrategy.doNotRetry()))
            .build();
    await("status", "The cluster is healthy");
    SwiftClient swift = SwiftClient.login(a.url(), "main:admin", Machine.SECRET);
    assertThat(swift.put("/replicated", new byte[0], "X-Storage-Policy", "Policy-0").statusCode())
        .isEqualTo(201);
    swift.createContainer("coded");
    for (String bucket : BUCKETS) {
      s3.putObject(
          put -> put.bucket(bucket).key(Transfers.STORED), RequestBody.fromBytes(Transfers.BODY));
    }
    await("where /AUTH_main/coded/" + Transfers.STORED, "6 of 6 fragments");
  }

  private void aMachineIsPaused() throws Exception {
    Transfers transfers = new Transfers(s3, BUCKETS, "paused");
    c.server().signal("STOP");
    transfers.finish();
    transfers.check();
    c.server().signal("CONT");
    await("status", "The cluster is healthy");
  }

  /// Each time, the machine that was away has nothing of the uploads. So the first one must have
  /// had enough of them at the acknowledgement.
  private void machinesDieInTurn() throws Exception {
    Transfers first = new Transfers(s3, BUCKETS, "killed");
    c.close();
    first.finish();
    assertThat(a.log()).contains("coded/killed-plain lacks the fragments");
    b.close();
    c.begin("serve").awaitStart();
    first.check();

    // These begin without one machine, and lose another one when that is back.
    Transfers second = new Transfers(s3, BUCKETS, "in-turn");
    b.begin("serve").awaitStart();
    c.close();
    second.finish();
    assertThat(a.log()).contains("replicated/in-turn-plain is on too few devices");
    second.check();
    c.begin("serve").awaitStart();
    await("status", "The cluster is healthy");
  }

  private void aDiskFails() throws Exception {
    Transfers transfers = new Transfers(s3, BUCKETS, "disk");
    disk.cutPower();
    transfers.finish();
    transfers.check();
  }

  @AfterEach
  void end() {
    if (disk != null) {
      List.of(a, b, c).forEach(Machine::close);
      disk.close();
    }
    if (s3 != null) {
      s3.close();
    }
  }

  /// A pause must outlast the timeouts, so these are shorter than in other tests.
  private static Machine machine(Path root, String address) {
    return new Machine(root, address, 2)
        .set("MARTLET_PROXY_SERVER__BACKEND__NODE_TIMEOUT", "20 s")
        .set("MARTLET_PROXY_SERVER__OBJECTS__STALL_TIMEOUT", "6 s");
  }

  /// Waits until a command prints something.
  private void await(String command, String text) {
    Waiting.until(Duration.ofMinutes(2), () -> a.run(command).output().contains(text));
  }
}
