package org.martlet.launcher.role;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.objectserver.server.ObjectServerConfig.Memory;

/// The direct memory for connections and bodies, in MiB. The script `martlet` proposes a size that
/// needs no file, and `[memory]` of `object-server.toml` may ask for another one.
///
/// - Source: `docs/adr/0053-memory-follows-the-limit.md`.
///
/// @param loops the part of it that event loops need
public record NetworkMemory(long proposed, long loops) {
  /// The commands that may run an object server.
  private static final Set<String> SERVERS =
      Set.of("up", "serve", "server", "cluster", "node", "object-server");

  private static final long USUAL_BODIES = bodies(Memory.DEFAULT);

  /// Netty reads its limit once, so this must run before any of its classes. Without the script's
  /// proposal, the JVM's limit holds.
  public static void limitThisProcess(List<String> arguments) {
    Long proposed = Long.getLong("martlet.network.memory");
    if (proposed == null) {
      return;
    }
    NetworkMemory memory = new NetworkMemory(proposed, Long.getLong("martlet.network.loops", 0));
    long limit =
        !arguments.isEmpty() && SERVERS.contains(arguments.getFirst())
            ? configured(arguments).map(memory::limitFor).orElse(proposed)
            : proposed;
    System.getProperties().putIfAbsent("io.netty.maxDirectMemory", Long.toString(limit << 20));
  }

  /// Bodies that get more than by default are never cut to the proposal.
  long limitFor(Memory memory) {
    long needed = bodies(memory) + loops;
    return bodies(memory) > USUAL_BODIES ? needed : Math.min(needed, proposed);
  }

  private static long bodies(Memory memory) {
    return (memory.incoming().bytes() + memory.outgoing().bytes()) >> 20;
  }

  /// The command line is not parsed yet, so any argument may name the file, or a directory with it.
  private static Optional<Memory> configured(List<String> arguments) {
    String home = Objects.requireNonNullElse(System.getenv("MARTLET_HOME"), "/var/lib/martlet");
    Path file =
        Stream.concat(arguments.stream().skip(1), Stream.of(home))
            .flatMap(argument -> places(argument.replaceFirst("^--[a-z-]+=", "")))
            .filter(Files::isRegularFile)
            .findFirst()
            .orElseGet(() -> Path.of(home, "etc", ConfigRole.OBJECT_SERVER.fileName()));
    return ConfigFiles.peek(ConfigRole.OBJECT_SERVER, file, "memory", Memory::read);
  }

  private static Stream<Path> places(String argument) {
    try {
      Path named = Path.of(argument);
      return argument.endsWith(".toml")
          ? Stream.of(named).filter(file -> !file.endsWith(ConfigRole.CLUSTER.fileName()))
          : Stream.of("martlet-home/etc", "etc", "")
              .map(below -> named.resolve(below).resolve(ConfigRole.OBJECT_SERVER.fileName()));
    } catch (InvalidPathException e) {
      return Stream.empty();
    }
  }
}
