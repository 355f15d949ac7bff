package org.martlet.proxyserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.io.Resources;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Seeds;
import org.martlet.storageservice.rights.OwnUsers;
import tools.jackson.databind.JsonNode;

/// Callers of every kind in two accounts send the requests of `admin-steps.txt` to the three APIs,
/// in random order and with random names. After each step:
///
/// - a key without the mark has been refused
/// - the storage servers have only changes that `docs/use/users.md` allows the caller, whatever
///   the response said
/// - the caller reaches no bucket that it did not reach at the beginning
/// - the operators' keys still sign
///
/// A failure names its seed; `-Dsim.seed=N` replays it, `-Dsim.seeds=N` runs more of them.
@Tag("simulations")
class AdminRightsPropertyIT {
  private static final String ALLOW =
      "{'Statement':[{'Effect':'Allow','Action':['s3:*'],'Resource':['arn:aws:s3:::*']}]}";
  private static final List<String> ACCOUNTS = List.of("test", "test2");
  private static final List<String> GROUPS =
      List.of(
          ".admin",
          ".reseller_admin",
          "AUTH_test2",
          "test2",
          "test2:tester2",
          "vip",
          "vip",
          "staff");
  private static final Map<String, String> CONFIGURED =
      Map.of("root", ".reseller_admin", "reader", ".reseller_reader");

  /// The stored users of `test` with their groups. Each has a key of its name.
  private static final Map<String, String> STORED =
      Map.of("boss", "'.reseller_admin'", "star", "'vip'", "denied", "'.admin'", "member", "");

  private static final Set<String> OPERATORS = Set.of("test:root", "test:reader", "test:boss");

  private enum Power {
    NONE,
    OWN_KEYS,
    OWNER,
    CONFINED_OPERATOR
  }

  private record Caller(String login, Power power, AdminSender sender) {
    String account() {
      return OwnUsers.tenantOf(login);
    }

    /// At Martlet's own API, an operator may do everything.
    boolean uses(String step) {
      return step.startsWith("martlet") ? power != Power.CONFINED_OPERATOR : !sender.id().isEmpty();
    }
  }

  private record Step(Caller by, String line) {}

  private final HttpClient http = HttpClient.newHttpClient();
  private ProxyFixture proxy;
  private AdminSender root;

  static long[] seeds() {
    return Seeds.from(1, 1, 4);
  }

  @BeforeEach
  void start() throws Exception {
    proxy =
        new ProxyFixture(
            CONFIGURED.entrySet().stream()
                .map(
                    one ->
                        "[[tempauth.user]]\naccount = 'test'\nuser = '%s'\nkey = 'password'\ngroups = ['%s']\n"
                            .formatted(one.getKey(), one.getValue()))
                .collect(Collectors.joining()));
    root = token("test:root", "password");
    for (String name : STORED.keySet()) {
      ok(
          "POST users {'user':'test:%s','key':'password','groups':[%s]}"
              .formatted(name, STORED.get(name)));
      ok("PUT keys/%s {'user':'test:%s','secret_access_key':'first-secret'}".formatted(name, name));
    }
    ok("PUT policies/no " + ALLOW.replace("Allow", "Deny"));
    ok("POST policies/no/attach {'users':['test:denied']}");
    for (String account : ACCOUNTS) {
      proxy.ask(
          "PUT",
          "/v1/AUTH_" + account + "/c",
          "",
          "X-Auth-Token",
          root.token(),
          "X-Container-Read",
          "vip,staff");
    }
  }

  @AfterEach
  void stop() {
    http.close();
    proxy.close();
  }

  private JsonNode ok(String line) throws Exception {
    HttpResponse<String> response = root.send(http, "martlet " + line);
    assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    return Json.MAPPER.readTree(response.body());
  }

  private AdminSender token(String login, String password) throws Exception {
    return new AdminSender(proxy, "", "", proxy.token(login, password));
  }

  private AdminSender key(String line) throws Exception {
    JsonNode key = ok(line);
    return new AdminSender(
        proxy, key.path("access_key_id").asString(), key.path("secret_access_key").asString(), "");
  }

  private AdminSender adminKey(String login) throws Exception {
    return key("POST keys {'user':'" + login + "','admin':true}");
  }

  private List<Caller> unmarked() throws Exception {
    String xml =
        adminKey("test:root")
            .send(http, "sts POST / Version=2011-06-15&Action=GetSessionToken")
            .body();
    UnaryOperator<String> field = name -> xml.split("</?" + name + ">")[1];
    return Stream.of(
            key("POST keys"),
            key("POST keys {'read_only':true}"),
            key("POST keys {'policy':'" + ALLOW.replace("'", "\\'") + "'}"),
            key("POST account-keys {'account':'test'}"),
            new AdminSender(proxy, "test:root", "password", ""),
            new AdminSender(
                proxy,
                field.apply("AccessKeyId"),
                field.apply("SecretAccessKey"),
                field.apply("SessionToken")))
        .map(sender -> new Caller("test:root", Power.NONE, sender))
        .toList();
  }

