package org.martlet.cli.declare;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.minio.IamExport;
import org.martlet.cli.user.DefaultAccount;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.TempAuthUser;
import org.martlet.proxyserver.remote.RemoteRequests;
import org.martlet.proxyserver.remote.SourceRequests;
import org.martlet.proxyserver.remote.SourceRequests.RemoteAccounts;
import org.martlet.remote.MinioExport;
import org.martlet.remote.RemoteKind;
import picocli.CommandLine.Option;

/// What an import from a remote creates before it copies objects: buckets, settings and users.
///
/// - Threads: one.
public final class SourcePlan {
  private static final int NAMES_SHOWN = 10;

  private final UserApi api;
  private final String remote;
  private final Options options;
  private final Plan plan;
  private final List<Import> runs = new ArrayList<>();
  private final List<Pair> pairs = new ArrayList<>();
  private final List<Pair> ended = new ArrayList<>();
  private final List<String> summary = new ArrayList<>();
  private final Set<String> unmatched = new TreeSet<>();

  /// What to import, and where to.
  public static final class Options {
    @Option(
        names = "--account",
        paramLabel = "ACCOUNT",
        description =
            "The account that gets the buckets; default: your own, or the only one. Swift's accounts keep their names.")
    private @Nullable String account;

    @Option(
        names = "--bucket",
        paramLabel = "NAME",
        description = "Import only this bucket; can be repeated.")
    private List<String> buckets = new ArrayList<>();

    @Option(
        names = "--skip-bucket",
        paramLabel = "NAME",
        description = "Leave this bucket out; can be repeated.")
    private List<String> skipped = new ArrayList<>();

    @Option(
        names = "--source-account",
        paramLabel = "NAME",
        description =
            "An account of Swift, as in its URLs; can be repeated. Default: all that the remote is known to reach.")
    private List<String> sourceAccounts = new ArrayList<>();

    @Option(
        names = "--no-users",
        description = "Leave out MinIO's users, groups, policies and keys.")
    private boolean noUsers;

    @Option(
        names = "--root",
        paramLabel = "NAME",
        description =
            "MinIO's root user, if the remote has another key. It becomes an owner of the account, so that its service accounts are imported.")
    private @Nullable String root;

    @Option(
        names = "--adopt-buckets",
        description =
            "Also copy into buckets that have objects, grants or lifecycle rules of their own here.")
    private boolean adoptBuckets;

    @Option(
        names = "--again",
        description =
            "Also create the buckets, settings and users that were removed here after an earlier import, and open buckets whose import has ended.")
    private boolean again;
  }

  /// A bucket of the source, and the one that gets its objects.
  ///
  /// @param sourceAccount empty for S3
  /// @param account as in Swift's URLs
  public record Pair(String sourceAccount, String sourceBucket, String account, String bucket) {}

  private SourcePlan(UserApi api, String remote, Options options) {
    this.api = api;
    this.remote = remote;
    this.options = options;
    this.plan = Plan.empty("the remote " + remote, api, Instant.now());
    unmatched.addAll(options.buckets);
    unmatched.addAll(options.skipped);
  }

  /// Compares the remote with the cluster, and changes nothing.
  ///
  /// @throws Refused with every bucket that cannot come along
  public static SourcePlan read(UserApi api, String remote, Options options) throws Refused {
    if (options.account != null && !TempAuthUser.isAccount(options.account)) {
      throw new UserMistake("--account must be what stands before the colon in the names of users");
    }
    RemoteAccounts source = api.call(SourceRequests.ACCOUNTS, new RemoteRequests.Named(remote));
    if (options.root != null && (source.kind() != RemoteKind.MINIO || options.noUsers)) {
      throw new UserMistake("--root is only for an import of MinIO's users");
    }
    SourcePlan made = new SourcePlan(api, remote, options);
    if (source.kind() == RemoteKind.SWIFT) {
      made.readSwift(
          options.sourceAccounts.isEmpty()
              ? source.accounts()
              : options.sourceAccounts.stream().distinct().toList());
    } else {
      made.readS3(source);
    }
    if (!made.unmatched.isEmpty()) {
      throw new UserMistake(
          Sheet.shown(
              "the remote " + remote + " lists no bucket " + String.join(", ", made.unmatched)));
    }
    made.plan.mustFit();
    return made;
  }

  private boolean isWanted(String bucket) {
    unmatched.remove(bucket);
    return (options.buckets.isEmpty() || options.buckets.contains(bucket))
        && !options.skipped.contains(bucket);
  }

  private Import into(String account, Optional<String> root, Import.Origin origin) throws Refused {
    runs.add(
        new Import(
            plan, new Import.Options(account, root, options.again, options.adoptBuckets), origin));
    return runs.getLast();
  }

  private void warn(String text) {
    plan.warn(Plan.NO_LINE, "remote " + remote + ": " + text);
  }

