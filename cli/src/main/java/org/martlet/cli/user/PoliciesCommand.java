package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.CommandGroup;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.auth.api.PolicyRequests.Policy;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.rights.OwnUsers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet policies`.
@Command(
    name = "policies",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Manage identity policies: what the users and groups of an account may do.",
      "Owners manage those of their account, operators all. Every account has readonly, readwrite and writeonly."
    },
    subcommands = {
      PoliciesCommand.ListCommand.class,
      PoliciesCommand.ShowCommand.class,
      PoliciesCommand.SetCommand.class,
      PoliciesCommand.AttachCommand.class,
      PoliciesCommand.DetachCommand.class,
      PoliciesCommand.RemoveCommand.class,
      PoliciesCommand.ImportCommand.class,
      PoliciesCommand.ResetCommand.class
    })
public final class PoliciesCommand extends CommandGroup {
  /// A command about the policies of one account.
  abstract static class OfAccount extends LoginCommand {
    @Option(
        names = "--account",
        paramLabel = "ACCOUNT",
        description =
            "What stands before the colon in the names of its users; default: your own, or the only one.")
    private @Nullable String account;

    abstract void run(PolicyApi policies, PrintWriter out) throws Refused;

    Optional<String> impliedAccount() {
      return Optional.empty();
    }

    @Override
    final void run(UserApi api, PrintWriter out) throws Refused {
      Optional<String> whose = Optional.ofNullable(account).or(this::impliedAccount);
      if (whose.isEmpty() && api.isCluster()) {
        whose = Optional.of(new DefaultAccount(api).or(null));
      }
      run(new PolicyApi(api, whose), out);
    }

    /// @param warns whether to print the warnings of the document's reader, and of the cluster
    final Policy set(PolicyApi policies, String name, IdentityPolicy document, boolean warns)
        throws Refused {
      Policy policy = policies.set(name, document);
      if (warns) {
        Set<String> warnings = new LinkedHashSet<>(document.warnings());
        warnings.addAll(policy.warnings());
        warn(name, List.copyOf(warnings));
      }
      return policy;
    }

    final void reportHolders(Policy policy, PrintWriter out) {
      String name = policy.name();
      warn(name, policy.warnings());
      out.println(Sheet.shown(name + " is attached to " + holders(policy)));
    }
  }

  private static String holders(Policy policy) {
    List<String> all = new ArrayList<>(policy.users());
    policy.groups().forEach(group -> all.add("group " + group));
    return all.isEmpty() ? "nobody" : String.join(", ", all);
  }

  /// A command that names users and groups.
  abstract static class OfHolders extends OfAccount {
    @Option(
        names = "--user",
        paramLabel = "[ACCOUNT:]USER",
        description = "A user of the account. Can be repeated.")
    List<String> users = new ArrayList<>();

    @Option(
        names = "--group",
        paramLabel = "GROUP",
        description =
            "The account's users in this group; the account's name for all. Can be repeated.")
    List<String> groups = new ArrayList<>();

    /// A user without an account is one of the policy's account.
    final List<String> logins(PolicyApi policies) throws Refused {
      if (users.stream().allMatch(user -> user.contains(":"))) {
        return users;
      }
      String account = new DefaultAccount(policies.api()).or(policies.account().orElse(null));
      return users.stream().map(user -> user.contains(":") ? user : account + ":" + user).toList();
    }

    @Override
    final Optional<String> impliedAccount() {
      return users.stream().filter(user -> user.contains(":")).findFirst().map(OwnUsers::tenantOf);
    }
  }

  /// `martlet policies list`.
  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "List the policies, and to whom they are attached.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class ListCommand extends OfAccount {
    @Option(names = "--json", description = "Print one JSON object per line, one for each policy.")
    private boolean json;

    @Override
    void run(PolicyApi policies, PrintWriter out) throws Refused {
      if (json) {
        policies.listAsSent().path("policies").forEach(out::println);
        return;
      }
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("policy", "built in", "attached to"));
      for (Policy policy : policies.list()) {
        rows.add(List.of(policy.name(), policy.builtIn() ? "yes" : "no", holders(policy)));
      }
      out.print(new Sheet().table(rows));
    }
  }

  /// `martlet policies show`.
  @Command(
      name = "show",
      mixinStandardHelpOptions = true,
      description = "Print the document of a policy.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class ShowCommand extends OfAccount {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the policy.")
    private String name = "";

    @Option(names = "--json", description = "Print the same document in one line.")
    private boolean json;

    @Override
    void run(PolicyApi policies, PrintWriter out) throws Refused {
      JsonNode document = policies.api().json(policies.get(name).policy());
      out.println(json ? document.toString() : document.toPrettyString());
    }
  }

  /// `martlet policies set`.
  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description = "Create a policy, or replace its document.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class SetCommand extends OfAccount {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the policy.")
    private String name = "";

    @Parameters(
        index = "1",
        paramLabel = "FILE",
        description = "JSON in Amazon's policy language, without Principal; - for standard input.")
    private String file = "";

    @Override
    void run(PolicyApi policies, PrintWriter out) throws Refused {
      set(policies, name, MinioExport.one(file), true);
      out.println(Sheet.shown(name + " is set"));
    }
  }

  /// `martlet policies attach`.
  @Command(
      name = "attach",
      mixinStandardHelpOptions = true,
      description = "Give a policy to users or groups.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class AttachCommand extends OfHolders {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the policy.")
    private String name = "";

    @Override
    void run(PolicyApi policies, PrintWriter out) throws Refused {
      reportHolders(policies.attach(name, logins(policies), groups), out);
    }
  }

  /// `martlet policies detach`.
  @Command(
      name = "detach",
      mixinStandardHelpOptions = true,
      description = "Take a policy from users or groups.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class DetachCommand extends OfHolders {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the policy.")
    private String name = "";

    @Override
    void run(PolicyApi policies, PrintWriter out) throws Refused {
      reportHolders(policies.detach(name, logins(policies), groups), out);
    }
  }

  /// `martlet policies remove`.
  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description = "Remove a policy that is attached to nobody.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class RemoveCommand extends OfAccount {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the policy.")
    private String name = "";

    @Override
    void run(PolicyApi policies, PrintWriter out) throws Refused {
      policies.remove(name);
      out.println(name + " is removed");
    }
  }

  /// `martlet policies import`.
  @Command(
      name = "import",
      mixinStandardHelpOptions = true,
      description =
          "Take over MinIO's policies, in place of those with the same names. All are checked before the first is stored.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class ImportCommand extends OfAccount {
    /// Every export has these, whether or not anybody used them.
    private static final Set<String> OF_MINIO =
        Set.of("consoleAdmin", "diagnostics", "readonly", "readwrite", "writeonly");

    @Parameters(
        paramLabel = "FILE",
        description =
            "The .zip of 'mc admin cluster iam export', which also has the attachments; its policies.json; the output of 'mc admin policy info'; or NAME.json.")
    private String file = "";

    @Override
    void run(PolicyApi policies, PrintWriter out) throws Refused {
      MinioExport export = MinioExport.read(file);
      for (Map.Entry<String, IdentityPolicy> one : export.policies().entrySet()) {
        String name = one.getKey();
        boolean isBuiltIn = NamedPolicy.BUILT_IN.containsKey(name);
        // MinIO's readonly cannot list, and its users can change all three.
        String here = isBuiltIn ? "minio-" + name : name;
        Set<String> users = export.users().get(name);
        Set<String> groups = export.groups().get(name);
        boolean isAttached = !users.isEmpty() || !groups.isEmpty();
        Policy policy = set(policies, here, one.getValue(), isAttached || !OF_MINIO.contains(name));
        out.println(Sheet.shown(here + " is imported"));
        if (isAttached) {
          String account = policy.account();
          reportHolders(
              policies.attach(
                  here, users.stream().map(user -> account + ":" + user).toList(), groups),
              out);
        }
      }
      export
          .disabled()
          .forEach(
              holder ->
                  warn(
                      holder,
                      List.of(
                          "it has no rights at MinIO, and gets only policies that allow nothing: disable it here, too.")));
    }
  }

  /// `martlet policies reset`.
  @Command(
      name = "reset",
      mixinStandardHelpOptions = true,
      description =
          "Drop all policies of an account if they cannot be read any more; for operators.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class ResetCommand extends OfAccount {

    @Override
    void run(PolicyApi policies, PrintWriter out) throws Refused {
      policies.reset();
      out.println("The account has only the built-in policies now, attached to nobody.");
    }
  }
}
