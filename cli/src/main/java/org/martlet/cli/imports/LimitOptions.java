package org.martlet.cli.imports;

import java.util.Optional;
import org.martlet.cli.options.Numbers;
import org.martlet.common.model.ByteSize;
import org.martlet.control.operator.UserMistake;
import org.martlet.jobs.imports.Limits;
import picocli.CommandLine.Option;

/// The limits of a pass. They stay for the import's later passes.
final class LimitOptions {
  @Option(
      names = "--transfers",
      paramLabel = "N",
      description =
          "How many objects each proxy copies at once. Default: the last value given, or 16.")
  private Optional<Integer> transfers = Optional.empty();

  @Option(
      names = "--bytes-per-second",
      paramLabel = "SIZE",
      description =
          "The most bytes per second for the whole cluster, such as 64MiB; 0 for no limit. Default: the last value given, or 0.")
  private Optional<String> bytes = Optional.empty();

  @Option(
      names = "--objects-per-second",
      converter = Numbers.Count.class,
      paramLabel = "N",
      description =
          "The most objects per second for the whole cluster; 0 for no limit. Default: the last value given, or 0.")
  private Optional<Long> objects = Optional.empty();

  Limits.LimitChange checked() {
    var change = new Limits.LimitChange(transfers, bytes.map(LimitOptions::size), objects);
    if (change.mistake().isPresent()) {
      throw new UserMistake(change.mistake().get());
    }
    return change;
  }

  private static long size(String text) {
    try {
      return ByteSize.parse(text).bytes();
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--bytes-per-second: " + e.getMessage(), e);
    }
  }
}
