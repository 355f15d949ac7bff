package org.martlet.proxyserver.auth.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.keystore.KeyDocument;
import org.martlet.storageservice.keystore.KeyMaintenance;
import org.martlet.storageservice.keystore.KeyMaintenance.Result;
import org.martlet.storageservice.keystore.KeyProblem;
import org.martlet.storageservice.keystore.KeyServices;
import org.martlet.storageservice.keystore.LockedBuckets;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.ScopeKeyId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The operators' API for scope keys, at `/api/v1/encryption`. The sender is known. No response has
/// an unwrapped key, and only a backup has wrapped ones.
///
/// @param services empty without a master key
public record EncryptionRequests(Optional<KeyServices> services, LockedBuckets locks)
    implements Filter.Next {
  public static final String PATH = "/api/v1/encryption";

  /// The most keys that one request erases.
  public static final int MAX_ERASED = 500;

  private static final Set<String> QUESTIONS = Set.of("", "/keys", "/check");

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    Principal by = request.manager("encryption");
    String verb = request.rawPath().substring(PATH.length());
    boolean asks = QUESTIONS.contains(verb);
    if (!(asks ? by.readsAllAccounts() : by.isResellerAdmin())) {
      throw new ApiException(
          403, "Only operators, members of .reseller_admin, may manage encryption keys.");
    }
    String method = asks ? "GET" : "POST";
    if (!request.method().equals(method)) {
      throw JsonApi.notAllowed(method);
    }
    KeyServices keys =
        services.orElseThrow(
            () ->
                new ApiException(409, "Encryption is off: this proxy has no key in [encryption]."));
    try {
      return JsonApi.answer(200, new Exchange(request, keys, locks).answer(verb));
    } catch (KeyProblem problem) {
      request.audit().because(problem.text());
      throw new ApiException(409, problem.text());
    } catch (Failure failure) {
      throw new ApiException(
          503, "Too few storage servers answer for the scope keys: see 'martlet status'.");
    }
  }

  private record Exchange(RequestContext request, KeyServices keys, LockedBuckets locks) {
    Map<String, ?> answer(String verb) throws IOException, InterruptedException {
      return switch (verb) {
        case "" -> overview();
        case "/keys" -> page(keys.maintenance().list(after()), this::described);
        case "/check" -> page(keys.maintenance().check(after()), this::described);
        case "/backup" -> backup();
        case "/rewrap" -> rewrap();
        case "/rotate" -> rotate();
        case "/erase" -> erase();
        case "/restore" -> restore();
        default -> throw new ApiException(404);
      };
    }

    private String after() {
      String after = QueryString.parse(request.received().rawQuery()).getOr("after", "");
      if (!after.matches("[0-9a-z/]{0,200}")) {
        throw ApiException.badRequest("after must be the next of the previous page.");
      }
      return after;
    }

    private Map<String, ?> overview() throws InterruptedException {
      keys.lookNow();
      EncryptionConfig config = keys.config();
      Map<String, String> versions = new TreeMap<>();
      keys.watch()
          .versions()
          .forEach((master, version) -> versions.put(master.toString(), version));
      return Map.of(
          "key", config.key().toString(),
          "objects", Ascii.toLowerCase(config.objects().name()),
          "scope", Ascii.toLowerCase(config.scope().name()),
          "accounts", new TreeSet<>(config.accounts().keySet()),
          "newest_versions", versions,
          "problems", keys.watch().problems());
    }

    private Map<String, ?> backup() throws IOException, InterruptedException {
      JsonApi.body(request, Set.of(), "no field");
      request.audit().changes("encryption:Backup", "");
      return page(
          keys.maintenance().list(after()),
          result ->
              described(result).set("document", result.key().map(KeyDocument::json).orElse(null)));
    }

    private Map<String, ?> rewrap() throws IOException, InterruptedException {
      JsonApi.body(request, Set.of(), "no field");
      request.audit().changes("encryption:Rewrap", "");
      List<String> problems = after().isEmpty() ? keys.maintenance().beginRewrap() : List.of();
      Map<String, Object> page =
          new HashMap<>(page(audited(keys.maintenance().rewrap(after())), this::described));
      page.put("problems", problems);
      return page;
    }

    private Map<String, ?> rotate() throws IOException, InterruptedException {
      JsonNode fields = JsonApi.body(request, Set.of("account", "all"), "account or all");
      if (JsonApi.isTrue(fields, "all") == fields.has("account")) {
        throw ApiException.badRequest("Name either an account, or all.");
      }
      Optional<String> account =
          fields.has("account") ? Optional.of(account(fields)) : Optional.empty();
      request.audit().changes("encryption:Rotate", "/" + account.orElse(""));
      List<String> scopes = keys.maintenance().rotate(account, after());
      request.audit().detail("scopes", scopes.size());
      return Map.of(
          "scopes",
          scopes.size(),
          "next",
          scopes.size() < KeyMaintenance.PAGE ? "" : scopes.getLast());
    }

    private Map<String, ?> erase() throws IOException, InterruptedException {
      JsonNode fields = JsonApi.body(request, Set.of("account", "ids"), "account and ids");
      String account = account(fields);
      JsonNode given = fields.path("ids");
      List<ScopeKeyId> ids =
          given
              .valueStream()
              .flatMap(id -> ScopeKeyId.parse(id.stringValue("")).stream())
              .distinct()
              .toList();
      if (!given.isArray() || ids.size() != given.size() || ids.size() > MAX_ERASED) {
        throw ApiException.badRequest(
            "ids must list up to " + MAX_ERASED + " different scope keys.");
      }
      request.audit().changes("encryption:Erase", "/" + account);
      if (ids.isEmpty()) {
        request.audit().changesNothing();
      }
      locks.requireNone(account);
      return changed(keys.maintenance().erase(account, ids));
    }

    private Map<String, ?> restore() throws IOException, InterruptedException {
      JsonNode fields = JsonApi.body(request, Set.of("document", "erased"), "document and erased");
      KeyDocument saved;
      try {
        saved =
            KeyDocument.parse("The document", fields.path("document").toString().getBytes(UTF_8));
      } catch (KeyProblem problem) {
        throw ApiException.badRequest(problem.text() + ".");
      }
      request.audit().changes("encryption:Restore", "/" + saved.scope().account());
      return changed(keys.maintenance().restore(saved, JsonApi.isTrue(fields, "erased")));
    }

    private static String account(JsonNode fields) {
      return JsonApi.text(fields, "account")
          .filter(name -> name.matches("[^./\\p{Cntrl}][^/\\p{Cntrl}]{0,1023}"))
          .orElseThrow(
              () ->
                  ApiException.badRequest(
                      "Name the account as storage URLs do, such as AUTH_acme."));
    }

    private Map<String, ?> changed(List<Result> results) {
      return Map.of("keys", audited(results).stream().map(this::described).toList());
    }

    private List<Result> audited(List<Result> results) {
      request
          .audit()
          .detail("changed", results.stream().filter(Result::isChanged).map(Result::id).toList())
          .detail("failed", results.stream().filter(one -> one.problem().isPresent()).count());
      return results;
    }

    private static Map<String, ?> page(List<Result> results, Function<Result, ObjectNode> form) {
      return Map.of(
          "keys",
          results.stream().map(form).toList(),
          "next",
          results.size() < KeyMaintenance.PAGE ? "" : results.getLast().id().text());
    }

    private ObjectNode described(Result result) {
      ObjectNode fields = JsonMapper.shared().createObjectNode();
      fields.put("id", result.id().text()).put("changed", result.isChanged());
      result.problem().ifPresent(problem -> fields.put("problem", problem));
      if (result.key().isPresent()) {
        KeyDocument key = result.key().get();
        fields
            .put("account", key.scope().account())
            .put("scope", key.scope().toString())
            .put("created", key.created().toString())
            .put("erased", key.isErased())
            .put("wanted_master", keys.config().masterOf(key.scope()).toString());
        key.wrapped()
            .ifPresent(
                one -> fields.put("master", one.master().toString()).put("version", one.version()));
      }
      return fields;
    }
  }
}
