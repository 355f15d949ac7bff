package org.martlet.launcher.store.world;

import com.google.common.base.Preconditions;
import com.google.common.collect.ObjectArrays;
import com.google.common.util.concurrent.RateLimiter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.martlet.cli.status.FsckCommand;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What one run of `martlet fsck` has said.
public record Checked(int code, String output, String errors) {
  public static Checked by(World world, Site site, String... options) {
    CompletableFuture<Checked> command =
        World.begin(
            () -> {
              StringWriter out = new StringWriter();
              StringWriter err = new StringWriter();
              int code =
                  new CommandLine(new FsckCommand(world.ofOperator()))
                      .setOut(new PrintWriter(out))
                      .setErr(new PrintWriter(err))
                      .execute(
                          ObjectArrays.concat(
                              options, "--cluster=" + site.first().home.clusterFile()));
              return new Checked(code, out.toString(), err.toString());
            });
    // A check that has met an obstacle, or a dead worker, goes on in a later round.
    RateLimiter rounds = RateLimiter.create(1);
    rounds.acquire();
    world.await(
        "fsck",
        () -> {
          if (rounds.tryAcquire()
              && site.machines.stream().flatMap(Checked::loops).noneMatch(Loop::isBusy)) {
            world.leap(Duration.ofSeconds(10));
            loops(site.first()).forEach(Loop::wake);
          }
          return command.isDone();
        });
    world.log.listen();
    return command.join();
  }

  private static Stream<Loop> loops(Machine machine) {
    return machine.loops().stream().filter(loop -> loop.name().equals("fsck"));
  }

  /// Of a run with `--json`.
  public JsonNode results() {
    Preconditions.checkState(output.startsWith("{"), this);
    return JsonMapper.shared().readTree(output).path("results");
  }

  /// Each as `KIND BUCKET/NAME`.
  public List<String> findings() {
    return results()
        .path("findings")
        .valueStream()
        .map(
            one ->
                one.path("kind").asString()
                    + " "
                    + one.path("bucket").asString()
                    + "/"
                    + one.path("name").asString())
        .toList();
  }
}