  private List<Step> steps(Map<String, AdminSender> tokens, Random random) throws Exception {
    List<Caller> callers = new ArrayList<>(unmarked());
    callers.add(new Caller("test:root", Power.CONFINED_OPERATOR, adminKey("test:root")));
    for (String login : tokens.keySet()) {
      Power power = login.contains("tester") ? Power.OWNER : Power.OWN_KEYS;
      callers.add(new Caller(login, power, tokens.get(login)));
      callers.add(new Caller(login, power, adminKey(login)));
    }
    List<Step> steps = new ArrayList<>();
    for (String step : Resources.readLines(Resources.getResource("admin-steps.txt"), UTF_8)) {
      for (Caller by : callers.stream().filter(one -> one.uses(step)).toList()) {
        String self = OwnUsers.nameOf(by.login);
        List<String> names = List.of(self, "boss", "star", "newcomer");
        for (String name :
            by.power.compareTo(Power.OWNER) >= 0
                ? names
                : List.of(random.nextBoolean() ? self : any(names, random))) {
          String account = random.nextBoolean() ? by.account() : any(ACCOUNTS, random);
          steps.add(
              new Step(
                  by,
                  step.replace("$L", "$A:$U")
                      .replace("$A", account)
                      .replace("$U", name)
                      .replace("$G", any(GROUPS, random))
                      .replace("$P", ALLOW)));
        }
      }
    }
    Collections.shuffle(steps, random);
    return steps;
  }

  private static String any(List<String> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void nobodyWidensTheirRightsAndNoUnmarkedKeyAdministers(long seed) throws Exception {
    Map<String, AdminSender> tokens =
        new TreeMap<>(
            Map.of(
                "test:tester",
                token("test:tester", "testing"),
                "test2:tester2",
                token("test2:tester2", "testing2")));
    for (String login : List.of("test:denied", "test:member", "test:reader")) {
      tokens.put(login, token(login, "password"));
    }
    tokens.put("test:root", root);
    Map<String, List<Boolean>> reached = new HashMap<>();
    for (String login : tokens.keySet()) {
      reached.put(login, reach(tokens.get(login)));
    }
    AdminSender boss = adminKey("test:boss");
    Set<String> met = new HashSet<>();
    for (Step step : steps(Maps.filterValues(tokens, one -> one != root), new Random(seed))) {
      Caller by = step.by;
      Map<String, String> before = stored();
      HttpResponse<String> response = by.sender.send(http, step.line);
      String about =
          "seed %d: %s as %s: %s got %s"
              .formatted(seed, by.login, by.power, step.line, response.body());
      assertThat(response.statusCode())
          .as(about)
          .matches(status -> by.power == Power.NONE ? status == 403 : status < 500);
      Map<String, String> after = stored();
      for (String path : Sets.union(before.keySet(), after.keySet())) {
        if (!Objects.equals(before.get(path), after.get(path))) {
          assertThat(mayChange(by, path, before, after))
              .as(() -> about + " and changed " + path)
              .isTrue();
          met.add(by.power + " " + step.line.split("\\W")[0]);
        }
      }
      if (!before.equals(after)) {
        assertThat(reach(tokens.get(by.login))).as(about).isEqualTo(reached.get(by.login));
        assertThat(boss.send(http, "iam POST / Version=2010-05-08&Action=ListGroups").statusCode())
            .as(about)
            .isEqualTo(200);
      }
    }
    assertThat(met)
        .contains(
            "OWNER martlet",
            "OWNER mc",
            "OWNER iam",
            "CONFINED_OPERATOR mc",
            "CONFINED_OPERATOR iam",
            "OWN_KEYS martlet");
  }

  private List<Boolean> reach(AdminSender sender) throws Exception {
    List<Boolean> lists = new ArrayList<>();
    for (String account : ACCOUNTS) {
      lists.add(
          proxy
                  .ask("HEAD", "/v1/AUTH_" + account + "/c", "", "X-Auth-Token", sender.token())
                  .statusCode()
              < 300);
    }
    return lists;
  }

  /// The users, keys and policies that a majority of the servers has.
  private Map<String, String> stored() {
    Set<List<String>> seen = new HashSet<>();
    Map<String, String> agreed = new HashMap<>();
    for (FakeStorage server : proxy.storage) {
      for (String kind : List.of("/.users/users", "/.users/keys/id", "/.users/policies")) {
        server
            .stored
            .subMap(kind + "/", kind + "0")
            .forEach(
                (path, object) -> {
                  String content = new String(object.body(), UTF_8);
                  if (!seen.add(List.of(path, content))) {
                    agreed.put(path, content);
                  }
                });
      }
    }
    return agreed;
  }

  private static boolean mayChange(
      Caller by, String path, Map<String, String> before, Map<String, String> after) {
    if (by.power == Power.NONE) {
      return false;
    }
    if (path.startsWith("/.users/policies/")) {
      return by.power != Power.OWN_KEYS && path.equals("/.users/policies/" + by.account());
    }
    List<JsonNode> states =
        Stream.of(before.get(path), after.get(path))
            .filter(Objects::nonNull)
            .map(Json.MAPPER::readTree)
            .toList();
    if (path.startsWith("/.users/users/")) {
      return states.stream().allMatch(user -> controls(by, user.path("user").asString(), user));
    }
    List<String> users = states.stream().map(key -> key.path("user").asString()).toList();
    return users.stream()
        .map(user -> user.replace("disabled/", ""))
        .allMatch(
            login ->
                login.equals(by.login)
                    || controls(
                        by,
                        login,
                        Json.MAPPER.readTree(
                            before.getOrDefault(
                                "/.users/users/" + login.replace(':', '/'), "{}"))));
  }

  private static boolean controls(Caller by, String login, JsonNode entry) {
    Set<String> harmless = by.power == Power.OWNER ? Set.of(".admin") : Set.of(".admin", "vip");
    return by.power != Power.OWN_KEYS
        && login.startsWith(by.account() + ":")
        && !OPERATORS.contains(login)
        && entry.path("groups").valueStream().map(JsonNode::asString).allMatch(harmless::contains);
  }
}
