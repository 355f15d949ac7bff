package org.martlet.cli.disk;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.martlet.cli.status.ApiSource;
import org.martlet.cli.user.NamedLogin;
import org.martlet.common.json.Json;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.LayoutReport;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.cluster.MachineRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet disk list`.
@Command(
    name = "list",
    mixinStandardHelpOptions = true,
    description = "Show the disks that machines have now, in the rings or not.",
    footer = {"", "Exit code: 0 all machines answer; 1 one does not."})
final class ListDisksCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private NamedLogin login = new NamedLogin();

  @Parameters(
      paramLabel = "MACHINE",
      description = "Its address, as martlet cluster show prints it; default: all.")
  private List<String> names = List.of();

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Override
  public Integer call() {
    Logging.quiet();
    Map<String, MachineRequests.DiskPage> found = new LinkedHashMap<>();
    try (ApiSource api = new ApiSource(login)) {
      for (String address :
          addresses(api.get(MachineRequests.MACHINES, Paging.FIRST).machines().members())) {
        found.put(
            address,
            api.get(
                MachineRequests.DISKS,
                new MachineRequests.OfMachine(address, "", Optional.empty())));
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print(json ? Json.indented(found) + "\n" : table(found));
    out.flush();
    return found.values().stream().allMatch(MachineRequests.DiskPage::answers) ? 0 : 1;
  }

  private List<String> addresses(List<LayoutReport.Machine> known) {
    if (names.isEmpty() && known.isEmpty()) {
      throw new UserMistake("the rings are made by hand: name a storage server, as HOST:PORT");
    }
    Map<String, String> byName = new LinkedHashMap<>();
    known.forEach(machine -> byName.put(machine.name(), machine.address()));
    return names.isEmpty()
        ? List.copyOf(byName.values())
        : names.stream().map(name -> byName.getOrDefault(name, name)).toList();
  }

  private static String table(Map<String, MachineRequests.DiskPage> found) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("machine", "disk", "state", "directory"));
    found.forEach(
        (machine, page) -> {
          if (!page.answers()) {
            rows.add(List.of(machine, "-", "no answer"));
          }
          for (ClusterChanges.Disk disk : page.disks()) {
            String state = !disk.serves() ? "offline" : disk.filled() ? "online" : "being filled";
            rows.add(List.of(machine, disk.name(), state, disk.directory()));
          }
        });
    return new Sheet().table(rows).toString();
  }
}
