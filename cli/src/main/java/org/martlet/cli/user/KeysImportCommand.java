package org.martlet.cli.user;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeyPair;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet keys import`.
@Command(
    name = "import",
    mixinStandardHelpOptions = true,
    description = {
      "Keep access keys that programs have from another server; for operators.",
      "All keys are checked before the first is stored. The command can be repeated.",
      "For MinIO's users and service accounts with their rights, use 'martlet import'."
    },
    footer = {
      "",
      "martlet keys import photos:ann AKIAIOSFODNN7EXAMPLE --secret-file old.secret",
      "martlet keys import --file keys.txt",
      "",
      UserCommand.EXIT_CODES
    })
final class KeysImportCommand extends LoginCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "[ACCOUNT:]USER",
      description = "The user, whose rights the keys get.")
  private @Nullable String user;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "ACCESS_KEY",
      description = "The id of one key.")
  private @Nullable String id;

  /// Takes a secret that was given as an argument, which picocli's message would repeat.
  @Parameters(index = "2..*", hidden = true)
  private List<String> more = List.of();

  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description = "A file with its secret key, in one line; - for standard input.")
  private @Nullable String secretFile;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "Many keys: lines of [ACCOUNT:USER] ACCESS_KEY SECRET_KEY, CSV with a heading, or the JSON"
              + " of martlet, mc, radosgw-admin, garage or aws; - for standard input.")
  private @Nullable String file;

  @Option(names = "--description", paramLabel = "TEXT", description = "What the keys are for.")
  private String description = "";

  @Option(names = "--read-only", description = "The keys can only read.")
  private boolean readOnly;

  @Option(
      names = "--replace",
      description =
          "If the user has the key with another secret or other options, replace it. Its limits stay.")
  private boolean replace;

  @Option(
      names = "--drop-limits",
      description =
          "Also import keys whose limits in the file cannot be kept, and let --replace remove limits.")
  private boolean dropLimits;

  @Option(names = "--again", description = "Also import keys that were revoked.")
  private boolean again;

  @Option(names = "--json", description = "Print one JSON object per line, one for each key.")
  private boolean json;

  record Line(String accessKeyId, String user, String change) {}

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    if (user != null && (id != null ? secretFile : file) != null) {
      user = new DefaultAccount(api).login(user);
    }
    List<KeyList.Entry> all = replace && !dropLimits ? keepingLimits(api, entries()) : entries();
    List<KeyList.Entry> active = all.stream().filter(KeyList.Entry::isActive).toList();
    mustLoseNoLimit(active);
    for (KeyList.Entry entry : active) {
      send(api, entry, true);
      entry.limits().policy().ifPresent(policy -> warn(entry.place(), policy.warnings()));
      warn(entry.place(), entry.limits().lost().stream().map(lost -> "dropped: " + lost).toList());
    }
    for (KeyList.Entry entry : all) {
      String change = entry.isActive() ? send(api, entry, false) : "skipped";
      String key = entry.pair().id();
      out.println(
          json
              ? Json.text(new Line(key, entry.user(), change))
              : Sheet.shown(
                  "%s of %s is %s%s".formatted(key, entry.user(), change, remark(entry.limits()))));
    }
  }

  /// A new secret takes no limit from a key.
  private static List<KeyList.Entry> keepingLimits(UserApi api, List<KeyList.Entry> entries)
      throws UserApi.Refused {
    Map<String, KeyInfo> stored = new HashMap<>();
    for (String login : entries.stream().map(KeyList.Entry::user).distinct().toList()) {
      api.keys(login).forEach(key -> stored.put(key.accessKeyId(), key));
    }
    return entries.stream()
        .map(
            entry ->
                new KeyList.Entry(
                    entry.place(),
                    entry.user(),
                    entry.pair(),
                    Optional.ofNullable(stored.get(entry.pair().id()))
                        .map(entry.limits()::keeping)
                        .orElse(entry.limits())))
        .toList();
  }

  private static String remark(KeyLimits limits) {
    if (limits.end().isPresent()) {
      return ": the file says that " + limits.end().get();
    }
    return (limits.readOnly() ? ", read-only" : "")
        + (limits.policy().isPresent() ? ", limited by a policy" : "")
        + limits.expires().map(end -> ", until " + Words.date(end)).orElse("");
  }

  private void mustLoseNoLimit(List<KeyList.Entry> entries) {
    List<String> lost =
        entries.stream()
            .flatMap(
                entry ->
                    entry.limits().lost().stream()
                        .map(limit -> Sheet.shown(entry.pair().id() + ": " + limit)))
            .toList();
    if (!lost.isEmpty() && !dropLimits) {
      throw new UserMistake(
          """
          nothing was imported, because these keys would lose limits that they have now:
            %s
          For MinIO, 'martlet import' keeps them: it reads the ZIP file of 'mc admin cluster iam export'.
          Or name a user who has no more rights than the keys should have, and say --drop-limits."""
              .formatted(String.join("\n  ", lost)));
    }
  }

  /// Returns what becomes of the key, in one word.
  private String send(UserApi api, KeyList.Entry entry, boolean dryRun) throws UserApi.Refused {
    KeyLimits limits = entry.limits();
    AccessKeys.Wanted wanted =
        new AccessKeys.Wanted(
            entry.user(),
            description,
            limits.expires(),
            readOnly || limits.readOnly(),
            limits.policy());
    try {
      var key = new AccessKeys.Import(entry.pair(), wanted, replace, dryRun, again);
      return switch (api.importKey(key)) {
        case CREATED -> "imported";
        case REPLACED -> "replaced";
        case UNCHANGED -> "unchanged";
      };
    } catch (UserApi.Refused e) {
      if (file != null && e.isOfRevokedKey()) {
        warn(entry.place(), dryRun ? List.of(String.valueOf(e.getMessage())) : List.of());
        return "skipped";
      }
      throw file == null
          ? e
          : new UserApi.Refused(e.status(), entry.place() + ": " + e.getMessage());
    }
  }

  private List<KeyList.Entry> entries() {
    if (!more.isEmpty()) {
      throw new UserMistake(
          "everybody on this machine can see arguments: give the secret key with --secret-file");
    }
    if (file != null && id == null && secretFile == null) {
      return listed(file);
    }
    if (file != null || user == null || id == null || secretFile == null) {
      throw new UserMistake(
          "say ACCOUNT:USER ACCESS_KEY --secret-file FILE for one key, or --file FILE for many");
    }
    try {
      return List.of(
          new KeyList.Entry(
              "",
              user,
              new KeyPair(id, GivenFile.line("--secret-file", secretFile)),
              KeyLimits.NONE));
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  private List<KeyList.Entry> listed(String given) {
    if (given.toLowerCase(Locale.ROOT).endsWith(".zip")) {
      throw new UserMistake(
          "MinIO's archive has users, groups and policies, too: use 'martlet import "
              + given
              + "'");
    }
    String name = GivenFile.name(given);
    KeyList list =
        KeyList.parse(
            GivenFile.text(given, "--file " + given),
            name,
            Optional.ofNullable(user),
            Instant.now());
    warn(name, list.warnings());
    return list.entries();
  }
}
