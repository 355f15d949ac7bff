package org.martlet.launcher.store.world;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.user.UserApi;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.layout.ErasureWish;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.Layouts;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Steps;
import org.martlet.control.machine.HomeEncryption;
import org.martlet.launcher.serve.Setup;

/// One cluster, with the key of its operator.
public final class Site {
  /// @param placement decides which disks get which names
  /// @param erasure the scheme of the storage class `STANDARD_IA`
  public record Shape(int machines, int disks, Optional<Scheme> erasure, int placement) {}

  private static final String OPERATOR = "main:admin";
  static final String PASSWORD = "the-operator-logs-in-with-this";

  public final Shape shape;
  public final List<Machine> machines = new ArrayList<>();

  private final World world;
  private final String subnet;
  private final String clusterFile;
  private Client client;

  /// Starts the machines. Their disks get their votes from the first passes of replication.
  public Site(World world, int number, Shape shape) throws IOException {
    this.world = world;
    this.shape = shape;
    this.subnet = "127.%d.%d.".formatted(100 + ProcessHandle.current().pid() % 100, number);
    this.clusterFile = newClusterFile();
    Machine first = prepare();
    Setup.found(first.home, first.addresses(), Optional.empty(), first.disks);
    Layout layout = Layouts.coarse(first.member());
    while (machines.size() < shape.machines) {
      layout = layout.with(admit().member());
    }
    if (shape.erasure.isPresent()) {
      layout =
          new ErasureWish(
                  shape.erasure.get(),
                  Optional.of("coded"),
                  Optional.empty(),
                  Optional.of(false),
                  Optional.empty(),
                  false)
              .in(layout, StoragePolicies.single(Consistency.STRONG));
    }
    for (Layout next : Steps.all(layout, world.time.instant())) {
      layout = next;
    }
    for (Machine machine : machines) {
      MoreFiles.deleteDirectoryContents(machine.home.rings());
      new LayoutFile(machine.home.rings()).install(layout.withRevision(2));
      machine.configure();
      machine.launch();
    }
    machines.forEach(Machine::awaitReady);
  }

  /// The file of a new cluster, but with a placement that a replay gets, too.
  private String newClusterFile() throws IOException {
    Machine sample = new Machine(world, subnet + 99, 1);
    Setup.found(sample.home, sample.addresses(), Optional.empty(), sample.disks);
    return Files.readString(sample.home.clusterFile())
        .replaceFirst(
            "hash_suffix = .*",
            "hash_suffix = \"the-placement-number-%d\"".formatted(shape.placement));
  }

  private Machine prepare() throws IOException {
    Machine machine = new Machine(world, subnet + (machines.size() + 1), shape.disks);
    machine.home.makeDirectories();
    machine.home.write(machine.home.clusterFile(), clusterFile);
    machines.add(machine);
    return machine;
  }

  private Machine admit() throws IOException {
    Machine machine = prepare();
    HomeEncryption.of(first().home).storeIn(machine.home);
    Setup.join(machine.home, machine.addresses(), Optional.empty(), machine.disks);
    return machine;
  }

  /// A further machine joins. Its disks wait for `apply`.
  public void join() throws IOException {
    Machine machine = admit();
    Member member = machine.member();
    new LayoutFile(machine.home.rings())
        .install(world.call("a join", () -> layouts().change(layout -> layout.with(member))));
    machine.configure();
    machine.start();
  }

  public LayoutStore layouts() {
    return new LayoutStore(first().cluster(), first().nodes());
  }

  public Machine first() {
    return machines.getFirst();
  }

  public boolean isConnected() {
    return machines.stream().noneMatch(Machine::isAway);
  }

  /// The command signs by the real clock, so this comes before any long leap.
  public void createOperator() {
    client =
        world.call(
            "the operator",
            () -> {
              try (UserApi api = UserApi.asCluster(first().home.clusterFile())) {

                return new Client(world, first(), OPERATOR, PASSWORD, api.createKey(OPERATOR, ""));
              } catch (UserApi.Refused e) {
                throw new World.TimedOut("no operator: " + e.getMessage());
              }
            });
  }

  public Client client() {
    return client;
  }
}
