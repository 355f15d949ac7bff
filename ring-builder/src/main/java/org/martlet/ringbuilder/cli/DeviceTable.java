package org.martlet.ringbuilder.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;
import org.martlet.ringbuilder.builder.RingBuilder;

/// Tables of devices, with the columns of the two tables in Swift's tool.
final class DeviceTable {
  /// From this percentage on, an operator should look at a device.
  private static final double NOTABLE_BALANCE = 5;

  private static final String FOUND_TITLES =
      "Devices:    id  region  zone      ip address  port  replication ip  replication port"
          + "      name weight partitions balance meta";

  private DeviceTable() {}

  /// The table under a builder's summary; devices by region, zone, ip and name.
  static void all(RingBuilder builder, Report report) {
    List<RingDevice> devices =
        builder.devices().stream()
            .sorted(
                Comparator.comparingInt(RingDevice::region)
                    .thenComparingInt(RingDevice::zone)
                    .thenComparing(RingDevice::ip)
                    .thenComparing(RingDevice::device))
            .toList();
    Columns columns = Columns.of(devices);
    Map<DeviceId, Double> balances = builder.balances();
    Map<DeviceId, Integer> partitions = builder.partitionsByDevice();
    report.text(report.paint().bold(columns.titles()));
    for (RingDevice device : devices) {
      double balance = balances.getOrDefault(device.id(), 0.0);
      boolean removed = builder.removed().contains(device.id());
      String line =
          columns.line(
              device, partitions.getOrDefault(device.id(), 0), balance, removed ? "DEL" : "");
      report.text(painted(report.paint(), line, removed, builder.everRebalanced() ? balance : 0));
    }
  }

  private static String painted(Paint paint, String line, boolean removed, double balance) {
    if (removed) {
      return paint.red(line);
    }
    return Math.abs(balance) > NOTABLE_BALANCE ? paint.yellow(line) : line;
  }

  /// The table of devices for a search.
  static void found(RingBuilder builder, List<RingDevice> devices, Report report) {
    Map<DeviceId, Double> balances = builder.balances();
    Map<DeviceId, Integer> partitions = builder.partitionsByDevice();
    report.text(report.paint().bold(FOUND_TITLES));
    for (RingDevice device : devices) {
      String line =
          String.format(
              Locale.ROOT,
              "         %5d %7d %5d %15s %5d %15s %17d %9s %6.2f %10d %7.2f %s",
              device.id().value(),
              device.region(),
              device.zone(),
              device.ip(),
              device.port(),
              device.replicationIp(),
              device.replicationPort(),
              device.device(),
              device.weight(),
              partitions.getOrDefault(device.id(), 0),
              balances.getOrDefault(device.id(), 0.0),
              device.meta());
      report.text(line.stripTrailing());
    }
  }

  /// A device for programs.
  record Row(
      int id,
      int region,
      int zone,
      String ip,
      int port,
      String replicationIp,
      int replicationPort,
      String device,
      double weight,
      int partitions,
      double balance,
      boolean removed,
      String meta) {}

  static List<Row> rows(RingBuilder builder, Collection<RingDevice> devices) {
    Map<DeviceId, Double> balances = builder.balances();
    Map<DeviceId, Integer> partitions = builder.partitionsByDevice();
    return devices.stream()
        .map(
            one ->
                new Row(
                    one.id().value(),
                    one.region(),
                    one.zone(),
                    one.ip(),
                    one.port(),
                    one.replicationIp(),
                    one.replicationPort(),
                    one.device(),
                    one.weight(),
                    partitions.getOrDefault(one.id(), 0),
                    balances.getOrDefault(one.id(), 0.0),
                    builder.removed().contains(one.id()),
                    one.meta()))
        .toList();
  }

  /// The widths of the columns that depend on their content.
  private record Columns(
      int ip, int port, int replicationIp, int replicationPort, int name, int weight) {
    static Columns of(List<RingDevice> devices) {
      return new Columns(
          hostWidth(devices, RingDevice::ip, 10),
          width(devices, device -> Integer.toString(device.port()), 4),
          hostWidth(devices, RingDevice::replicationIp, 14),
          width(devices, device -> Integer.toString(device.replicationPort()), 4),
          width(devices, RingDevice::device, 5),
          width(devices, device -> twoPlaces(device.weight()), 6));
    }

    private static int width(
        List<RingDevice> devices, Function<RingDevice, String> cell, int least) {
      return Math.max(
          least, devices.stream().mapToInt(device -> cell.apply(device).length()).max().orElse(0));
    }

    private static int hostWidth(
        List<RingDevice> devices, Function<RingDevice, String> host, int least) {
      boolean brackets = devices.stream().map(host).anyMatch(text -> text.indexOf(':') >= 0);
      return width(devices, host, least) + (brackets ? 2 : 0);
    }

    String titles() {
      return line(
          "Devices:   id region zone",
          address("ip address", ip, "port", port),
          address("replication ip", replicationIp, "port", replicationPort),
          "name",
          "weight",
          "partitions balance flags meta");
    }

    String line(RingDevice device, int partitions, double balance, String flags) {
      return line(
          String.format(
              Locale.ROOT, "%13d %6d %4d", device.id().value(), device.region(), device.zone()),
          address(inUrl(device.ip()), ip, Integer.toString(device.port()), port),
          address(
              inUrl(device.replicationIp()),
              replicationIp,
              Integer.toString(device.replicationPort()),
              replicationPort),
          device.device(),
          twoPlaces(device.weight()),
          String.format(
              Locale.ROOT, "%10d %7.2f %5s %s", partitions, balance, flags, device.meta()));
    }

    private String line(
        String place, String address, String replication, String name, String share, String rest) {
      String line =
          String.join(" ", place, address, replication, left(name, this.name), left(share, weight));
      return (line + " " + rest).stripTrailing();
    }

    private static String address(String host, int hostWidth, String port, int portWidth) {
      return left(host, hostWidth) + ":" + port + " ".repeat(portWidth - port.length());
    }

    private static String inUrl(String host) {
      return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }

    private static String left(String cell, int width) {
      return " ".repeat(Math.max(0, width - cell.length())) + cell;
    }

    private static String twoPlaces(double number) {
      return String.format(Locale.ROOT, "%.2f", number);
    }
  }
}
