package org.martlet.control.machine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.TextFile;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingFileException;
import org.martlet.common.runtime.Failures;
import org.martlet.common.tls.TlsFiles;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory with everything that Martlet manages on a machine.
///
/// - Shape: `docs/internals/disk-format.md`, "A machine's home". It exists when `machine.json`
///   does, which is written last: an interrupted set-up can be repeated.
/// - Ownership: one server at a time; commands change it beside the server. What they write gets
///   the owner of the directory, so root can run them.
/// - Threads: any, with one instance in a process.
public final class Home {
  /// The master keys, relative to a home or to the directory of `martlet up`.
  public static final String KEY_FILE = "keys/master-keys";

  /// The directory for damaged files, and for those with a secret that their successor lacks.
  static final String REPLACED = "replaced";

  /// The directory for the checksums of changes by Martlet that would look like damage.
  static final String WRITTEN = "written";

  private static final Logger LOG = LoggerFactory.getLogger(Home.class);
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final String HEAD =
      """
      # Martlet writes the lines that end in "# managed". Add your own settings to the tables below or
      # in new ones; to change a managed line, remove its mark. See docs/reference/configuration.md.
      """;

  private volatile Path root;
  private @Nullable FileChannel serving;

  public Home(Path root) {
    this.root = root.toAbsolutePath().normalize();
  }

  public Path root() {
    return root;
  }

  /// The directory of the audit log, which copies of the home leave out.
  public Path audit() {
    return root.resolve("audit");
  }

  /// A second copy of each file, so that a home without other copies can be mended, too.
  Home spare() {
    return new Home(root.resolve("spare"));
  }

  public boolean exists() {
    return Files.exists(machineFile());
  }

  /// Whether it takes writes. An ext4 that has turned read-only after an error tells so only when a
  /// file is opened for writing.
  public boolean isWritable() {
    try {
      if (Files.isRegularFile(machineFile()) && Files.isWritable(machineFile())) {
        FileChannel.open(machineFile(), StandardOpenOption.WRITE).close();
      }
      return Files.isWritable(root);
    } catch (IOException e) {
      return false;
    }
  }

  /// Whether it has every file without which no server starts.
  boolean isWhole() {
    try {
      machine();
      for (RingKind kind : RingKind.values()) {
        RingFile.read(ring(kind));
      }
    } catch (UserMistake | RingFileException e) {
      return false;
    }
    return Files.exists(clusterFile());
  }

  public Path machineFile() {
    return root.resolve("machine.json");
  }

  public Path etc() {
    return root.resolve("etc");
  }

  public Path file(ConfigRole role) {
    return etc().resolve(role.fileName());
  }

  public Path clusterFile() {
    return file(ConfigRole.CLUSTER);
  }

  public Path rings() {
    return root.resolve("rings");
  }

  public Path ring(RingKind kind) {
    return rings().resolve(kind.ringName() + ".ring.gz");
  }

  /// A link to each disk, with the name of its device.
  public Path devices() {
    return root.resolve("devices");
  }

  public Path keyFile() {
    return root.resolve(KEY_FILE);
  }

  public Path keys() {
    return keyFile().resolveSibling("");
  }

  public Path tls() {
    return root.resolve("tls");
  }

  /// The certificate of the cluster's authority.
  public Path authority() {
    return tls().resolve("ca.pem");
  }

  /// Whether the machine belongs to a cluster whose servers use TLS. A file that cannot be read
  /// counts, so that nothing falls back to plain HTTP or makes a new authority.
  public boolean hasAuthority() {
    return !Files.notExists(authority());
  }

  /// The machine's certificate from the cluster's authority, with its key.
  public TlsFiles certificate() {
    Path signed = tls().resolve("server.pem");
    return new TlsFiles(signed, signed);
  }

  /// That certificate, or one that signs itself if there is no authority.
  public TlsFiles certificateForBrowsers(InstantSource clock) throws IOException {
    return hasAuthority()
        ? certificate()
        : OwnCertificate.in(tls().resolve("self-signed"), machine().network().address(), clock);
  }

  /// Exists from the set-up by `serve` until the first key has been shown. Its lines are further
  /// buckets to create.
  public Path firstKeyDue() {
    return root.resolve("first-key-due");
  }

  /// Has the operator's first password if there was no terminal to show it. No copy gets it.
  public Path firstPassword() {
    return root.resolve("first-password");
  }

