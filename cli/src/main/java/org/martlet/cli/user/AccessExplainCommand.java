package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.GivenBucket;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.auth.policy.AccessRequests;
import org.martlet.proxyserver.auth.policy.Explainer.Explanation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet access explain`.
@Command(
    name = "explain",
    mixinStandardHelpOptions = true,
    description = {
      "Tell whether somebody may do something, and which rule decides it.",
      "Log in as an owner of the bucket's account, with $ST_USER and $ST_KEY. If you can read the cluster's files, you need not log in."
    },
    footer = {
      "",
      "martlet access explain photos/cat.jpg --user test:tester3 --do s3:GetObject",
      "",
      UserCommand.EXIT_CODES
    })
final class AccessExplainCommand extends UserCommand {
  @Mixin private OperatorLogin login = new OperatorLogin();

  @Parameters(
      paramLabel = GivenBucket.LABEL + "[/KEY]",
      description =
          "An object, a bucket alone, or / for the list of buckets. If the path begins with a slash, its first part is the bucket, never the account.")
  private String path = "";

  @Option(
      names = "--user",
      paramLabel = "WHO",
      description = "Required: [ACCOUNT:]USER, an access key, or \"*\" for anonymous requests.")
  private String who = "";

  @Option(
      names = "--do",
      required = true,
      paramLabel = "ACTION",
      description = "The action, as policies name it, e.g. s3:GetObject.")
  private String action = "";

  @Option(
      names = "--with",
      paramLabel = "KEY=VALUE",
      description =
          "Values of condition keys and variables, e.g. aws:SourceIp=192.0.2.7; default: address"
              + " and TLS of this command.")
  private List<String> facts = new ArrayList<>();

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description =
          "Assume that a provider's rule puts the user in this group, or that the user has this Keystone role.")
  private List<String> groups = new ArrayList<>();

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      description = "Assume that the user also has this identity policy.")
  private List<String> policies = new ArrayList<>();

  @Option(
      names = "--account",
      paramLabel = "ACCOUNT",
      description = "The account of the bucket; default: your own, or the only one.")
  private @Nullable String account;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  Login login() {
    return login;
  }

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    if (who.isEmpty()) {
      throw new UserMistake("whose rights? Say --user WHO");
    }
    if (!path.startsWith("/")) {
      resolve(new DefaultAccount(api));
    }
    Optional<String> named =
        account != null || api.isCluster()
            ? Optional.of(new DefaultAccount(api).or(account))
            : Optional.empty();
    var question =
        new AccessRequests.Question(path, named, "", who, action, facts, groups, policies);
    JsonNode answer = api.callAsSent(AccessRequests.EXPLAIN, question, None.NONE);
    if (json) {
      out.println(answer);
      return;
    }
    Explanation verdict = api.read(answer, Explanation.class);
    out.println((verdict.isAllowed() ? "allowed: " : "denied: ") + Sheet.shown(verdict.rule()));
  }

  /// Turns the path into `/BUCKET/KEY`. In `a/b`, `a` is an account if it has the bucket `b`.
  private void resolve(DefaultAccount accounts) throws UserApi.Refused {
    String rest = path.replaceFirst("^s3://", "");
    String[] names = rest.split("/", 3);
    if (rest.equals(path)
        && names.length > 1
        && !names[1].isEmpty()
        && accounts.hasBucket(names[0], names[1])) {
      Optional<String> usual = account == null ? accounts.find() : Optional.of(account);
      if (usual.isPresent() && accounts.hasBucket(usual.get(), names[0])) {
        throw new UserMistake(
            Sheet.shown(
                names[0] + " is an account and a bucket: write /BUCKET/KEY, with --account"));
      }
      String shown = StorageAccounts.ifTold(accounts.api()).shown(names[0]);
      account = GivenBucket.parse(shown + "/" + names[1], account).account().orElseThrow();
      rest = rest.substring(names[0].length() + 1);
    }
    path = "/" + rest;
  }
}
