package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.StrandedRows;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.common.protocol.VersionId;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.World;

/// When the row of a lockable version may go without a tombstone. The scripts
/// `found/failed-lockable-write-*.steps` show how such a row comes about.
@Tag("store")
@Tag("short")
@Isolated
class StrandedRowsIT {
  private static final ObjectPath OBJECT = ObjectPath.object("AUTH_main", "vault", "a");

  private final World world = new World();
  private final OpenSite site = new OpenSite(world, "disks=4x1");
  private final String held;

  StrandedRowsIT() throws IOException {
    site.must(Call.s3("PUT", "/vault").with("x-amz-bucket-object-lock-enabled", "true"));
    Call put = Call.s3("PUT", "/vault/a").with("x-amz-object-lock-legal-hold", "ON");
    held = site.must(put.document("held").checked()).versionId().orElseThrow();
  }

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  /// Lists a version right after the held one, and stores none.
  private String strand() throws InterruptedException {
    long ticks = VersionId.parse(held).moment().nextTick().ticks();
    Timestamp at = new Timestamp(ticks, LockableVersion.offset(1, true));
    ListedVersion version = new ListedVersion(at, Timestamp.ZERO, false);
    ListingRow row = new ListingRow("a", at, at, at, false, 4, "a/b", "0".repeat(32), 0, version);
    RowUpdate update = new RowUpdate(ObjectPath.container("AUTH_main", "vault"), List.of(row));
    assertThat(site.site.first().storage().rows().store(update, "strand")).isTrue();
    world.awaitQuiet();
    return new VersionId(at).toString();
  }

  private static Call deletion(String version) {
    return Call.s3("DELETE", "/vault/a?versionId=" + version);
  }

  private List<String> listed() {
    return Answer.elements(site.must(Call.s3("GET", "/vault?versions")).text(), "VersionId");
  }

  @Test
  void aDeletionTakesThatRowAndNoOther() throws InterruptedException {
    String stranded = strand();
    assertThat(site.fsck("--json").findings()).containsExactly("missing vault/a");

    assertThat(site.send(deletion(stranded)).status()).isEqualTo(204);
    assertThat(listed()).containsExactly(held);
    assertThat(site.send(deletion(stranded)).status()).isEqualTo(204);

    site.live(Duration.ofDays(15));
    assertThat(listed()).containsExactly(held);
    assertThat(site.must(Call.s3("GET", "/vault/a")).text()).isEqualTo("held");
    assertThat(site.fsck("--json").findings()).isEmpty();
  }

  @Test
  void theRowStaysWhileAHandoffIsAway() throws InterruptedException {
    String stranded = strand();
    List<String> primaries =
        site.site.first().storage().place(OBJECT, 0).members().stream()
            .map(node -> node.device().address())
            .toList();
    Machine handoff =
        site.site.machines.stream()
            .filter(machine -> primaries.stream().noneMatch(one -> one.contains(machine.host)))
            .findAny()
            .orElseThrow();
    Machine proxy = site.site.machines.stream().filter(one -> one != handoff).findAny().get();
    world.network.cut(handoff.host);

    assertThat(site.site.client().send(proxy, deletion(stranded)).status()).isEqualTo(503);

    world.network.heal();
    assertThat(listed()).containsExactly(stranded, held);
  }

  @Test
  void theRowStaysIfADiskHasTheVersion() {
    StrandedRows rows = new StrandedRows(site.site.first().storage());
    Timestamp now = Timestamp.of(site.site.first().clock().instant());

    assertThatThrownBy(() -> rows.delete(OBJECT, 0, VersionId.parse(held), now, "test"))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining("has not reached its primaries");

    assertThat(listed()).containsExactly(held);
  }
}
