package org.martlet.cli.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.CommandGroup;
import org.martlet.common.config.ClusterValues;
import org.martlet.common.config.TextFile;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.settings.SettingsChange;
import org.martlet.control.settings.SettingsOverview;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet config`.
@Command(
    name = "config",
    mixinStandardHelpOptions = true,
    description = {
      "Show and change the settings of the whole cluster.",
      "A key is written as TABLE.KEY, such as read_only.read_only. A machine's own files and"
          + " variables override the cluster's values."
    },
    footer = {"", "Exit code: 0 done; 1 refused, or a machine cannot use the settings."},
    subcommands = {
      ConfigCommand.SetCommand.class,
      ConfigCommand.GetCommand.class,
      ConfigCommand.UnsetCommand.class,
      ConfigCommand.ListCommand.class
    })
public final class ConfigCommand extends CommandGroup {
  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description = {
        "Set a key on all machines, also on those that join or return.",
        "The machines check the value first. The output says if they need a restart."
      })
  static final class SetCommand extends SettingsCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "KEY", description = "As TABLE.KEY.")
    private @Nullable String key;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "VALUE",
        description = "A text, or a value in TOML. Put secrets into a file instead.")
    private @Nullable String value;

    @Option(
        names = "--file",
        paramLabel = "FILE",
        description =
            "Apply all settings in this TOML file. It has the same tables as the configuration files.")
    private @Nullable Path file;

    @Option(
        names = "--replace",
        description = "With --file: remove all settings that are not in the file.")
    private boolean replace;

    @Override
    SettingsOverview run() {
      if (file != null && key == null) {
        return change(new SettingsChange(Map.of(), textOf(file), List.of(), replace));
      }
      if (key == null || value == null || file != null || replace) {
        throw new UserMistake(
            "give either KEY VALUE, as in read_only.read_only true, or --file FILE [--replace]");
      }
      return change(new SettingsChange(Map.of(key, value), "", List.of(), false));
    }

    private static String textOf(Path file) {
      try {
        return TextFile.read(file, ClusterValues.MAX_BYTES);
      } catch (IOException e) {
        throw new UserMistake("cannot read " + file + ": " + Failures.reason(e), e);
      }
    }
  }

  @Command(
      name = "get",
      mixinStandardHelpOptions = true,
      description = "Show the value of a key on all machines, and where it comes from.")
  static final class GetCommand extends SettingsCommand {
    @Parameters(paramLabel = "KEY", description = "As TABLE.KEY, or a whole table.")
    private String key = "";

    @Override
    SettingsOverview run() {
      return get(Optional.of(key), false);
    }
  }

  @Command(
      name = "unset",
      mixinStandardHelpOptions = true,
      description = "Remove settings of the cluster, so that their defaults apply.")
  static final class UnsetCommand extends SettingsCommand {
    @Parameters(arity = "0..*", paramLabel = "KEY", description = "As TABLE.KEY, or a whole table.")
    private List<String> keys = List.of();

    @Option(names = "--all", description = "Remove all settings of the cluster.")
    private boolean all;

    @Override
    SettingsOverview run() {
      if (keys.isEmpty() != all) {
        throw new UserMistake("give either keys, or --all");
      }
      return change(new SettingsChange(Map.of(), "", keys, all));
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Show all keys that the cluster or a machine sets.")
  static final class ListCommand extends SettingsCommand {
    @Option(
        names = "--all",
        description = "Also show defaults, and each machine's addresses, ports and disks.")
    private boolean all;

    @Override
    SettingsOverview run() {
      return get(Optional.empty(), all);
    }
  }
}
