package org.martlet.launcher.role;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.LoadedConfig;
import org.martlet.common.config.SharedKeys;
import org.martlet.common.config.Trial;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.ring.RingFileException;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.common.tls.TlsProblem;
import org.martlet.containerserver.server.ContainerServerConfig;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ClusterConfig;
import org.martlet.control.cluster.Platform;
import org.martlet.control.operator.UserMistake;
import org.martlet.objectserver.server.ObjectServerConfig;
import org.martlet.proxyserver.ProxyServerConfig;

/// Checks all files from which a process would start, and reports all problems together.
public final class FileCheck {
  /// One of them refuses devices, the other forgets deletions, so they must agree.
  private static final Set<String> AGREEING =
      Set.of("devices.reclaim_age", "replication.reclaim_age");

  private final List<String> problems = new ArrayList<>();
  private final List<String> ofFiles = new ArrayList<>();
  private final Map<String, String> ages = new TreeMap<>();
  private final SampleSecrets samples = new SampleSecrets();
  private final PortUses ports = new PortUses();
  private final List<String> others = new ArrayList<>();
  private final List<ServedDevices> devices = new ArrayList<>();
  private Optional<String> strayVariables = Optional.empty();
  private boolean neverSamples;
  private boolean acceptsSamples;
  private SharedKeys shared = SharedKeys.NONE;

  /// Empty for the settings of the cluster that this machine has.
  private final Optional<Trial> trial;

  public FileCheck() {
    this.trial = Optional.empty();
  }

  FileCheck(Trial trial) {
    this.trial = Optional.of(trial);
  }

  private Trial settings(Path file) throws ConfigException {
    return trial.isPresent() ? trial.get() : ConfigFiles.inForce(file);
  }

  /// Checks for variables that fit no file.
  void environment(Map<String, String> environment) {
    strayVariables = ConfigFiles.strayVariables(environment);
    acceptsSamples = "true".equals(environment.get("MARTLET_ACCEPT_SAMPLE_SECRETS"));
  }

  /// Only warns of such variables: for a command that has always started with them.
  public void acceptStrayVariables() {
    strayVariables.ifPresent(others::add);
    strayVariables = Optional.empty();
  }

  /// The files of a storage node.
  public void node(Path directory) {
    file(
        ConfigRole.OBJECT_SERVER,
        directory.resolve("object-server.toml"),
        ObjectServerConfig::read,
        ObjectServerConfig::tls);
    file(
        ConfigRole.CONTAINER_SERVER,
        directory.resolve("container-server.toml"),
        ContainerServerConfig::read,
        ContainerServerConfig::tls);
    optional(ConfigRole.REPLICATOR, directory.resolve("replicator.toml"), BackgroundConfig::read);
  }

  /// The file of a proxy.
  ///
  /// @return empty if there is a problem with it
  public Optional<ProxyServerConfig> proxy(Path file) {
    return file(
        ConfigRole.PROXY_SERVER, file, ProxyServerConfig::read, read -> read.tls().server());
  }

  /// The file of a proxy for which no command has made a first user.
  void proxyByHand(Path file) {
    if (proxy(file).filter(read -> read.tempAuth().users().isEmpty()).isPresent()) {
      others.add(
          file
              + " has no [[tempauth.user]], so only users that the cluster stores can log in. If"
              + " there are none yet: martlet users create ACCOUNT:USER --owner");
    }
  }

  /// Refuses sample secrets at public addresses also after the first start: for servers that never
  /// accepted them.
  public void refuseSamples() {
    neverSamples = true;
  }

  /// A required file.
  ///
  /// @param tls its settings for certificates, which are checked, too
  /// @return empty if there is a problem with it
  <T> Optional<T> file(
      ConfigRole role,
      Path file,
      Function<ConfigTable, T> reader,
      Function<T, ServerTlsConfig> tls) {
    Optional<T> read =
        look(file, () -> ConfigFiles.read(role, file, shared, settings(file), reader));
    read.ifPresent(
        config -> {
          samples.add(config);
          ports.add(file, config);
          if (config instanceof ObjectServerConfig objects) {
            devices.add(objects.devices());
          } else if (config instanceof ContainerServerConfig listings) {
            devices.add(listings.devices());
          }
          certificate(tls.apply(config));
        });
    return read;
  }

