package org.martlet.cli.declare;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.minio.Archive;
import org.martlet.cli.minio.BucketExport;
import org.martlet.cli.minio.IamExport;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.DefaultAccount;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.TempAuthUser;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet import`.
@Command(
    name = "import",
    mixinStandardHelpOptions = true,
    description = {
      "Take over MinIO's users, groups, keys, policies and bucket settings.",
      "Nobody gains a right: what cannot be carried over is narrowed or left out, with a warning."
          + " The command can be repeated. It adds what is new, and undoes no change made here."
    },
    footer = {
      "",
      "mc admin cluster iam export old; mc admin cluster bucket export old",
      "martlet import old-iam-info.zip old-bucket-metadata.zip --dry-run",
      "",
      ApiCommand.EXIT_CODES
    })
public class ImportCommand extends PlanCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "ARCHIVE",
      description =
          "The ZIP files of 'mc admin cluster iam export' and 'mc admin cluster bucket export'; - for"
              + " standard input.")
  private List<String> files = new ArrayList<>();

  @Option(
      names = "--account",
      paramLabel = "ACCOUNT",
      description =
          "The account that gets the users and buckets; default: your own, or the only one.")
  private @Nullable String account;

  @Option(
      names = "--root",
      paramLabel = "NAME",
      description =
          "MinIO's root user. It becomes an owner of the account, so that its service accounts"
              + " are imported.")
  private @Nullable String root;

  @Option(
      names = "--adopt-buckets",
      description = "Also give settings to buckets that have objects, and that no import created.")
  private boolean adoptBuckets;

  @Option(
      names = "--again",
      description =
          "Also create what an earlier import created, and was removed since. Revoked keys stay away.")
  private boolean again;

  @Mixin private NamedLogin login = new NamedLogin();

  @Override
  protected void run(PrintWriter out) throws Refused {
    if (files.isEmpty()) {
      throw new UserMistake(
          "give a command, such as 'run REMOTE', or an ARCHIVE of MinIO; see --help");
    }
    if (account != null && !TempAuthUser.isAccount(account)) {
      throw new UserMistake("--account must be what stands before the colon in the names of users");
    }
    List<Archive> archives = files.stream().map(Archive::read).toList();
    Optional<IamExport> people = people(archives);
    Map<String, Archive> buckets = buckets(archives);
    try (UserApi api = login.open()) {
      Plan plan = Plan.empty(String.join(", ", files), api, Instant.now());
      String into = new DefaultAccount(api).or(account);
      Import run =
          new Import(
              plan,
              new Import.Options(into, Optional.ofNullable(root), again, adoptBuckets),
              Import.Origin.ARCHIVE);
      ImportedBuckets imported = new ImportedBuckets(run);
      // Buckets come first: no key can store an object before its lock and its encryption are set.
      for (Map.Entry<String, Archive> bucket : buckets.entrySet()) {
        imported.plan(bucket.getValue(), bucket.getKey());
      }
      if (people.isPresent()) {
        ImportedUsers.planAll(run, people.get(), buckets.keySet());
      }
      plan.mustFit();
      if (!isDryRun()) {
        run.record().begin();
      }
      carryOut(plan, out);
    }
  }

  private Optional<IamExport> people(List<Archive> archives) {
    List<IamExport> all = archives.stream().filter(IamExport::isIn).map(IamExport::of).toList();
    if (all.size() > 1) {
      throw new UserMistake("two archives have users: import one server at a time");
    }
    Optional<IamExport> export = all.stream().findFirst();
    if (root != null && !(export.isPresent() && export.get().hasRoot(root))) {
      throw new UserMistake(
          "--root: no archive has a service account of a root user " + Sheet.shown(root));
    }
    return export;
  }

  private static Map<String, Archive> buckets(List<Archive> archives) {
    Map<String, Archive> buckets = new TreeMap<>();
    for (Archive archive : archives) {
      for (String name : BucketExport.namesIn(archive)) {
        if (buckets.put(name, archive) != null) {
          throw new UserMistake("two archives have the bucket " + Sheet.shown(name));
        }
      }
    }
    return buckets;
  }
}