  /// @throws UserMistake if there is none, or the file cannot be used
  public Machine machine() {
    try {
      return MachineFile.parse(TextFile.read(machineFile(), MAX_FILE_BYTES));
    } catch (NoSuchFileException e) {
      throw new UserMistake(
          root + " is not the home of a machine: make one with martlet serve DIR", e);
    } catch (IOException e) {
      throw new UserMistake("cannot read " + machineFile() + ": " + Failures.reason(e), e);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(machineFile() + " " + e.getMessage(), e);
    }
  }

  /// Whether the rings have no other machine; false if one cannot be read.
  public boolean isAlone() {
    return isAlone(machine().network());
  }

  boolean isAlone(Network network) {
    try {
      return !hasCompany(network);
    } catch (RingFileException e) {
      return false;
    }
  }

  /// Whether the rings have another machine.
  public boolean hasCompany(Network network) throws RingFileException {
    for (RingKind kind : RingKind.values()) {
      String own = network.storage(kind).toString();
      if (!RingFile.read(ring(kind)).devices().stream().allMatch(d -> d.address().equals(own))) {
        return true;
      }
    }
    return false;
  }

  /// Makes the directories. Only the owner can enter a new home, because it holds the secrets.
  public void makeDirectories() throws IOException {
    if (!Files.isDirectory(root)) {
      Files.createDirectories(root);
      Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
    }
    for (Path part : directories()) {
      own(Files.createDirectories(part));
    }
  }

  private List<Path> directories() {
    return List.of(etc(), rings(), tls(), keys(), devices());
  }

  /// The files, directories and links of the home, with `machine.json` last, and without unfinished
  /// files and the mark of a copy. Its directory may hold more: `lost+found`, snapshots and quota
  /// files of a volume, or a disk.
  public List<Path> contents() throws IOException {
    List<Path> contents = new ArrayList<>();
    List<Path> files = List.of(firstKeyDue(), machineFile());
    for (Path part : Stream.concat(directories().stream(), files.stream()).toList()) {
      if (!Files.notExists(part)) {
        collect(part, contents);
      }
    }
    return contents;
  }

