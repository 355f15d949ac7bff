package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.backend.Place;
import org.martlet.common.device.LastPass;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.Waiting;

/// Records are on `d0` to `d2`, and bodies of the class `COLD` in 2+1 on `d3` to `d5`. All disks
/// but `d0` go back in time, which leaves `d0` as the only one that has seen some writes.
@Tag("repair")
class ReturningDiskIT extends NodeCase {
  private static final String LARGE = BODY.repeat(50_000);
  private static final String C = "/AUTH_test/c/";

  ReturningDiskIT() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    Files.writeString(
        root.resolve("cluster.toml"),
        """
        erasure = "2+1"
        [erasure]
        commit_window = "3 s"
        """,
        StandardOpenOption.APPEND);
    writeRing("container", 1, 2, 0);
    writeRing("object", 1, 4, 0, 1, 2);
    writeRing("object-1", 1, 3, 0, 1, 2);
    writeRing("fragments-1", 1, 6, 3, 4, 5);
    for (String name : List.of("d2", "d3", "d4", "d5")) {
      createDevice(name);
    }
  }

  @Test
  void aRecordFromOneDiskSpreadsOnlyIfItsBodyExists() throws Exception {
    Place moved = store("AUTH_test");
    send("PUT", moved.path(), LARGE);
    send("PUT", C + "overwritten", BODY);
    send("PUT", C + "whole", BODY);
    snapshot("d1", "d2");
    putCold("whole");
    snapshot("d3", "d4", "d5");
    putCold("overwritten");
    putCold("new");
    putCold("retried");
    putCold("created");
    set("AUTH_test", ListingAttributes.LIFECYCLE, "id=r&on=true&form=single&to=COLD.from.1");
    Waiting.await("the rewrite", () -> body(0, "o").isPresent());
    Instant commitBy = body(0, "o").orElseThrow().commitBy();
    set("AUTH_test", ListingAttributes.LIFECYCLE, "");
    stopAndRestore("d1", "d2", "d3", "d4", "d5");
    Waiting.await("the end of the commit window", () -> Instant.now().isAfter(commitBy));
    startServers();

    Waiting.await(
        "replication", () -> body(1, "whole").isPresent() && body(2, "whole").isPresent());
    // They know that they are old images, and fetch what they lack before they can outvote d0.
    Waiting.await("the votes of d1 and d2", () -> hasVote("d1") && hasVote("d2"));
    assertAcknowledgedObjects();
    Waiting.await("the good form on d0", () -> body(0, "o").isEmpty() && head(moved).isLive());
    Waiting.await(
        "the end of new names", () -> body(0, "new").isEmpty() && body(0, "created").isEmpty());
    Place overwritten = devices.place(ObjectPath.object("AUTH_test", "c", "overwritten"), 0);
    Waiting.await(
        "the acknowledged write on d0",
        () -> body(0, "overwritten").isEmpty() && head(overwritten).isLive());
    assertThat(request("GET", "/v1" + C + "new", "").statusCode()).isEqualTo(404);
    send("PUT", C + "created", BODY, "If-None-Match", "*");
    send("POST", C + "overwritten", "", "X-Object-Meta-Color", "blue");
    send("PUT", C + "retried", BODY);
    assertThat(get(C + "retried")).isEqualTo(BODY);

    writeRing("object", 2, 4, 3, 1, 2);
    cluster.checkRings();
    RingHolder rings = cluster.objectRing(cluster.policies().byDefault());
    Waiting.await(
        "the end of the handover",
        () -> rings.current().version() == 2 && rings.previous().isEmpty());
    assertAcknowledgedObjects();

    assertThat(body(3, "new")).isEmpty();

    assertThat(get("/AUTH_test/c").lines()).as("with the row of an orphan").contains("new");
    assertThat(request("DELETE", "/v1" + C + "new", "").statusCode()).isEqualTo(404);
    assertThat(get("/AUTH_test/c").lines()).doesNotContain("new");
  }

  private void assertAcknowledgedObjects() throws ReplicaFault {
    assertThat(get(C + "o")).isEqualTo(LARGE);
    assertThat(get(C + "whole")).isEqualTo(LARGE);
    assertThat(get(C + "overwritten")).isEqualTo(BODY);
    // The policy is `available`, so this read tries a write-back from d0.
    assertThat(request("GET", "/v1" + C + "new", "").statusCode()).isIn(404, 503);
    assertThat(body(1, "new")).isEmpty();
  }

  private boolean hasVote(String device) {
    return Files.exists(root.resolve("devices/" + device + "/object-0.whole" + LastPass.SUFFIX));
  }

  private void putCold(String object) throws Exception {
    send("PUT", C + object, LARGE, "X-Object-Storage-Class", "COLD");
    Waiting.await("its record on d0", () -> body(0, object).isPresent());
  }

  private Optional<CodedBody> body(int device, String object) throws ReplicaFault {
    Ring ring = cluster.objectRing(cluster.policies().byDefault()).current();
    Place place = devices.place(ObjectPath.object("AUTH_test", "c", object), 0);
    return CodedBody.in(devices.head(ring.devices().get(device), place).attributes());
  }
}
