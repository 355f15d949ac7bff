package org.martlet.control.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.common.ring.RingFile;
import org.martlet.common.runtime.Failures;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.machine.HomeChecksums.Entry;
import org.martlet.control.machine.HomeFile.Content;
import org.martlet.control.operator.UserMistake;
import org.martlet.keymanager.KeyFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One comparison of a home with its [HomeChecksums]: it mends damaged files, accepts edits, and
/// gives copies the accepted files (ADR 85).
///
/// - Invariant: only bytes with an accepted checksum replace a file. A damaged original, and a
///   copy with a secret that would vanish, first go to `replaced/`.
/// - Threads: one; blocks on the machine's disks.
public final class HomeRepair {
  private static final Logger LOG = LoggerFactory.getLogger(HomeRepair.class);
  private static final List<String> SECRETS =
      List.of(Home.KEY_FILE, "etc/cluster.toml", "tls/ca.key");

  private final Home home;
  private final BooleanSupplier areSettingsValid;
  private final List<Home> copies;
  private final Map<String, Entry> own;

  /// Whether the copies know a later state than the home, which has gone back to a snapshot.
  private final boolean isBehind;

  private HomeChecksums known;

  /// For a process that cannot load the servers' settings, and so takes them for valid.
  public HomeRepair(Home home, List<Path> disks) {
    this(home, disks, () -> true);
  }

  /// @param disks on which copies may lie, beside those that the home knows
  /// @param areSettingsValid whether the servers would start; asked only if settings have changed
  public HomeRepair(Home home, List<Path> disks, BooleanSupplier areSettingsValid) {
    this.areSettingsValid = areSettingsValid;
    this.home = home;
    this.copies = HomeCopies.others(home, disks);
    Optional<HomeChecksums> stored = HomeChecksums.of(home);
    List<Home> followers = copies.stream().filter(copy -> HomeCopies.isCopyOf(copy, home)).toList();
    Optional<HomeChecksums> newest =
        Stream.concat(
                stored.stream(), followers.stream().flatMap(c -> HomeChecksums.of(c).stream()))
            .max(HomeChecksums.BY_AGE);
    this.own = stored.map(HomeChecksums::files).orElse(Map.of());
    this.isBehind = stored.isPresent() && !newest.equals(stored);
    this.known = newest.orElseGet(() -> agreedBy(followers));
  }

  /// For a home without checksums, two equal copies of a file stand in for them.
  private HomeChecksums agreedBy(List<Home> followers) {
    Map<String, Entry> agreed = new HashMap<>();
    Set<String> seen = new HashSet<>();
    for (Home copy : followers) {
      for (String name : SECRETS) {
        new HomeFile(copy, name)
            .read()
            .map(Content::entry)
            .filter(entry -> !seen.add(entry.sha256()))
            .ifPresent(entry -> agreed.put(name, entry));
      }
    }
    String machine = HomeCopies.machineId(home).orElse("");
    return new HomeChecksums(HomeChecksums.FORMAT, machine, HomeCopies.starts(home), 0, agreed);
  }

  /// Mends the damaged files of which a sound copy exists.
  ///
  /// @return for each file that stays damaged, a sentence with the reason
  public List<String> mend() {
    List<String> failures = new ArrayList<>();
    for (String name : new TreeSet<>(known.files().keySet())) {
      try {
        mend(new HomeFile(home, name));
      } catch (IOException e) {
        failures.add("cannot mend " + home.root().resolve(name) + ": " + Failures.inWords(e));
      }
    }
    return failures;
  }

  private void mend(HomeFile file) throws IOException {
    Entry entry = known.files().get(file.name());
    Optional<Content> found = file.read();
    if (entry == null || entry.sha256().equals(found.map(it -> it.entry().sha256()).orElse(""))) {
      return;
    }
    Optional<byte[]> sound = sound(file.name(), entry);
    boolean isDamaged = isDamaged(file, found, entry);
    if (sound.isEmpty()) {
      // An operator may erase all copies of other files. The servers report those that they need.
      if (file.isMissing()
          ? file.name().matches("machine.json|etc/cluster.toml|tls/ca.pem")
          : isDamaged || (found.isPresent() && !isUsable(file))) {
        throw new IOException("it is damaged or missing, and no copy is sound");
      }
      return;
    }
    if (!isDamaged || (file.isMissing() && contradictsLayout(file, sound.get()))) {
      return;
    }
    byte[] mended =
        found
            .filter(content -> !isUnwritten(content, entry))
            .flatMap(content -> mended(file, content, sound.get()))
            .orElse(sound.get());
    String was = file.isMissing() ? "missing" : "unreadable";
    if (found.isPresent()) {
      was = "damaged or outdated (it is kept as %s)".formatted(file.keep(found.get(), home));
    }
    file.replace(mended);
    if (Arrays.equals(mended, sound.get())) {
      file.setTime(entry.time());
    }
    LOG.warn(
        "{} was {}, and is mended from a copy. If you had changed it, see \"Damaged files\" in docs/run/serve.md",
        file.path(),
        was);
  }

