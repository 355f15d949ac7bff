package org.martlet.launcher.store.remedies;

import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.json.Json;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.status.ClusterStatus;
import org.martlet.launcher.role.ObjectServerCommand;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Checked;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Site;
import org.martlet.launcher.store.world.World;
import picocli.CommandLine;

/// Does at one site what `docs/run/recover.md` tells an operator to do.
///
/// @param story gets a line for each thing that the operator does or sees
record Operator(World world, Site site, Consumer<String> story) {
  Machine machine() {
    return site.first();
  }

  /// Starts the server unless it refuses, and waits until it has opened or refused each disk.
  void start() throws IOException {
    try {
      machine().launch();
    } catch (UserMistake refusal) {
      story.accept("the server does not start: " + refusal.getMessage());
      return;
    }
    world.await("the opening of the disks", () -> machine().isReady() || !isOpening());
    world.await("the opening of the last disk", () -> !isOpening());
    story.accept("the server has started");
  }

  private boolean isOpening() {
    ClusterStatus status = machine().status();
    return Stream.concat(
            status.devices().stream().map(ClusterStatus.Device::state),
            status.listingDevices().stream().map(ClusterStatus.ListingDevice::state))
        .anyMatch("opening"::equals);
  }

  /// The warnings of `martlet status` that make it unhealthy.
  List<String> complaints() {
    if (!machine().runs()) {
      return List.of("the server does not run");
    }
    return machine().status().warnings().stream()
        .filter(one -> one.level() != ClusterStatus.Level.NOTE)
        .map(one -> one.kind() + " " + one.about() + ": " + one.problem())
        .toList();
  }

  Answer send(Call call) {
    return site.client().send(machine(), call);
  }

  /// Puts files back while the server is stopped.
  void putBack(List<DiskImage> images, Iterable<Path> files) throws IOException {
    machine().stop();
    for (Path file : files) {
      for (DiskImage image : images) {
        if (file.startsWith(image.disk())) {
          image.putBack(file);
        }
      }
    }
    story.accept("the files are put back");
  }

  void rebuildIndexes(List<Path> disks) {
    run(new ObjectServerCommand(), disks, "rebuild-index");
  }

  void replace(Path disk) throws IOException {
    machine().stop();
    machine().replace(disk);
    story.accept("the disk is replaced");
  }

  private void run(Object command, List<Path> disks, String... words) {
    machine().stop();
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.add("--cluster=" + machine().home.clusterFile());
    disks.forEach(disk -> arguments.add(disk.toString()));
    StringWriter text = new StringWriter();
    int code =
        new CommandLine(command)
            .setOut(new PrintWriter(text))
            .setErr(new PrintWriter(text))
            .execute(arguments.toArray(String[]::new));
    world.log.listen();
    story.accept(List.of(words) + " exits with " + code + ": " + text.toString().strip());
  }

  Checked fsck(String... options) {
    Checked checked = Checked.by(world, site, options);
    story.accept(
        "fsck %s exits with %d: %s"
            .formatted(
                List.of(options),
                checked.code(),
                checked.output().startsWith("{") ? checked.findings() : checked));
    return checked;
  }

  /// Deletes what the bucket lists of a form, with its segments. Its lock is lifted first.
  void delete(Form form) {
    String listing = send(Call.s3("GET", form.bucket() + "?versions&prefix=" + form.key())).text();
    List<String> targets = new ArrayList<>();
    for (String row : Answer.elements(listing, "Version|DeleteMarker")) {
      targets.add(
          "%s/%s?versionId=%s"
              .formatted(
                  form.bucket(), Answer.element(row, "Key"), Answer.element(row, "VersionId")));
    }
    if (targets.isEmpty()) {
      targets.add(form.path());
    }
    for (String target : targets) {
      if (form == Form.LOCKED) {
        send(
            Call.s3("PUT", target + "&legal-hold")
                .document("<LegalHold><Status>OFF</Status></LegalHold>"));
      }
      Answer answer = send(Call.s3("DELETE", target));
      if (!answer.isSuccess()) {
        story.accept("DELETE " + target + ": " + answer);
      }
    }
  }

  /// Checks the store, and gives up the lost objects that no client can delete.
  void giveUpInternalObjects() {
    String[] options =
        fsck("--json", "--repair")
            .results()
            .path("findings")
            .valueStream()
            .map(one -> Json.MAPPER.treeToValue(one, FsckFinding.class))
            .filter(one -> one.kind().isDamage() && !one.account().equals("main"))
            .map(one -> "--give-up=" + one.path())
            .distinct()
            .toArray(String[]::new);
    if (options.length > 0) {
      fsck(ObjectArrays.concat("--json", options));
    }
  }
}
