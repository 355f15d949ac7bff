package org.martlet.launcher.store.steps;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.martlet.control.status.ClusterStatus;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Checked;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Site;
import org.martlet.launcher.store.world.World;

/// A site for a test that sends its own requests, and has no model.
public final class OpenSite {
  public final Site site;

  private final Stage stage;

  /// @param shape the choices of a script's first line, such as `disks=3x2`
  public OpenSite(World world, String shape) throws IOException {
    this.stage = new Stage(world, Step.parse("site " + shape));
    this.site = stage.site;
    stage.open();
  }

  public Answer send(Call call) {
    return site.client().send(site.first(), call);
  }

  /// The same for a request that must succeed.
  public Answer must(Call call) {
    try {
      Answer answer = stage.requests.insist(site, call);
      Violation.unless(answer.isSuccess(), "the request succeeds", call, answer);
      return answer;
    } catch (Violation e) {
      e.addSuppressed(new AssertionError("the servers have logged:\n" + stage.world.log.last()));
      throw e;
    }
  }

  /// @param headers go with every request
  public void upload(
      String path, Map<String, String> first, Map<String, String> headers, byte[]... parts) {
    String id =
        Answer.element(
            must(Call.s3("POST", path + "?uploads").with(first).with(headers)).text(), "UploadId");
    StringBuilder list = new StringBuilder();
    for (int number = 1; number <= parts.length; number++) {
      Answer part =
          must(
              Call.s3("PUT", path + "?partNumber=" + number + "&uploadId=" + id)
                  .with(headers)
                  .body(parts[number - 1]));
      list.append(
          "<Part><PartNumber>%s</PartNumber><ETag>%s</ETag></Part>"
              .formatted(number, part.header("etag").orElseThrow()));
    }
    must(
        Call.s3("POST", path + "?uploadId=" + id)
            .with(headers)
            .document("<CompleteMultipartUpload>%s</CompleteMultipartUpload>", list));
  }

  public void createVersioned(String bucket) {
    must(Call.s3("PUT", bucket));
    must(
        Call.s3("PUT", bucket + "?versioning")
            .document(
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"));
  }

  /// Plays a line of a script, but compares nothing afterwards.
  public void play(String line) throws IOException {
    Step step = Step.parse(line);
    Step.constant(Action.class, step.verb()).on.apply(stage).play(step);
  }

  /// The second site.
  public Site other() {
    return stage.other.orElseThrow();
  }

  /// Every service has a turn.
  public void runServices() {
    stage.services.round();
  }

  public void live(Duration time) {
    stage.services.live(time, () -> false);
  }

  public void stop() {
    stage.world.awaitQuiet();
    site.machines.forEach(Machine::stop);
  }

  public void start() throws IOException {
    stage.faults.startAll();
  }

  public void startTogether() throws IOException {
    stage.faults.startTogether();
  }

  public void awaitListings() {
    stage.health.awaitListings();
  }

  public Checked fsck(String... options) {
    return Checked.by(stage.world, site, options);
  }

  /// The warnings of `martlet status` but for notes, each as `KIND problem`.
  public List<String> complaints() {
    return site.first().status().warnings().stream()
        .filter(one -> one.level() != ClusterStatus.Level.NOTE)
        .map(one -> one.kind() + " " + one.problem())
        .toList();
  }

  public List<Path> disks() {
    return site.machines.stream().flatMap(machine -> machine.disks.stream()).toList();
  }

  /// Takes these files of the only disk back to their state before some requests.
  public void forget(String files, Runnable requests) throws IOException {
    Path disk = disks().getFirst();
    Map<Path, byte[]> before = new HashMap<>();
    stop();
    for (Path file : filesOf(disk, files)) {
      before.put(file, Files.readAllBytes(file));
    }
    start();
    requests.run();
    // A row stays due until its listing is synced, and the status counts it only after a pass.
    must(Call.swift("POST", "").with("X-Account-Meta-Sync", "now"));
    stage.world.await("the delivery of rows", () -> site.first().status().outbox().due() == 0);
    stop();
    for (Path file : filesOf(disk, files)) {
      Files.delete(file);
    }
    for (var file : before.entrySet()) {
      Files.write(file.getKey(), file.getValue());
    }
    start();
  }

  private static List<Path> filesOf(Path disk, String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(disk)) {
      return all.filter(
              file ->
                  Files.isRegularFile(file) && disk.relativize(file).toString().matches(pattern))
          .toList();
    }
  }

  /// Flips a bit wherever the log of a disk has this text.
  ///
  /// @return how often that was
  public static int damage(Path disk, String text) throws IOException {
    int count = 0;
    for (Path file :
        MoreFiles.fileTraverser()
            .breadthFirst(List.of(disk.resolve("volumes"), disk.resolve("blobs")))) {
      String content =
          Files.isRegularFile(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
      for (int at = content.indexOf(text); at >= 0; at = content.indexOf(text, at + 1)) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
          count += channel.write(ByteBuffer.wrap(new byte[] {(byte) (text.charAt(0) ^ 1)}), at);
        }
      }
    }
    return count;
  }
}