  /// An operator moves a wrong ring away in order to fetch the right one.
  private boolean contradictsLayout(HomeFile file, byte[] ring) {
    try {
      Optional<Layout> layout =
          file.name().endsWith(".ring.gz") ? new LayoutFile(home.rings()).read() : Optional.empty();
      for (LayoutRing listed : layout.map(Layout::rings).orElse(List.of())) {
        if (file.path().endsWith(listed.name() + ".ring.gz")) {
          return !Arrays.equals(ring, RingFile.content(file.path(), listed.ring()));
        }
      }
    } catch (IOException e) {
      LOG.debug("the layout cannot tell whether {} is right", file.path(), e);
    }
    return false;
  }

  private boolean isDamaged(HomeFile file, Optional<Content> found, Entry entry) {
    if (found.isEmpty()) {
      return file.isMissing()
          ? HomeFileChange.isRequired(file.name()) || (isBehind && !own.containsKey(file.name()))
          : !file.isForeign() && file.read().isEmpty();
    }
    Content content = found.get();
    return !content.entry().sha256().equals(entry.sha256())
        && !file.isAnnounced(content)
        && (isUnwritten(content, entry)
            || sound(file.name(), entry)
                .flatMap(sound -> mended(file, content, sound))
                .isPresent());
  }

  /// Whether nobody has written the file since the accepted state.
  private boolean isUnwritten(Content content, Entry entry) {
    Entry found = content.entry();
    return (found.modified() == entry.modified() && found.size() == entry.size())
        || (isBehind && found.modified() <= entry.modified());
  }

  private Optional<byte[]> mended(HomeFile file, Content content, byte[] sound) {
    return HomeFileChange.of(file.name(), sound, content.bytes()).mended(() -> isUsable(file));
  }

  private boolean isUsable(HomeFile file) {
    return file.name().endsWith(".toml") ? areSettingsValid.getAsBoolean() : isWellFormed(file);
  }

  /// Whether a home or a copy has a key file, and settings for it, that need no mending.
  static boolean hasSoundKeys(Home place) {
    HomeRepair repair = new HomeRepair(place, List.of());
    return Stream.of(Home.KEY_FILE, "etc/proxy-server.toml")
        .map(name -> new HomeFile(place, name))
        .noneMatch(
            file ->
                Optional.ofNullable(repair.known.files().get(file.name()))
                    .filter(entry -> repair.isDamaged(file, file.read(), entry))
                    .isPresent());
  }

  /// Names the readable keys, certificates and settings of a home that a copy does not have.
  public static List<String> differences(Home home, Home copy) throws IOException {
    return names(home)
        .filter(name -> name.matches("(etc/.*\\.(toml|json)|(keys|tls)/.*)"))
        .filter(name -> checksum(home, name).isPresent())
        .filter(name -> !checksum(home, name).equals(checksum(copy, name)))
        .toList();
  }

  private static Optional<String> checksum(Home place, String name) {
    return new HomeFile(place, name).read().map(file -> file.entry().sha256());
  }

  /// Changes whenever a file with secrets does. It reads a few kilobytes.
  public static List<String> checksumsOfSecrets(Home home) {
    return SECRETS.stream().map(name -> checksum(home, name).orElse("")).toList();
  }

  private static boolean isWellFormed(HomeFile file) {
    try {
      switch (file.name()) {
        case "machine.json" -> file.home().machine();
        case Home.KEY_FILE -> KeyFile.versions(file.path());
        case "rings/layout.json" -> new LayoutFile(file.home().rings()).read();
        case "tls/ca.pem", "tls/ca.key" -> {
          return Files.readString(file.path()).matches("(?s)[^\0]*-----END [A-Z ]+-----[^\0-]*");
        }
        default -> {
          if (HomeFileChange.isRing(file.name())) {
            RingFile.read(file.path());
          }
        }
      }
      return true;
    } catch (IOException | UserMistake malformed) {
      return false;
    }
  }

