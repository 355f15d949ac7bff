package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ReplicationRule;

/// Two sites that each replicate a bucket to the other are upgraded one after the other. Meanwhile
/// they speak different protocols, so both mirrors wait, and afterwards nothing is missing.
@Tag("upgrades")
class MirrorUpgradeIT {
  private static final Content SMALL = new Content(1, 700);
  private static final Content LARGE = new Content(2, 6 << 20);

  /// A site sends the bucket that has its name.
  private record Site(String name, Machine machine, S3Client s3) implements AutoCloseable {
    @Override
    public void close() {
      s3.close();
      machine.close();
    }
  }

  @TempDir private Path root;

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES) // with the first build of the old release
  void mirrorsWaitUntilBothSitesSpeakOneProtocol() throws IOException {
    try (Site east = site("east", "127.0.50.11");
        Site west = site("west", "127.0.50.12")) {
      Map<Site, Site> mirrors = Map.of(east, west, west, east);
      east.machine().init();
      west.machine().init();
      Files.writeString(root.resolve("secret"), Machine.SECRET);
      mirrors.forEach(this::replicate);

      upgrade(east);
      mirrors.keySet().forEach(MirrorUpgradeIT::change);
      awaitReason(east, "upgrade the destination");
      awaitReason(west, "upgrade the source");
      mirrors.forEach((from, to) -> assertThat(versions(to, from.name())).hasSize(1));

      upgrade(west);
      mirrors.forEach(MirrorUpgradeIT::checkCopies);
    }
  }

  private Site site(String name, String address) {
    Machine machine = new Machine(root.resolve(name), address, 1);
    machine.install(OldRelease.of("3bece12b8"));
    return new Site(
        name, machine, new Tenant(machine.url(), "main").s3(Machine.ACCESS_KEY, Machine.SECRET));
  }

  private void replicate(Site from, Site to) {
    String bucket = from.name();
    for (Site site : List.of(from, to)) {
      site.s3().createBucket(create -> create.bucket(bucket));
      site.s3()
          .putBucketVersioning(
              put -> put.bucket(bucket).versioningConfiguration(on -> on.status("Enabled")));
    }
    from.machine()
        .must(
            "remote add other %s --access-key %s --secret-file %s"
                .formatted(to.machine().url(), Machine.ACCESS_KEY, root.resolve("secret")));
    ReplicationRule rule =
        ReplicationRule.builder()
            .status("Enabled")
            .priority(1)
            .filter(all -> all.prefix(""))
            .deleteMarkerReplication(markers -> markers.status("Enabled"))
            .destination(there -> there.bucket("arn:martlet:replication::other:" + bucket))
            .build();
    from.s3()
        .putBucketReplication(
            put -> put.bucket(bucket).replicationConfiguration(all -> all.role("").rules(rule)));
    from.s3().putObject(put -> put.bucket(bucket).key("deleted"), SMALL.body());
    from.machine().must("mirror status --wait", bucket);
  }

  private static void upgrade(Site site) {
    site.machine().stop();
    site.machine().install(MartletProcess.home());
    Machine.start(List.of(site.machine()));
  }

  private static void change(Site site) {
    site.s3().putObject(put -> put.bucket(site.name()).key("small"), SMALL.body());
    site.s3().putObject(put -> put.bucket(site.name()).key("large"), LARGE.body());
    site.s3().deleteObject(delete -> delete.bucket(site.name()).key("deleted"));
  }

  /// The status shows the last error of the service that sends the queues.
  private static void awaitReason(Site source, String remedy) {
    AtomicReference<String> status = new AtomicReference<>();
    Waiting.until(
        Duration.ofMinutes(1),
        () -> {
          status.set(source.machine().run("status --json").output());
          return status.get().contains(remedy);
        });
    assertThat(status.get()).contains(remedy);
  }

  private static void checkCopies(Site from, Site to) {
    String bucket = from.name();
    from.machine().must("mirror status --wait", bucket);
    assertThat(versions(to, bucket)).hasSize(4).isEqualTo(versions(from, bucket));
    Map.of("small", SMALL, "large", LARGE)
        .forEach(
            (key, content) ->
                content.mustBe(
                    key,
                    to.s3().getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArray()));
  }

  private static List<String> versions(Site site, String bucket) {
    ListObjectVersionsResponse all = site.s3().listObjectVersions(list -> list.bucket(bucket));
    return Stream.concat(
            all.versions().stream().map(one -> one.key() + " " + one.versionId()),
            all.deleteMarkers().stream().map(one -> one.key() + " " + one.versionId()))
        .toList();
  }
}