  private void certificate(ServerTlsConfig config) {
    try {
      if (config.files().isPresent()) {
        ServerTls.tryOut(config, Instant.now()).ifPresent(ofFiles::add);
      }
    } catch (TlsProblem e) {
      problems.add(String.valueOf(e.getMessage()));
    }
  }

  /// A file that may be missing.
  void optional(ConfigRole role, Path file, Function<ConfigTable, ?> reader) {
    look(file, () -> ConfigFiles.readOptional(role, file, shared, settings(file), reader));
  }

  private interface Reading<T> {
    LoadedConfig<T> read() throws ConfigException;
  }

  private <T> Optional<T> look(Path file, Reading<T> reading) {
    try {
      LoadedConfig<T> read = reading.read();
      ofFiles.addAll(read.warnings());
      read.entries().stream()
          .filter(entry -> AGREEING.contains(entry.path()))
          .forEach(entry -> ages.put(file + " (" + entry.path() + ")", entry.value()));
      return Optional.of(read.config());
    } catch (ConfigException e) {
      problems.add(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /// Problems of single files that do not prevent servers from starting. Servers log them by
  /// themselves, whenever they read a file.
  List<String> warningsOfFiles() {
    return ofFiles.stream().distinct().toList();
  }

  /// The devices of each storage server among the files.
  List<ServedDevices> devices() {
    return List.copyOf(devices);
  }

  /// Other problems that do not prevent servers from starting.
  List<String> warnings() {
    return Stream.of(exposure().stream().toList(), differentAges(), ports.clashes(true), others)
        .flatMap(List::stream)
        .toList();
  }

  private Optional<String> exposure() {
    return samples
        .exposure()
        .map(
            text ->
                text
                    + ": replace each with the output of \"head -c 32 /dev/urandom | base64\". For a"
                    + " cluster with data, see \"Sample secrets\" in docs/run/security.md");
  }

  private List<String> differentAges() {
    return Set.copyOf(ages.values()).size() <= 1
        ? List.of()
        : List.of(
            "reclaim_age must be the same everywhere, but it is %s: set it once, in [deletions] of cluster.toml, and delete the others"
                .formatted(
                    ages.entrySet().stream()
                        .map(age -> age.getValue() + " in " + age.getKey())
                        .collect(Collectors.joining(", "))));
  }

  /// The cluster's file and its rings. Check it first, because it has values for the other files.
  ///
  /// @return empty if there is a problem with them
  Optional<Cluster> cluster(Path file, Platform platform) {
    try {
      Cluster cluster = Cluster.load(file, platform);
      clusterFile(file);
      return Optional.of(cluster);
    } catch (ConfigException | RingFileException | TlsProblem e) {
      problems.add(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /// The same without the rings.
  void clusterFile(Path file) {
    look(
            file,
            () ->
                ConfigFiles.read(
                    ConfigRole.CLUSTER, file, shared, settings(file), ClusterConfig::read))
        .ifPresent(
            config -> {
              shared = config.sharedKeys();
              samples.add(config);
              config.audit().problem().ifPresent(problems::add);
            });
  }

  /// A cluster that runs with sample secrets goes on running. The variable is for its new disks.
  private boolean isRefusedAsNew() {
    return !acceptsSamples && samples.isFirstStart();
  }

  /// @throws UserMistake with every problem, if there are any
  void finish() {
    strayVariables.ifPresent(problems::addFirst);
    exposure().filter(text -> neverSamples || isRefusedAsNew()).ifPresent(problems::add);
    problems.addAll(ports.clashes(false));
    if (!problems.isEmpty()) {
      throw new UserMistake(String.join("\n", problems));
    }
  }
}
