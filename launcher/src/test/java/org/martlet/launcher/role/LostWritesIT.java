package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.martlet.background.HttpMisplacedSource;
import org.martlet.background.LocalDevice;
import org.martlet.background.MisplacedSource;
import org.martlet.background.Reconciler;
import org.martlet.background.ReconcilerConfig;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ExclusiveWrites;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.Register;
import org.martlet.common.ring.RingDevice;

/// Writes reach the devices after the deletion of their bucket, and no proxy takes them back.
class LostWritesIT extends CopyCase {
  @Override
  void adapt() throws Exception {
    super.adapt();
    writeRing("container", 1, 3, 0, 1, 2);
    Path file = root.resolve("cluster.toml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace("default = true", "default = true\nconsistency = \"strong\""));
  }

  @Test
  void theNextBucketOfThatNameIsEmpty() throws Exception {
    createAndDelete("gold");
    write(0, "plain", "PUT");
    write(0, "versions", "PUT");
    write(0, "versions", "PUT", BackendHeaders.VERSIONED, "true");
    write(0, "marker", "DELETE", BackendHeaders.VERSIONED, "true");

    send("PUT", bucket, "");

    assertThat(s3("?versions")).contains("ListVersionsResult").doesNotContain("<Key>");
    assertThat(s3("GET", "/plain", "").statusCode()).isEqualTo(404);
    assertThat(s3("GET", "/versions", "").statusCode()).isEqualTo(404);
    send("PUT", bucket + "/plain", BODY);
    send("PUT", bucket, "");
    assertThat(get(bucket + "/plain")).isEqualTo(BODY);
  }

  @Test
  void withAvailableTheyStayBecauseTheyMayHaveBeenAcknowledged() throws Exception {
    createAndDelete("silver");
    write(1, "plain", "PUT");

    send("PUT", bucket, "", "X-Storage-Policy", "silver");

    assertThat(s3("GET", "/plain", "").statusCode()).isEqualTo(200);
  }

  /// The bucket was created on both sides of a broken network, and deleted on the empty one.
  @Test
  void oneOfAnAvailablePolicyStaysInAStrongBucket() throws Exception {
    createAndDelete("gold");
    write(1, "plain", "PUT");
    reconcile();
    send("PUT", bucket, "");
    reconcile();
    assertThat(get(bucket + "/plain")).isEmpty();
  }

  @Test
  void oneThatIsLockedOrComesAfterTheNextBucketShowsThere() throws Exception {
    createAndDelete("gold");
    Timestamp begun = new Timestamp(now().ticks(), LockableVersion.offset(1, true));
    write(
        0,
        "locked",
        "PUT",
        BackendHeaders.VERSIONED,
        "true",
        "X-Timestamp",
        begun.internal(),
        Register.LEGAL_HOLD.header(),
        "ON");

    send("PUT", bucket, "");
    write(0, "late", "PUT", "X-Timestamp", begun.internal());
    assertThat(get(bucket).lines()).containsExactly("late", "locked");
  }

  private void reconcile() {
    Duration wait = Duration.ofMinutes(1);
    var wire =
        new CallEnvironment(
            runtime.client(),
            cluster.signature(runtime.clock()),
            new Timeouts(wait, wait, wait),
            Budget.unlimited());
    List<LocalDevice<MisplacedSource>> all = new ArrayList<>();
    for (RingDevice one : devices.place(bucket).primaries()) {
      var calls = new DeviceCalls(wire, new Endpoint(one.ip(), one.port()), one.device());
      all.add(new LocalDevice<>(one.device(), one::equals, new HttpMisplacedSource(calls)));
    }
    var reconciler =
        new Reconciler(
            ReconcilerConfig.DEFAULT, devices, service.layers()::copier, all, Instant::now);

    reconciler.pass();
    assertThat(reconciler.status().lastError()).isEmpty();
  }

  private void createAndDelete(String policy) {
    bucket = ObjectPath.container("AUTH_test", UUID.randomUUID().toString());
    send("PUT", bucket, "", "X-Storage-Policy", policy);
    send("DELETE", bucket, "");
  }

  private void write(int policy, String name, String method, String... fields) throws Exception {
    ObjectPath path = ObjectPath.object(bucket.account(), bucket.container(), name);
    Headers headers =
        Headers.of("X-Timestamp", now().internal())
            .set("Content-Type", "a/b")
            .set(BackendHeaders.POLICY_INDEX, policy);
    Headers.of(fields).forEach(headers::set);
    StorageCluster storage = service.storage();
    assertThat(
            storage
                .exclusiveWrites()
                .tell(
                    storage.place(path, policy),
                    BackendRequest.of(method, path, headers, "tx"),
                    answer -> answer.isSuccess() || answer.status() == 404))
        .isEqualTo(ExclusiveWrites.Outcome.TAKEN);
  }
}
