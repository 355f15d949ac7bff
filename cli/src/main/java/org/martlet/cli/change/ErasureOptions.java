package org.martlet.cli.change;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.terminal.SchemeOption;
import org.martlet.common.erasure.Scheme;
import org.martlet.control.layout.ErasureWish;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Option;

/// The options of `martlet cluster apply` that add a storage policy with erasure coding.
final class ErasureOptions {
  @Option(
      names = "--erasure",
      paramLabel = "K+M",
      converter = SchemeOption.class,
      description =
          "Add a storage policy with erasure coding, such as 4+2: K data and M parity fragments.")
  private @Nullable Scheme scheme;

  @Option(
      names = "--policy-name",
      paramLabel = "NAME",
      description = "With --erasure: the name for X-Storage-Policy; default: ec-K-M.")
  private @Nullable String name;

  @Option(
      names = "--storage-class",
      paramLabel = "CLASS",
      description = "With --erasure: the name for S3; default: STANDARD_IA, or else EC_K_M.")
  private @Nullable String storageClass;

  @Option(
      names = "--default",
      negatable = true,
      description =
          "With --erasure: whether new buckets get this policy. A new policy is not the default unless you say so.")
  private @Nullable Boolean isDefault;

  @Option(
      names = "--record-replicas",
      paramLabel = "N",
      description =
          "With --erasure: keep at least N replicas of records and listings. With M+1 replicas, no data is lost when M disks fail. With 2M+1, all objects also stay available. Default: M+1, and 5 if there are five or more machines.")
  private @Nullable Integer recordReplicas;

  @Option(
      names = "--keep-replicas",
      description =
          "With --erasure: add no replicas to other policies. With fewer than M+1, their buckets cannot use the new one.")
  private boolean keepsOthers;

  /// @throws UserMistake if the options do not go together
  Optional<ErasureWish> wish() {
    if (scheme == null) {
      if (keepsOthers
          || name != null
          || storageClass != null
          || isDefault != null
          || recordReplicas != null) {
        throw new UserMistake("these options are those of a storage policy: add --erasure K+M");
      }
      return Optional.empty();
    }
    int most = Math.max(ApplyCommand.MOST_REPLICAS, 2 * scheme.parity() + 1);
    if (recordReplicas != null && recordReplicas > most) {
      throw new UserMistake("--record-replicas " + recordReplicas + ": is more than " + most);
    }
    return Optional.of(
        new ErasureWish(
            scheme,
            Optional.ofNullable(name),
            Optional.ofNullable(storageClass),
            Optional.ofNullable(isDefault),
            Optional.ofNullable(recordReplicas),
            keepsOthers));
  }
}
