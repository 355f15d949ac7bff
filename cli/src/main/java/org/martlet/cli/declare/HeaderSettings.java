package org.martlet.cli.declare;

import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.model.ByteSize;

/// Reads the settings that only Swift's API has.
final class HeaderSettings {
  private static final String NONE = "none";

  private HeaderSettings() {}

  /// `quota` and `quota_objects`.
  ///
  /// @param prefix of both headers
  static List<Setting> quotas(ConfigTable table, String prefix) {
    List<Setting> quotas = new ArrayList<>();
    table
        .optionalWord("quota")
        .flatMap(
            text ->
                text.equals(NONE)
                    ? Optional.of("")
                    : Checks.made(
                        table, "quota", () -> Long.toString(ByteSize.parse(text).bytes())))
        .ifPresent(
            bytes ->
                quotas.add(
                    new Setting.InHeader(
                        "quota",
                        table.line("quota"),
                        prefix + "Bytes",
                        bytes,
                        HeaderSettings::size)));
    String key = "quota_objects";
    Optional<String> count = table.optionalWord(key).map(text -> text.equals(NONE) ? "" : text);
    if (count.filter(text -> !text.matches("[0-9]{0,18}")).isPresent()) {
      table.problem(key, "must be a number, or \"none\"");
    }
    count.ifPresent(
        text ->
            quotas.add(
                new Setting.InHeader(key, table.line(key), prefix + "Count", text, List::of)));
    return quotas;
  }

  static Setting.Whole bucketQuota(long bytes) {
    return new Setting.InHeader(
        "quota",
        Plan.NO_LINE,
        "X-Container-Meta-Quota-Bytes",
        Long.toString(bytes),
        HeaderSettings::size);
  }

  private static List<String> size(String text) {
    Long bytes = Longs.tryParse(text);
    boolean isRound = bytes != null && bytes > 0 && bytes % ByteSize.ofMiB(1).bytes() == 0;
    return List.of(isRound ? new ByteSize(Long.parseLong(text)).toString() : text + " bytes");
  }

  /// A list of users and groups for one of a container's ACLs.
  static Optional<Setting> acl(ConfigTable table, String key, String header) {
    List<String> names = table.texts(key, List.of());
    for (String name : names) {
      if (!name.matches("[!-~&&[^,.*]][!-~&&[^,]]*")) {
        table.problem(
            key,
            "has \"%s\": expected ACCOUNT:USER, an account or a group, in ASCII; for everybody, set public_read"
                .formatted(name));
      }
    }
    return table.has(key)
        ? Optional.of(
            new Setting.InHeader(
                key,
                table.line(key),
                header,
                String.join(",", names),
                acl -> Splitter.on(',').splitToStream(acl).distinct().sorted().toList()))
        : Optional.empty();
  }
}
