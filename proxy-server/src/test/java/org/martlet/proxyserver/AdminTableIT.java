package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Seeds;
import org.martlet.proxyserver.admin.AdminErrors;
import org.martlet.proxyserver.admin.ApiError;
import tools.jackson.databind.JsonNode;

/// What holds for every operation of the admin API.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AdminTableIT {
  private static final String USER =
      "[[tempauth.user]]\naccount = '%s'\nuser = '%s'\nkey = 'testing'\ngroups = ['%s']\n";
  private static final String MEMBER = "test:member";
  private static final String OWNER = "test:tester";
  private static final String STRANGER = "other:owner";
  private static final String READER = "ops:reader";
  private static final String OPERATOR = "ops:root";

  /// Who lacks each right where the account `test` is concerned.
  private static final Map<String, List<String>> LACKING =
      Map.of(
          "grantee",
          List.of(MEMBER, STRANGER),
          "user",
          List.of(MEMBER, STRANGER),
          "owner_or_reader",
          List.of(MEMBER, STRANGER),
          "owner",
          List.of(MEMBER, STRANGER, READER),
          "observer",
          List.of(MEMBER, STRANGER, OWNER),
          "reader",
          List.of(MEMBER, STRANGER, OWNER),
          "operator",
          List.of(MEMBER, STRANGER, OWNER, READER));

  /// They concern nobody but the sender.
  private static final Set<String> FOR_ALL =
      Set.of("/api/v1/openapi.json", "/api/v1/identity", "/api/v1/password");

  private static final Map<String, String> NAMES =
      Map.ofEntries(
          Map.entry("account", "test"),
          Map.entry("of", "test"),
          Map.entry("user", "test:ann"),
          Map.entry("access_key_id", "A-NEW-KEY"),
          Map.entry("subject", "test:ann"),
          Map.entry("path", "/photos"),
          Map.entry("secret_access_key", "a-secret-that-is-long-enough"),
          Map.entry("number", "1"),
          Map.entry("at", "2020-01-01T00:00:00Z"),
          Map.entry("to", "2020-01-01T00:00:00Z"));

  private static final List<String> TEXTS =
      List.of(
          "",
          "test",
          "AUTH_test",
          "test:ann",
          "photos",
          "/photos",
          "true",
          "1",
          "-1",
          "99999999999",
          ".",
          "..",
          ":",
          "a:",
          "%2F",
          "%00",
          "%0A",
          "%FF",
          "%25",
          "%F0%9F%90%A6",
          "x".repeat(1100));
  private static final List<String> VALUES =
      List.of(
          "null",
          "true",
          "0",
          "-1",
          "1.5",
          "1e99",
          "99999999999999999999",
          "[]",
          "[null]",
          "[1]",
          "{}",
          "{\"a\":null}",
          "{\"a\":[1]}",
          "\"\\ud800\"",
          "[".repeat(2000));

  private final Map<String, String> tokens = new HashMap<>();
  private ProxyFixture proxy;
  private String ownersKey;
  private List<DescribedOperation> operations;

  @BeforeAll
  void start() throws Exception {
    proxy =
        new ProxyFixture(
            USER.formatted("test", "member", "staff")
                + USER.formatted("other", "owner", ".admin")
                + USER.formatted("ops", "reader", ".reseller_reader")
                + USER.formatted("ops", "root", ".reseller_admin"));
    for (String user : List.of(MEMBER, OWNER, STRANGER, READER, OPERATOR)) {
      tokens.put(user, proxy.token(user, "testing"));
    }
    operations = DescribedOperation.in(DescribedOperation.documentOf(proxy));
    assertThat(ask(OWNER, "PUT", "/v1/AUTH_test/photos", "").statusCode()).isEqualTo(201);
    ownersKey =
        Json.MAPPER
            .readTree(ask(OWNER, "POST", "/api/v1/keys", "").body())
            .get("access_key_id")
            .asString();
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  List<DescribedOperation> operations() {
    return operations;
  }

  private HttpResponse<String> ask(String user, String method, String target, String body)
      throws Exception {
    return proxy.ask(
        method, target, body, "X-Auth-Token", tokens.get(user), "Accept", "application/json");
  }

  private static String code(HttpResponse<String> error) {
    return error.statusCode() < 400
        ? ""
        : Json.MAPPER.readValue(error.body(), ApiError.class).code();
  }

  private static String path(DescribedOperation operation, UnaryOperator<String> value) {
    return Pattern.compile("\\{(\\w+)}")
        .matcher(operation.path())
        .replaceAll(name -> value.apply(name.group(1)));
  }

  private static String validBody(JsonNode schema) {
    if (schema.has("additionalProperties")) {
      return Json.text(
          Map.of(
              "Version",
              "2012-10-17",
              "Statement",
              List.of(Map.of("Effect", "Allow", "Action", "s3:*", "Resource", "*"))));
    }
    Map<String, Object> fields = new HashMap<>(NAMES);
    fields.put("groups", List.of());
    return Json.text(Maps.filterKeys(fields, schema.path("properties")::has));
  }

  @ParameterizedTest
  @MethodSource("operations")
  void refusesEverybodyWithoutItsRight(DescribedOperation operation) throws Exception {
    UnaryOperator<String> value =
        name -> name.equals("id") ? ownersKey : NAMES.getOrDefault(name, "photos");
    QueryString query = QueryString.empty();
    operation.query().stream()
        .filter(one -> one.has("required") || NAMES.containsKey(one.path("name").asString()))
        .map(one -> one.path("name").asString())
        .forEach(name -> query.add(name, value.apply(name)));
    String target = path(operation, value) + "?" + query;
    String body = validBody(operation.request());

    assertThat(proxy.ask(operation.method(), target, body).statusCode()).isEqualTo(401);
    assertThat(proxy.ask(operation.method(), target, body, "X-Auth-Token", "wrong").statusCode())
        .isEqualTo(401);
    if (FOR_ALL.contains(operation.path())) {
      return;
    }
    if (operation.path().contains("/keys/{id}")) {
      anotherUsersKeyCountsAsMissing(operation);
      return;
    }
    for (String user : LACKING.get(operation.text("x-martlet-right"))) {
      proxy.audited.clear();
      HttpResponse<String> response = ask(user, operation.method(), target, body);
      if (target.contains(ownersKey) && code(response).equals("NoSuchKey")) {
        // Others do not even learn that the key exists.
        assertThat(ask(OWNER, "GET", "/api/v1/keys/" + ownersKey, "").body())
            .contains("\"disabled\":false");
        continue;
      }
      assertThat(code(response))
          .as("%s to %s: %s", operation, user, response.body())
          .isEqualTo("AccessDenied");
      assertThat(proxy.audited).anyMatch(entry -> user.equals(entry.get("user")));
    }
  }

  private void anotherUsersKeyCountsAsMissing(DescribedOperation operation) throws Exception {
    String id =
        Json.MAPPER
            .readTree(ask(OWNER, "POST", "/api/v1/keys", "").body())
            .required("access_key_id")
            .asString();
    boolean creates = operation.method().equals("PUT");
    String body =
        creates ? Json.text(Map.of("user", OWNER, "secret_access_key", "a secret key")) : "";
    for (String user : LACKING.get(operation.text("x-martlet-right"))) {
      assertThat(code(ask(user, operation.method(), path(operation, name -> id), body)))
          .isEqualTo(creates ? "AccessDenied" : "NoSuchKey");
    }
  }

  @Test
  void anOperationThatChangesSomethingIsNoGetAndNotForReaders() {
    assertThat(operations)
        .filteredOn(one -> one.about().has("x-martlet-audit"))
        .noneMatch(
            one ->
                one.method().equals("GET")
                    || one.text("x-martlet-right").matches(".*reader|observer"));
    assertThat(operations)
        .filteredOn(one -> one.method().matches("PUT|DELETE"))
        .allMatch(one -> one.about().has("x-martlet-audit"));
  }

  @Test
  void onlyOldRoutesKeepTheirHabits() throws Exception {
    assertThat(ask(OWNER, "GET", "/api/v1/identity/?typo=1", "").statusCode()).isEqualTo(200);
    assertThat(code(ask(OWNER, "GET", "/api/v1/openapi.json?typo=1", "")))
        .isEqualTo("InvalidRequest");
    assertThat(code(proxy.ask("GET", "/api/v1/openapi.json", ""))).isEqualTo("Unauthenticated");
    assertThat(code(ask(OWNER, "GET", "/api/v1/openapi.json/", ""))).isEqualTo("NotFound");
    var old =
        proxy.ask("GET", "/api/v1/identity", "", "Accept", "application/json, text/plain, */*");
    assertThat(old.body()).startsWith("This needs a valid token");
    assertThat(old.headers().firstValue(AdminErrors.HEADER)).hasValue("Unauthenticated");
  }

  @Test
  void noRequestMakesTheProxyFail() throws Exception {
    Map<String, String> failed = new TreeMap<>();
    for (long seed : Seeds.from(1, 15, 15)) {
      Random random = new Random(seed);
      for (DescribedOperation operation : operations) {
        String method = (random.nextInt(10) == 0 ? pick(random, operations) : operation).method();
        String target = randomTarget(random, operation);
        String body = randomBody(random, operation);
        if (code(ask(OPERATOR, method, target, body)).equals("InternalError")) {
          failed.put(
              operation.toString(), "seed %s: %s %s %s".formatted(seed, method, target, body));
        }
      }
    }
    assertThat(failed).isEmpty();
  }

  @Test
  void anEmptyAccountInAQueryIsRefused() throws Exception {
    var response = ask(OPERATOR, "PUT", "/api/v1/remotes/far/grants?account=&bucket=photos", "");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("is empty");
  }

  private static String randomText(Random random, String name) {
    return random.nextBoolean() ? NAMES.getOrDefault(name, "photos") : pick(random, TEXTS);
  }

  private static String randomTarget(Random random, DescribedOperation operation) {
    return path(operation, name -> randomText(random, name))
        + (random.nextInt(10) == 0 ? "/" + pick(random, TEXTS) : "")
        + operation.query().stream()
            .filter(one -> random.nextInt(10) < (one.has("required") ? 9 : 5))
            .map(one -> one.path("name").asString())
            .map(name -> name + "=" + randomText(random, name))
            .collect(Collectors.joining("&", "?", ""));
  }

  private static String randomBody(Random random, DescribedOperation operation) {
    return random.nextInt(10) == 0
        ? pick(random, VALUES)
        : operation
            .request()
            .path("properties")
            .propertyStream()
            .filter(field -> random.nextInt(3) > 0)
            .map(
                field ->
                    Json.text(field.getKey())
                        + ":"
                        + randomValue(random, field.getKey(), field.getValue()))
            .collect(Collectors.joining(",", "{", "}"));
  }

  /// Most are of the right type, and so reach the handler.
  private static String randomValue(Random random, String name, JsonNode schema) {
    String text = Json.text(PercentCoding.decodeLeniently(randomText(random, name)));
    return switch (random.nextInt(5) == 0 ? "" : schema.path("type").asString("")) {
      case "string" -> text;
      case "array" -> "[" + text + "]";
      case "boolean" -> Boolean.toString(random.nextBoolean());
      case "integer" -> Long.toString(random.nextLong() >> random.nextInt(64));
      default -> pick(random, VALUES);
    };
  }

  private static <T> T pick(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
