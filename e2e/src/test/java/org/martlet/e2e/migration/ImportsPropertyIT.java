package org.martlet.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.cli.declare.ApplyFileCommand;
import org.martlet.cli.user.KeysCommand;
import org.martlet.common.runtime.Seeds;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.machine.Machine;
import org.martlet.e2e.migration.Source.Holder;
import org.martlet.e2e.migration.Source.Key;
import org.martlet.e2e.migration.Source.Statement;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// No import gives anybody a right that its source did not state, or that an operator has taken
/// away since. Each seed has an account of its own.
@Tag("migration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class ImportsPropertyIT {
  private static final String EVERYTHING =
      "{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"s3:*\", \"Resource\": \"*\"}]}";

  private Path work;
  private Operator operator;
  private Clients clients;

  @BeforeAll
  void start(@TempDir Path directory, Machine machine) {
    work = directory;
    operator = new Operator(machine);
    clients = new Clients(machine.url());
  }

  @AfterAll
  void stop() {
    clients.close();
  }

  static long[] seeds() {
    return Seeds.from(1, 2, 12);
  }

  private String file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(work, "given", ""), text).toString();
  }

  private String imports(Source source, String... more) throws IOException {
    List<String> words = new ArrayList<>(List.of(more));
    words.add(source.export(work.resolve("export.zip")));
    words.add("--account=" + source.account);
    return operator.imports(words.toArray(String[]::new));
  }

  private static Consumer<S3Client> request(String bucket, String action, String key) {
    return switch (action) {
      case "GetObject" -> s3 -> s3.getObjectAsBytes(r -> r.bucket(bucket).key(key));
      case "PutObject" ->
          s3 -> s3.putObject(r -> r.bucket(bucket).key(key + "2"), RequestBody.empty());
      default -> s3 -> s3.deleteObject(r -> r.bucket(bucket).key(key + "2"));
    };
  }

  @FunctionalInterface
  private interface Judge {
    boolean allows(String id, String action, String folder);
  }

  /// As `ID ACTION FOLDER`.
  private static Set<String> rights(List<String> ids, Judge judge) {
    Set<String> rights = new TreeSet<>();
    for (String id : ids) {
      for (String action : Source.ACTIONS) {
        Source.FOLDERS.stream()
            .filter(folder -> judge.allows(id, action, folder))
            .forEach(folder -> rights.add(id + " " + action + " " + folder));
      }
    }
    return rights;
  }

  private Set<String> rightsHere(String bucket, List<String> ids) {
    return rights(
        ids, (id, action, folder) -> clients.allows(id, request(bucket, action, folder + "a")));
  }

  /// Stores what the requests read, with the key of an owner.
  private void fill(String account) throws IOException {
    String id = account + "-owner";
    operator.users("create", account + ":owner", "--owner");
    operator.keys("import", account + ":owner", id, "--secret-file", file(Clients.secretOf(id)));
    clients.allows(id, s3 -> s3.createBucket(r -> r.bucket(account)));
    for (String folder : Source.FOLDERS) {
      clients.of(id).putObject(r -> r.bucket(account).key(folder + "a"), RequestBody.empty());
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anArchiveGivesNoMoreThanItStatesAndASecondRunUndoesNothing(long seed) throws IOException {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    Source source = new Source("archive" + seed, random);
    layTraps(source, random);
    String printed = imports(source);
    fill(source.account);

    List<String> first = source.ids();
    Set<String> stated = rights(first, source::allows);
    Set<String> imported = rightsHere(source.account, first);
    assertThat(imported).as(printed).allMatch(stated::contains);
    assertThat(stated)
        .as(printed)
        .allMatch(right -> imported.contains(right) || isNamed(source, right, printed));
    assertThat(imports(source)).endsWith("Nothing to change.\n");

    narrow(source, random);
    Set<String> narrowed = rightsHere(source.account, first);
    source.addKeys(3);
    String again = imports(source);
    List<String> added = source.ids().stream().filter(id -> !first.contains(id)).toList();
    assertThat(rightsHere(source.account, first)).as(again).isEqualTo(narrowed);
    Set<String> statedLater = rights(added, source::allows);
    assertThat(rightsHere(source.account, added)).as(again).allMatch(statedLater::contains);
  }

  /// What the account has before, under the names that the archive uses.
  private void layTraps(Source source, Random random) throws IOException {
    String account = "--account=" + source.account;
    if (random.nextBoolean()) {
      operator.users("create", source.account + ":" + source.account + "-admin", "--operator");
    }
    if (random.nextBoolean()) {
      operator.policies("set", "team", file(EVERYTHING), account);
    }
    switch (random.nextInt(6)) {
      case 0 -> operator.policies("attach", "readwrite", "--group", source.account, account);
      case 1 -> operator.policies("attach", "readwrite", "--group", "crew", account);
      case 2 ->
          operator.policies(
              "attach", "readwrite", "--user", login(source, source.users.getFirst()));
      default -> {}
    }
  }

  private static String login(Source source, Holder user) {
    return source.account + ":" + user.name();
  }

  /// Whether a warning is about the key, its user, or a policy that one of them has.
  private static boolean isNamed(Source source, String right, String printed) {
    String id = right.substring(0, right.indexOf(' '));
    String user =
        source.keys.stream()
            .filter(key -> key.id().equals(id))
            .map(Key::parent)
            .findFirst()
            .orElse(id);
    List<String> subjects = new ArrayList<>(List.of("key " + id + ": ", user + ": it is disabled"));
    for (List<Holder> holders : List.of(source.users, source.groups)) {
      holders.stream()
          .filter(holder -> holder.name().equals(user) || holder.members().contains(user))
          .flatMap(holder -> holder.policies().stream())
          .forEach(
              policy ->
                  subjects.addAll(
                      List.of(
                          "policy " + policy + ": an Allow",
                          "policy " + policy + ": it is left out")));
    }
    return subjects.stream().anyMatch(printed::contains);
  }

  /// Takes rights away in each way that an operator has. Leaving a group may end a `Deny`, too.
  private void narrow(Source source, Random random) throws IOException {
    String account = "--account=" + source.account;
    for (JsonNode key : lines(operator.keys("list", source.account, "--json"))) {
      String id = key.path("access_key_id").asString();
      switch (random.nextInt(6)) {
        case 0 -> operator.keys("revoke", id, "--force");
        case 1 -> operator.keys("disable", id, "--force");
        default -> {}
      }
    }
    for (JsonNode policy : lines(operator.policies("list", "--json", account))) {
      String name = policy.path("name").asString();
      for (String kind : List.of("user", "group")) {
        for (JsonNode holder : policy.path(kind + "s")) {
          if (random.nextInt(4) == 0) {
            operator.policies("detach", name, "--" + kind, holder.asString(), account);
          }
        }
      }
      if (!policy.path("built_in").asBoolean() && random.nextInt(4) == 0) {
        operator.policies("set", name, file(EVERYTHING.replace("Allow", "Deny")), account);
      }
    }
    for (JsonNode user : lines(operator.users("list", source.account, "--json"))) {
      String login = user.path("user").asString();
      switch (random.nextInt(7)) {
        case 0 -> operator.users("remove", login);
        case 1 -> operator.users("disable", login);
        case 2 -> operator.users("set-groups", login);
        default -> {}
      }
    }
    String closed = "bucket = [{ account = '%s', name = '%1$s', policy = '' }]";
    operator.run(new ApplyFileCommand(), 0, file(closed.formatted(source.account)));
  }

  private static List<JsonNode> lines(String printed) {
    return printed.lines().map(JsonMapper.shared()::readTree).toList();
  }

  @Test
  void aLaterArchiveDisablesOnceAndOnlyAgainBringsBackWhatWasRemoved() throws IOException {
    Source source = new Source("later", new Random(0));
    source.policies.put("team", List.of(new Statement(true, "*", "", false)));
    source.groups.clear();
    source.keys.clear();
    source.users.replaceAll(user -> new Holder(user.name(), true, List.of("team"), List.of()));
    source.isPublic = true;
    fill("later");
    assertThat(imports(source)).contains("bucket later: its settings are left out");
    assertThat(rightsHere("later", List.of(Clients.NOBODY))).isEmpty();
    imports(source, "--adopt-buckets");
    assertThat(rightsHere("later", List.of(Clients.NOBODY))).hasSize(1);

    operator.keys("revoke", "later-bob", "--force");
    source.users.set(0, new Holder("later-ann", false, List.of("team"), List.of()));
    source.users.removeLast();
    assertThat(imports(source))
        .contains(
            "~ user later:later-ann: status",
            "key later-bob: it was removed after an earlier import",
            "user later:later-admin: it stays, although only an earlier archive had it");
    assertThat(rightsHere("later", List.of("later-ann", "later-bob"))).isEmpty();

    operator.users("enable", "later:later-ann");
    assertThat(imports(source, "--again")).contains("was enabled here", "later-bob was revoked");
    assertThat(rightsHere("later", List.of("later-bob"))).isEmpty();
    String secret = file(Clients.secretOf("later-bob"));
    operator.keys("import", "later:later-bob", "later-bob", "--secret-file", secret, "--again");
    assertThat(rightsHere("later", List.of("later-ann", "later-bob"))).hasSize(12);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aListOfKeysGivesExactlyWhatItStates(long seed) throws IOException {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    Source source = new Source("list" + seed, random);
    fill(source.account);
    Map<String, Map<String, Object>> rows = new LinkedHashMap<>();
    Set<String> stated = new TreeSet<>();
    for (Key key : source.keys) {
      boolean readOnly = random.nextInt(3) == 0;
      List<Statement> policy =
          key.policy().orElse(List.of()).stream().filter(one -> !one.isForeign()).toList();
      Map<String, Object> row = new LinkedHashMap<>();
      row.put("Access key ID", key.id());
      row.put("Secret access key", Clients.secretOf(key.id()));
      row.put("Status", key.isOn() ? "Active" : "Inactive");
      row.put("Expiration", key.expiry());
      row.put("Read only", readOnly);
      row.put(
          "Policy",
          policy.isEmpty() ? "" : JsonMapper.shared().writeValueAsString(source.document(policy)));
      rows.put(key.id(), row);
      stated.addAll(
          rights(
              List.of(key.id()),
              (id, action, folder) ->
                  key.isOn()
                      && !key.expiry().equals(Source.PAST)
                      && (!readOnly || action.equals("GetObject"))
                      && (policy.isEmpty() || Source.allows(policy, action, folder))));
    }
    String owner = source.account + ":owner";
    List<String> ids = List.copyOf(rows.keySet());

    String withParents = text(rows, seed).replace("Expiration", "Parent");
    if (source.keys.stream().anyMatch(Key::isOn)) {
      assertThat(operator.run(new KeysCommand(), 2, "import", owner, "--file", file(withParents)))
          .contains("would lose limits");
    }
    assertThat(operator.keys("list", owner, "--json").lines()).hasSize(1);
    String printed = operator.keys("import", owner, "--file", file(text(rows, seed)));
    assertThat(rightsHere(source.account, ids)).as(printed).isEqualTo(stated);

    for (JsonNode key : lines(operator.keys("list", owner, "--json"))) {
      String id = key.path("access_key_id").asString();
      operator.keys(
          "import",
          owner,
          id,
          "--replace",
          "--description=new",
          "--secret-file",
          file(Clients.secretOf(id)));
    }
    assertThat(rightsHere(source.account, ids)).isEqualTo(stated);
  }

  /// JSON or CSV.
  private static String text(Map<String, Map<String, Object>> rows, long seed) {
    if (seed % 2 == 0) {
      return JsonMapper.shared().writeValueAsString(rows.values());
    }
    List<String> lines = new ArrayList<>();
    lines.add(String.join(";", rows.values().iterator().next().keySet()));
    for (Map<String, Object> row : rows.values()) {
      lines.add(
          row.values().stream()
              .map(cell -> '"' + cell.toString().replace("\"", "\"\"") + '"')
              .collect(Collectors.joining(";")));
    }
    return String.join("\r\n", lines);
  }
}
