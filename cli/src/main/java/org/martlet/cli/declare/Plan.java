package org.martlet.cli.declare;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.cli.user.PolicyApi;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import tools.jackson.databind.node.ObjectNode;

/// The steps that make the cluster what a file says, in their order.
///
/// - Threads: one.
final class Plan {
  /// The line of what comes from no text, but from an archive.
  static final int NO_LINE = 0;

  private final UserApi api;
  private final Declaration file;
  private final Instant now;
  private final Map<String, Account> accounts = new HashMap<>();
  private final Map<String, List<String>> plannedUsers = new HashMap<>();
  private final Map<String, Attachments> attachments = new HashMap<>();
  private final ListMultimap<Phase, Step> steps =
      MultimapBuilder.enumKeys(Phase.class).arrayListValues().build();
  private final List<String> obstacles = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /// An entry of the file.
  interface Entry {
    /// From 1.
    int line();

    /// Such as `bucket photos`.
    String subject();

    /// Compares the entry with the cluster, and changes nothing.
    void addTo(Plan plan) throws Refused;
  }

  /// When a step is made: what takes rights away comes first, and what ends that comes last.
  enum Phase {
    RESTRICT,
    USUAL,
    RELEASE
  }

  /// A change of the cluster.
  @FunctionalInterface
  interface Action {
    void run() throws Refused;
  }

  /// @param setting empty if the step creates its subject
  /// @param before in words, without secrets
  record Step(
      String subject,
      String setting,
      int line,
      List<String> before,
      List<String> after,
      Action action) {
    private String title() {
      return Sheet.shown(subject + (setting.isEmpty() ? "" : ": " + setting));
    }

    ObjectNode json(boolean isDone) {
      ObjectNode json = Json.MAPPER.createObjectNode().put("subject", subject());
      json.put("change", setting().isEmpty() ? "create" : "set");
      json.put("setting", setting().isEmpty() ? null : setting())
          .put("line", line() == NO_LINE ? null : line());
      before().forEach(json.putArray("before")::add);
      after().forEach(json.putArray("after")::add);
      return json.put("done", isDone);
    }

    void print(PrintWriter out) {
      if (setting.isEmpty()) {
        String more = after.isEmpty() ? "" : " (" + String.join(", ", after) + ")";
        out.println("+ " + title() + Sheet.shown(more));
      } else {
        out.println("~ " + title());
        only(before, after, "    - ", out);
        only(after, before, "    + ", out);
      }
    }

    private static void only(
        List<String> these, List<String> others, String mark, PrintWriter out) {
      these.stream()
          .filter(line -> !others.contains(line))
          .forEach(line -> out.println(mark + Sheet.shown(line)));
    }
  }

  private Plan(UserApi api, Declaration file, Instant now) {
    this.now = now;
    this.api = api;
    this.file = file;
  }

  /// @throws Refused with everything that is known to stand in the way
  static Plan of(Declaration file, UserApi api, Instant now) throws Refused {
    Plan plan = new Plan(api, file, now);
    for (DeclaredUser user : file.users()) {
      boolean keeps = user.membership().groups().isEmpty();
      List<String> present = keeps ? api.groupsOf(user.login()).orElse(List.of()) : List.of();
      plan.plannedUsers.put(user.login(), user.membership().after(present));
    }
    for (Entry entry : file.entries()) {
      try {
        entry.addTo(plan);
      } catch (Refused e) {
        // Rights that the caller lacks, or storage that is silent, would stop all other entries.
        if (e.status() == 401 || e.status() >= 500) {
          throw e;
        }
        plan.obstacle(entry.line(), entry.subject(), String.valueOf(e.getMessage()));
      }
    }
    plan.attachments.values().forEach(ofAccount -> ofAccount.check(plan));
    plan.mustFit();
    return plan;
  }

  /// A plan whose steps come from elsewhere.
  ///
  /// @param source in messages
  static Plan empty(String source, UserApi api, Instant now) {
    return new Plan(
        api,
        new Declaration(source, List.of(), List.of(), List.of(), List.of(), List.of(), List.of()),
        now);
  }

  /// @throws Refused with all obstacles
  void mustFit() throws Refused {
    if (!obstacles.isEmpty()) {
      throw new Refused(
          409,
          "nothing was changed, because %s does not fit the cluster:\n  %s"
              .formatted(file.source(), String.join("\n  ", obstacles)));
    }
  }

  void take(Step step) throws Refused {
    try {
      step.action.run();
    } catch (Refused e) {
      throw new Refused(
          e.status(),
          "%s%s: %s%nThe changes before this one are made; repeat the command for the rest."
              .formatted(place(step.line), step.title(), e.getMessage()));
    }
  }

  UserApi api() {
    return api;
  }

  Declaration file() {
    return file;
  }

  Account account(String name) throws Refused {
    Account account = accounts.get(name);
    if (account == null) {
      account = new Account(api, name);
      accounts.put(name, account);
    }
    return account;
  }

  Instant now() {
    return now;
  }

  /// The users of the file, and its buckets of one account.
  PolicyApi.Planned planned(String account) {
    return new PolicyApi.Planned(
        plannedUsers,
        file.buckets().stream()
            .filter(bucket -> bucket.account().equals(account))
            .map(DeclaredBucket::name)
            .toList());
  }

  Attachments attachments(String account) throws Refused {
    Attachments found = attachments.get(account);
    if (found == null) {
      found = new Attachments(new PolicyApi(api, Optional.of(account)));
      attachments.put(account, found);
    }
    return found;
  }

  void add(Step step) {
    add(Phase.USUAL, step);
  }

  void add(Phase phase, Step step) {
    steps.put(phase, step);
  }

  void obstacle(int line, String subject, String text) {
    obstacles.add((line == NO_LINE ? "" : "line " + line + ": ") + subject + ": " + text);
  }

  void warn(int line, String text) {
    warnings.add(place(line) + text);
  }

  /// What a message about a line begins with.
  String place(int line) {
    return line == NO_LINE ? "" : file.source() + ": line " + line + ": ";
  }

  List<Step> steps() {
    return List.copyOf(steps.values());
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }
}