  /// Unfinished files are told by their names alone, because they may vanish at any moment.
  private static void collect(Path path, List<Path> contents) throws IOException {
    contents.add(path);
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      try (Stream<Path> entries = Files.list(path)) {
        for (Path entry : entries.toList()) {
          String name = entry.getFileName().toString();
          if (!name.endsWith(".tmp") && !name.endsWith(".arriving")) {
            collect(entry, contents);
          }
        }
      }
    }
  }

  /// Stores the machine, with the links and settings that follow from it. The home then exists.
  /// `cluster.toml` must be there. A running server applies settings when it starts again.
  public synchronized void save(Machine machine) throws IOException {
    if (Files.notExists(clusterFile())) {
      throw new UserMistake(
          "%s is missing: restore it with martlet cluster restore, from another machine, or from %s/etc on a disk"
              .formatted(clusterFile(), DeviceIdentity.HOME));
    }
    makeDirectories();
    link(machine.disks());
    new HomeSettings(this, machine).write();
    write(machineFile(), MachineFile.text(machine));
  }

  /// Reads, changes and saves the machine, while no other process does.
  public synchronized Machine change(UnaryOperator<Machine> change) throws IOException {
    try (FileChannel lock = lockFile("machine.lock")) {
      lock.lock();
      Machine before = machine();
      Machine changed = change.apply(before);
      try {
        save(changed);
      } catch (IOException e) {
        if (!changed.equals(before)) {
          throw e;
        }
        // A server must start on a full disk, so that clients can delete.
        LOG.warn("the settings in {} are not up to date: {}", etc(), Failures.inWords(e));
      }
      return changed;
    }
  }

  /// Changes the managed lines of a configuration file, which may be missing.
  public synchronized void edit(ConfigRole role, Consumer<ManagedToml> change) throws IOException {
    ManagedToml toml = settings(role);
    change.accept(toml);
    write(file(role), toml.text());
  }

  /// A configuration file, which may be missing.
  public ManagedToml settings(ConfigRole role) throws IOException {
    Path file = file(role);
    return new ManagedToml(Files.notExists(file) ? HEAD : TextFile.read(file, MAX_FILE_BYTES));
  }

  /// Replaces a file of the home, durably and only for its owner, unless it has this text.
  public void write(Path file, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (Files.exists(file)
        && Files.size(file) == bytes.length
        && Arrays.equals(Files.readAllBytes(file), bytes)) {
      return;
    }
    new HomeFile(this, root.relativize(file.toAbsolutePath()).toString()).announce(bytes);
    AtomicFile.writeSecret(file, out -> out.write(bytes));
    own(file);
  }

  /// Gives a copy the links and locks that a server needs, which a full disk would refuse later.
  void prepareToServe() throws IOException {
    link(machine().disks());
    for (String name : List.of("serve.lock", "machine.lock")) {
      // Closing a channel of a file would end this process's lock on it.
      if (Files.notExists(root.resolve(name))) {
        lockFile(name).close();
      }
    }
  }

  private void link(List<MachineDisk> disks) throws IOException {
    for (MachineDisk disk : disks) {
      Path link = devices().resolve(disk.name());
      if (!Files.isSymbolicLink(link) || !Files.readSymbolicLink(link).equals(disk.path())) {
        Path fresh = devices().resolve("." + disk.name());
        Files.deleteIfExists(fresh);
        Files.move(
            Files.createSymbolicLink(fresh, disk.path()), link, StandardCopyOption.ATOMIC_MOVE);
      }
    }
    List<String> names = disks.stream().map(MachineDisk::name).toList();
    try (Stream<Path> entries = Files.list(devices())) {
      for (Path link : entries.filter(Files::isSymbolicLink).toList()) {
        if (!names.contains(link.getFileName().toString())) {
          Files.delete(link);
        }
      }
    }
  }

  /// Gives everything in the home to the owner of its directory. Call this after writing there by
  /// other means than [#write].
  public void ownAll() throws IOException {
    List<Path> all = contents();
    for (Path part :
        List.of(
            spare().root,
            HomeChecksums.file(this),
            root.resolve(REPLACED),
            root.resolve(WRITTEN))) {
      if (Files.exists(part)) {
        collect(part, all);
      }
    }
    for (Path path : all) {
      if (!Files.isSymbolicLink(path)) {
        own(path);
      }
    }
  }

  /// Gives a file or directory to the owner of the home, if this process is root's.
  public void own(Path path) throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    if (isRoot() && !view.getOwner().equals(Files.getOwner(root))) {
      PosixFileAttributes home = Files.readAttributes(root, PosixFileAttributes.class);
      view.setOwner(home.owner());
      view.setGroup(home.group());
    }
  }

  /// See [#ownDisk]; for those of a machine that are there.
  public void ownDisks(Machine machine) throws IOException {
    for (MachineDisk disk : machine.disks()) {
      if (Disks.whyMissing(machine, disk).isEmpty()) {
        ownDisk(disk.path());
      }
    }
  }

  /// Gives a disk to the owner of the home, who may have had another number on the system before.
  /// Its identity comes last, so this can be repeated.
  public void ownDisk(Path disk) throws IOException {
    Path top = disk.toRealPath();
    Path identity = top.resolve(DeviceIdentity.FILE);
    if (!isRoot()
        || Files.getOwner(root).getName().equals("root")
        || Files.getOwner(root).equals(Files.getOwner(identity))) {
      return;
    }
    own(top);
    try (DirectoryStream<Path> entries =
        Files.newDirectoryStream(
            top,
            entry ->
                !entry.equals(identity)
                    && !DeviceIdentity.isOfVolume(entry.getFileName().toString()))) {
      for (Path entry : entries) {
        try (Stream<Path> all = Files.walk(entry)) {
          for (Iterator<Path> paths = all.iterator(); paths.hasNext(); ) {
            own(paths.next());
          }
        }
      }
    }
    own(identity);
  }

  /// Whether this process is root's.
  public static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  /// Takes the home for the server of this process, until that ends.
  ///
  /// @throws UserMistake if another server has it
  public synchronized void serve() throws IOException {
    if (serving != null) {
      return;
    }
    FileChannel lock = lockFile("serve.lock");
    if (lock.tryLock() == null) {
      lock.close();
      throw new UserMistake("another martlet serve is using " + root);
    }
    serving = lock;
  }

  /// Goes on in another home of the same machine, and takes over its lock.
  public synchronized void moveTo(Home successor) {
    release();
    root = successor.root;
    serving = successor.serving;
  }

  /// Gives up what [#serve] has taken.
  public synchronized void release() {
    try {
      if (serving != null) {
        serving.close();
      }
    } catch (IOException e) {
      LOG.debug("a dead disk fails to close the lock of {}", root, e);
    }
    serving = null;
  }

  /// Whether a server runs with this home.
  public synchronized boolean isServed() throws IOException {
    // Closing another channel of the file would end this process's own lock.
    if (serving != null) {
      return true;
    }
    if (!Files.isDirectory(root)) {
      return false;
    }
    try (FileChannel lock = lockFile("serve.lock")) {
      return lock.tryLock() == null;
    }
  }

  private FileChannel lockFile(String name) throws IOException {
    Path file = root.resolve(name);
    FileChannel lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    own(file);
    return lock;
  }
}