  private void readSwift(List<String> accounts) throws Refused {
    if (options.account != null && accounts.size() > 1) {
      throw new UserMistake(
          "--account takes one of Swift's accounts: name it with --source-account");
    }
    warn(
        "users are left out, because Swift does not show them: create them, or use the same Keystone");
    warn(
        "Swift does not show which objects it encrypts, so their copies are encrypted only if this cluster or their bucket encrypts all new objects: see docs/run/encryption.md");
    for (String there : accounts) {
      String here =
          options.account != null ? options.account : there.substring(there.indexOf('_') + 1);
      if (options.account == null
          && !(TempAuthUser.isAccount(here) && plan.account(here).storageName().equals(there))) {
        throw new UserMistake(
            "the account %s lacks the prefix of this cluster's accounts: name it as in Swift's URLs, or import it alone with --account"
                .formatted(Sheet.shown(there)));
      }
      RemoteApi source = new RemoteApi(api, remote, there);
      List<String> names;
      try {
        names = source.buckets(this::isWanted);
      } catch (Refused e) {
        // A project of Keystone outlives its account, or has never had one.
        if (e.status() != 404 || accounts.size() == 1 || !options.sourceAccounts.isEmpty()) {
          throw e;
        }
        warn("the account " + there + " is left out. " + e.getMessage());
        continue;
      }
      if (options.buckets.isEmpty() || !names.isEmpty()) {
        Import run = into(here, Optional.empty(), Import.Origin.SWIFT);
        pair(source, run, new ImportFromSwift(run, source).plan(names));
      }
    }
  }

  private void readS3(RemoteAccounts about) throws Refused {
    if (!options.sourceAccounts.isEmpty()) {
      throw new UserMistake("--source-account is only for Swift: in S3, the remote's key decides");
    }
    RemoteApi source = new RemoteApi(api, remote, "");
    if (about.kind() == RemoteKind.SEAWEEDFS) {
      warn(
          "the empty objects of folders are left out if they have a content type of their own, because SeaweedFS does not list them as versions; the folders' contents come");
    }
    if (about.kind() == RemoteKind.MINIO) {
      warn(
          "MinIO does not list objects below 'a/' while it has an object or a version 'a', so those are left out; docs/run/migrate.md says how to find them");
    }
    Optional<IamExport> people = people(source, about);
    if (options.root != null && !(people.isPresent() && people.get().hasRoot(options.root))) {
      throw new UserMistake(
          "--root: the remote shows no service account of a root user "
              + Sheet.shown(options.root));
    }
    String root = Objects.requireNonNullElse(options.root, about.login());
    Import run =
        into(
            new DefaultAccount(api).or(options.account),
            people.filter(export -> export.hasRoot(root)).map(any -> root),
            Import.Origin.S3);
    List<String> names =
        new ImportFromS3(run, source, about.kind()).plan(source.buckets(this::isWanted));
    pair(source, run, names);
    if (people.isPresent()) {
      warn(
          "the remote's own access key is not imported. If programs use the key "
              + about.login()
              + ", add it with 'martlet keys import'");
      ImportedUsers.planAll(run, people.get(), Set.copyOf(names));
    }
  }

  private Optional<IamExport> people(RemoteApi source, RemoteAccounts about) throws Refused {
    if (about.kind() != RemoteKind.MINIO) {
      warn("users, keys and quotas are left out, because the S3 API does not show them");
      return Optional.empty();
    }
    try {
      return options.noUsers
          ? Optional.empty()
          : source
              .export(MinioExport.IAM, why -> warn("users and keys are left out: " + why))
              .map(IamExport::of);
    } catch (Refused | UserMistake e) {
      throw new Refused(
          502, "MinIO's users cannot be read; --no-users leaves them out. " + e.getMessage());
    }
  }

  /// The summary names an account's users: it may be a stranger's, with the name of the source's.
  private void pair(RemoteApi source, Import run, List<String> names) throws Refused {
    String account = run.account();
    String storage = plan.account(account).storageName();
    names.forEach(name -> pairs.add(new Pair(source.account(), name, storage, name)));
    run.ended().forEach(name -> ended.add(new Pair(source.account(), name, storage, name)));
    List<String> users =
        Stream.concat(
                api.users(account).stream().map(user -> user.user()),
                api.firstUsers().configured().orElse(List.of()).stream().map(user -> user.user()))
            .filter(login -> login.startsWith(account + ":"))
            .toList();
    summary.add(
        "From %s into the account %s (its users so far: %s)"
            .formatted((remote + " " + source.account()).strip(), account, some(users)));
    summary.add("  buckets: " + some(names));
  }

  private static String some(List<String> names) {
    int shown = Math.min(names.size(), NAMES_SHOWN);
    return names.isEmpty()
        ? "none"
        : String.join(", ", names.subList(0, shown))
            + (shown < names.size() ? " and " + (names.size() - shown) + " more" : "");
  }

  /// Prints the changes, and then what cannot come along.
  public void show(boolean json, PrintWriter out, PrintWriter err) {
    if (json) {
      plan.steps().forEach(step -> out.println(step.json(false)));
      pairs.forEach(pair -> out.println(Json.text(pair)));
    } else {
      plan.steps().forEach(step -> step.print(out));
    }
    summary.forEach(line -> (json ? err : out).println(Sheet.shown(line)));
    out.flush();
    plan.warnings().forEach(warning -> err.println("martlet: warning: " + Sheet.shown(warning)));
    err.flush();
  }

  public void carryOut(PrintWriter out) throws Refused {
    for (Import run : runs) {
      run.record().begin();
    }
    List<Plan.Step> steps = plan.steps();
    for (Plan.Step step : steps) {
      plan.take(step);
    }
    out.println(
        steps.isEmpty()
            ? "No settings to change."
            : steps.size() + (steps.size() == 1 ? " change made." : " changes made."));
    out.flush();
  }

  public List<Pair> buckets() {
    return List.copyOf(pairs);
  }

  /// Those that are left out of [#buckets], because their import has ended.
  public List<Pair> ended() {
    return List.copyOf(ended);
  }
}
