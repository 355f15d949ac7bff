package org.martlet.launcher.role;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.config.ConfigEntry;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.LoadedConfig;
import org.martlet.common.config.SharedKeys;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The files from which a process was started. They can be read again while it runs. Changes of
/// marked keys take effect, and the log names all others. If one of the files is wrong, nothing
/// changes.
///
/// - Threads: any; [#reload] blocks on the disk.
public final class LiveFiles {
  private static final Logger LOG = LoggerFactory.getLogger(LiveFiles.class);

  private final List<LiveFile<?>> files = new CopyOnWriteArrayList<>();
  private final SharedKeys shared;
  private final AuditLog audit;
  private volatile boolean showsDefaults = true;

  /// @param shared the values in the cluster's file for the other files
  LiveFiles(SharedKeys shared, AuditLog audit) {
    this.audit = audit;
    this.shared = shared;
  }

  /// One file with its present content.
  public static final class LiveFile<T> {
    private final ConfigRole role;
    private final Path file;
    private final boolean optional;
    private final SharedKeys shared;
    private final Function<ConfigTable, T> reader;
    private LoadedConfig<T> loaded;
    private Set<String> marked = Set.of();
    private Consumer<T> listener = config -> {};

    private LiveFile(
        ConfigRole role,
        Path file,
        boolean optional,
        SharedKeys shared,
        Function<ConfigTable, T> reader)
        throws ConfigException {
      this.role = role;
      this.file = file;
      this.optional = optional;
      this.shared = shared;
      this.reader = reader;
      this.loaded = read();
    }

    /// The content when it was last read.
    public synchronized T config() {
      return loaded.config();
    }

    /// From now on, changes take effect.
    ///
    /// @param keys the keys that take effect, or the names of whole tables
    /// @param change applies them; all other keys have their values from the start
    public synchronized void onChange(Set<String> keys, Consumer<T> change) {
      marked = keys;
      listener = change;
    }

    private LoadedConfig<T> read() throws ConfigException {
      return optional
          ? ConfigFiles.readOptional(role, file, shared, reader)
          : ConfigFiles.read(role, file, shared, reader);
    }

    private synchronized void take(LoadedConfig<T> next, AuditLog audit) {
      LoadedConfig<T> before = loaded;
      warnOf(next);
      if (next.config().equals(before.config())) {
        loaded = next;
        LOG.info("{} was read again: nothing has changed", file);
        return;
      }
      Set<String> live = new TreeSet<>();
      Set<String> later = new TreeSet<>();
      for (String key : changed(before, next)) {
        (ReloadedKeys.covers(marked, key) ? live : later).add(key);
      }
      listener.accept(next.config());
      loaded = next;
      LOG.info("{} was read again: {}", file, summary(live, later));
      audit.record(
          AuditEntry.change("config:Reload", DirectoryLink.resolvedIn(file.toString()))
              .detail("changed", summary(live, later)));
    }

    private static String summary(Set<String> live, Set<String> later) {
      List<String> parts = new ArrayList<>();
      if (!live.isEmpty()) {
        parts.add("in force now: " + String.join(", ", live));
      }
      if (!later.isEmpty()) {
        parts.add("in force after a restart: " + String.join(", ", later));
      }
      return parts.isEmpty()
          ? "a secret has changed: the cluster's and those of users are in force now"
          : String.join("; ", parts);
    }

    private static Set<String> changed(LoadedConfig<?> before, LoadedConfig<?> after) {
      Map<String, String> old = values(before);
      Map<String, String> now = values(after);
      Set<String> changed = new TreeSet<>(old.keySet());
      changed.addAll(now.keySet());
      changed.removeIf(key -> Objects.equals(old.get(key), now.get(key)));
      return changed;
    }

    private static Map<String, String> values(LoadedConfig<?> config) {
      Map<String, String> values = new LinkedHashMap<>();
      for (ConfigEntry entry : config.entries()) {
        values.put(entry.path(), entry.value());
      }
      return values;
    }
  }

  /// Reads a file, and logs the settings in force, with secrets hidden.
  ///
  /// @throws UserMistake with every problem
  public <T> LiveFile<T> read(ConfigRole role, Path file, Function<ConfigTable, T> reader) {
    return read(role, file, false, reader);
  }

  /// The same for a file that may be missing: then everything has its default.
  <T> LiveFile<T> readOptional(ConfigRole role, Path file, Function<ConfigTable, T> reader) {
    return read(role, file, true, reader);
  }

  private <T> LiveFile<T> read(
      ConfigRole role, Path file, boolean optional, Function<ConfigTable, T> reader) {
    try {
      LiveFile<T> live = new LiveFile<>(role, file, optional, shared, reader);
      LoadedConfig<T> shown = showsDefaults ? live.loaded : live.loaded.withoutDefaults();
      LOG.info("{} in force:\n{}", file, shown.effective());
      warnOf(live.loaded);
      files.add(live);
      return live;
    } catch (ConfigException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  /// The keys of all files, as they were last read.
  public synchronized Map<ConfigRole, List<ConfigEntry>> entries() {
    Map<ConfigRole, List<ConfigEntry>> entries = new EnumMap<>(ConfigRole.class);
    files.forEach(file -> entries.put(file.role, file.loaded.entries()));
    return entries;
  }

  /// From now on, the log shows only the settings that a file or a variable sets.
  void leaveOutDefaults() {
    showsDefaults = false;
  }

  /// Reads all files again, and applies all possible changes; none if one of the files is wrong.
  ///
  /// @return whether all files were good
  public synchronized boolean reload() {
    List<Runnable> changes = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (LiveFile<?> file : files) {
      prepared(file, problems).ifPresent(changes::add);
    }
    if (!problems.isEmpty()) {
      LOG.error(
          "the files were read again and nothing was changed, because there are problems:\n{}",
          String.join("\n", problems));
      return false;
    }
    for (Runnable change : changes) {
      try {
        change.run();
      } catch (RuntimeException e) {
        LOG.error("a changed configuration could not be put in force", e);
      }
    }
    return true;
  }

  private <T> Optional<Runnable> prepared(LiveFile<T> file, List<String> problems) {
    try {
      LoadedConfig<T> next = file.read();
      return Optional.of(() -> file.take(next, audit));
    } catch (ConfigException e) {
      @Nullable String message = e.getMessage();
      problems.add(String.valueOf(message));
      return Optional.empty();
    }
  }

  private static void warnOf(LoadedConfig<?> file) {
    file.warnings().forEach(warning -> LOG.warn("{}", warning));
  }
}