  /// The bytes of an accepted state, from any place that has them.
  private Optional<byte[]> sound(String name, Entry entry) {
    return Stream.concat(Stream.of(home), copies.stream())
        .flatMap(place -> Stream.of(place, place.spare()))
        .flatMap(place -> new HomeFile(place, name).read().stream())
        .filter(content -> content.entry().sha256().equals(entry.sha256()))
        .map(Content::bytes)
        .findFirst();
  }

  /// Accepts the edits of the home. A file that is damaged or mistyped keeps its earlier state.
  public void accept() throws IOException {
    Map<String, Entry> next = new HashMap<>(known.files());
    for (String name :
        Stream.concat(names(home), known.files().keySet().stream()).distinct().toList()) {
      HomeFile file = new HomeFile(home, name);
      Optional<Content> found = file.read();
      Entry entry = known.files().get(name);
      if (entry != null && isDamaged(file, found, entry)) {
        continue;
      }
      if (found.isEmpty()) {
        if (file.isMissing() || Files.isSymbolicLink(file.path())) {
          next.remove(name);
        }
      } else if (entry == null || !entry.sha256().equals(found.get().entry().sha256())) {
        if (isWellFormed(file)
            && (entry == null || !name.endsWith(".toml") || areSettingsValid.getAsBoolean())) {
          next.put(name, found.get().entry());
        }
      } else {
        next.put(name, found.get().entry());
      }
    }
    known = known.with(next);
  }

  /// Counts a start of the server.
  void countStart() throws IOException {
    known.started().storeIn(home);
  }

  /// Stores the accepted state in the home, with a spare copy of each file.
  public void store() throws IOException {
    if (!Files.isDirectory(home.spare().root())) {
      home.own(Files.createDirectory(home.spare().root()));
    }
    copyTo(home.spare(), home, name -> true);
    known.storeIn(home);
  }

  Home home() {
    return home;
  }

  long starts() {
    return known.starts();
  }

  /// Gives a directory the accepted files. `machine.json` comes last, so that a part of a home is
  /// not taken for one. No master key is removed.
  ///
  /// @param keeper gets the files whose secrets or settings would vanish
  void copyTo(Home place, Home keeper, Predicate<String> isWanted) throws IOException {
    List<String> names =
        known.files().keySet().stream()
            .filter(isWanted)
            .sorted(Comparator.comparing("machine.json"::equals))
            .toList();
    for (String name : names) {
      copy(new HomeFile(place, name), keeper);
    }
    for (String name : names(place).toList()) {
      boolean mayBeLastCopy = name.startsWith("keys/") || HomeFileChange.isRequired(name);
      if (!known.files().containsKey(name) && !mayBeLastCopy) {
        HomeFile gone = new HomeFile(place, name);
        Optional<Content> last = name.matches("(etc|tls)/.*") ? gone.read() : Optional.empty();
        if (last.isPresent()) {
          gone.keep(last.get(), keeper);
        }
        Files.delete(gone.path());
      }
    }
    known.storeIn(place);
  }

  private void copy(HomeFile target, Home keeper) throws IOException {
    Entry entry = known.files().get(target.name());
    Optional<Content> found = target.read();
    if (entry == null || found.filter(content -> content.entry().equals(entry)).isPresent()) {
      return;
    }
    if (found.filter(content -> content.entry().sha256().equals(entry.sha256())).isEmpty()) {
      Optional<byte[]> sound = sound(target.name(), entry);
      if (sound.isEmpty()) {
        return;
      }
      if (found.isPresent()
          && HomeFileChange.of(target.name(), found.get().bytes(), sound.get()).losesSecret()) {
        LOG.warn(
            "{} has a secret that {} lacks: it is kept as {} until you delete that",
            target.path(),
            home.root().resolve(target.name()),
            target.keep(found.get(), keeper));
      }
      target.replace(sound.get());
    }
    target.setTime(entry.time());
  }

  /// The files that copies carry: no links, locks or unfinished files.
  private static Stream<String> names(Home place) throws IOException {
    return place.contents().stream()
        .filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
        .map(path -> place.root().relativize(path).toString())
        .filter(name -> !name.endsWith(".lock"));
  }
}
