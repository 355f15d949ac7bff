package org.martlet.cli.encryption;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.keymanager.KeyFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet encryption key-file`. It needs no cluster, and prints no key.
@Command(
    name = "key-file",
    mixinStandardHelpOptions = true,
    description = "Create, list and rotate the master keys in a file on this machine.")
final class KeyFileCommand implements Callable<Integer> {
  private enum Action {
    CREATE,
    LIST,
    ADD,
    ROTATE,
    ACTIVATE
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      index = "0",
      paramLabel = "ACTION",
      description = {
        "create: make the file, with one key named default.",
        "list: show versions and fingerprints.",
        "add: add a key with a new name.",
        "rotate: add a staged version, which proxies do not use for wrapping yet.",
        "activate: wrap scope keys with the staged version from now on."
      })
  private Action action = Action.LIST;

  @Parameters(index = "1", paramLabel = "FILE", description = "The key file.")
  private Path file = Path.of("");

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "KEY",
      description = "The key to add, rotate or activate; without it, the key named default.")
  private @Nullable String name;

  @Option(names = "--json", description = "Print one JSON object per line, one for each version.")
  private boolean json;

  private record Listed(String key, int version, String use, String fingerprint) {}

  @Override
  public Integer call() throws IOException {
    if (name != null && (action == Action.CREATE || action == Action.LIST)) {
      throw new UserMistake("only add, rotate and activate take the name of a key");
    }
    String advice = act(Objects.requireNonNullElse(name, KeyFile.DEFAULT_KEY));
    StringBuilder lines = new StringBuilder();
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("key", "version", "use", "fingerprint"));
    for (KeyFile.Version version : KeyFile.versions(file)) {
      String use = version.use().name().toLowerCase(Locale.ROOT);
      rows.add(
          List.of(version.key(), Integer.toString(version.number()), use, version.fingerprint()));
      lines
          .append(
              Json.text(new Listed(version.key(), version.number(), use, version.fingerprint())))
          .append('\n');
    }
    PrintWriter out = spec.commandLine().getOut();
    out.append(json ? lines : new Sheet().table(rows).toString()).flush();
    (json ? spec.commandLine().getErr() : out).append(advice).flush();
    return 0;
  }

  /// @return what the operator does next
  private String act(String key) throws IOException {
    String spread = "\nBack the file up outside the cluster, and copy it to every proxy.\n";
    return switch (action) {
      case LIST -> "";
      case CREATE -> {
        KeyFile.create(file);
        yield spread + "Without it, nobody can read the encrypted objects.\n";
      }
      case ADD -> {
        KeyFile.add(file, key);
        yield spread + "Use the key in the [encryption] settings only after that.\n";
      }
      case ROTATE -> {
        KeyFile.rotate(file, key);
        yield spread + "Then run: martlet encryption key-file activate " + file + " " + key + "\n";
      }
      case ACTIVATE -> {
        KeyFile.activate(file, key);
        yield "\nCopy the file to every proxy again.\nThen run: martlet encryption rewrap\n";
      }
    };
  }
}
