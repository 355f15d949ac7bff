package org.martlet.proxyserver.auth.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.google.common.base.Ascii;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.json.Shape;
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
import org.martlet.storageservice.keystore.Wrapped;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.Scope;
import org.martlet.storageservice.scope.ScopeKeyId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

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

  /// @param newestVersions by master key, as far as they are known
  public record Overview(
      String key,
      String objects,
      String scope,
      List<String> accounts,
      Map<String, String> newestVersions,
      List<String> problems) {}

  /// What a proxy says about a scope key. Of one that it cannot read, it knows only the problem.
  ///
  /// @param account an empty text for a key of the whole cluster
  /// @param document only in a backup
  @JsonInclude(Include.NON_ABSENT)
  public record ListedKey(
      String id,
      boolean changed,
      Optional<String> problem,
      Optional<String> account,
      Optional<String> scope,
      Optional<Instant> created,
      Optional<Boolean> erased,
      Optional<String> wantedMaster,
      Optional<String> master,
      Optional<String> version,
      @Nullable JsonNode document) {
    public boolean belongsTo(String name) {
      return account.orElse("").equals(name);
    }

    public boolean wasErased() {
      return erased.orElse(false);
    }

    public boolean hasMaster() {
      return master.isPresent();
    }

    /// @param newest see [Overview#newestVersions]
    public boolean needsRewrap(Map<String, String> newest) {
      Optional<String> latest = master.map(newest::get).or(() -> version);
      return hasMaster() && !(master.equals(wantedMaster) && latest.equals(version));
    }
  }

  /// @param next an empty text on the last page
  /// @param problems of no single key; only a rewrap tells them
  @JsonInclude(Include.NON_ABSENT)
  public record Page(List<ListedKey> keys, String next, Optional<List<String>> problems) {}

  public record Changed(List<ListedKey> keys) {}

  @JsonInclude(Include.NON_DEFAULT)
  public record Rotate(@OrEmpty String account, @OrEmpty boolean all) {}

  /// @param next an empty text on the last page
  public record Rotated(int scopes, String next) {}

  public record Erase(@OrEmpty String account, List<String> ids) {}

  /// @param erased whether to undo an erasure
  public record Restore(@OrEmpty boolean erased, @Nullable JsonNode document) {}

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
    Record answer(String verb) throws IOException, InterruptedException {
      return switch (verb) {
        case "" -> overview();
        case "/keys" -> page(keys.maintenance().list(after()), false, Optional.empty());
        case "/check" -> page(keys.maintenance().check(after()), false, Optional.empty());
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

    private Overview overview() throws InterruptedException {
      keys.lookNow();
      EncryptionConfig config = keys.config();
      Map<String, String> versions = new TreeMap<>();
      keys.watch()
          .versions()
          .forEach((master, version) -> versions.put(master.toString(), version));
      return new Overview(
          config.key().toString(),
          Ascii.toLowerCase(config.objects().name()),
          Ascii.toLowerCase(config.scope().name()),
          config.accounts().keySet().stream().sorted().toList(),
          versions,
          keys.watch().problems());
    }

    private Page backup() throws IOException, InterruptedException {
      JsonApi.body(request, Set.of(), "no field");
      request.audit().changes("encryption:Backup", "");
      return page(keys.maintenance().list(after()), true, Optional.empty());
    }

    private Page rewrap() throws IOException, InterruptedException {
      JsonApi.body(request, Set.of(), "no field");
      request.audit().changes("encryption:Rewrap", "");
      List<String> problems = after().isEmpty() ? keys.maintenance().beginRewrap() : List.of();
      return page(audited(keys.maintenance().rewrap(after())), false, Optional.of(problems));
    }

    private Rotated rotate() throws IOException, InterruptedException {
      JsonNode fields = JsonApi.body(request, Shape.names(Rotate.class), "account or all");
      Rotate asked = JsonApi.read(fields, Rotate.class, JsonApi::notTexts);
      if (asked.all == fields.has("account")) {
        throw ApiException.badRequest("Name either an account, or all.");
      }
      Optional<String> account = asked.all ? Optional.empty() : Optional.of(checked(asked.account));
      request.audit().changes("encryption:Rotate", "/" + account.orElse(""));
      List<String> scopes = keys.maintenance().rotate(account, after());
      request.audit().detail("scopes", scopes.size());
      return new Rotated(
          scopes.size(), scopes.size() < KeyMaintenance.PAGE ? "" : scopes.getLast());
    }

    private Changed erase() throws IOException, InterruptedException {
      JsonNode fields = JsonApi.body(request, Shape.names(Erase.class), "account and ids");
      Erase asked = JsonApi.read(fields, Erase.class, field -> notIds());
      String account = checked(asked.account);
      List<ScopeKeyId> ids =
          asked.ids.stream().flatMap(id -> ScopeKeyId.parse(id).stream()).distinct().toList();
      if (ids.size() != asked.ids.size() || ids.size() > MAX_ERASED) {
        throw notIds();
      }
      request.audit().changes("encryption:Erase", "/" + account);
      if (ids.isEmpty()) {
        request.audit().changesNothing();
      }
      locks.requireNone(account);
      return changed(keys.maintenance().erase(account, ids));
    }

    private Changed restore() throws IOException, InterruptedException {
      Restore asked = JsonApi.body(request, Restore.class, "document and erased");
      KeyDocument saved;
      try {
        saved = KeyDocument.parse("The document", String.valueOf(asked.document).getBytes(UTF_8));
      } catch (KeyProblem problem) {
        throw ApiException.badRequest(problem.text() + ".");
      }
      request.audit().changes("encryption:Restore", "/" + saved.scope().account());
      return changed(keys.maintenance().restore(saved, asked.erased));
    }

    private static ApiException notIds() {
      return ApiException.badRequest(
          "ids must list up to " + MAX_ERASED + " different scope keys.");
    }

    private static String checked(String account) {
      if (!account.matches("[^./\\p{Cntrl}][^/\\p{Cntrl}]{0,1023}")) {
        throw ApiException.badRequest("Name the account as storage URLs do, such as AUTH_acme.");
      }
      return account;
    }

    private Changed changed(List<Result> results) {
      return new Changed(audited(results).stream().map(one -> described(one, false)).toList());
    }

    private List<Result> audited(List<Result> results) {
      request
          .audit()
          .detail("changed", results.stream().filter(Result::isChanged).map(Result::id).toList())
          .detail("failed", results.stream().filter(one -> one.problem().isPresent()).count());
      return results;
    }

    private Page page(List<Result> results, boolean isBackup, Optional<List<String>> problems) {
      return new Page(
          results.stream().map(one -> described(one, isBackup)).toList(),
          results.size() < KeyMaintenance.PAGE ? "" : results.getLast().id().text(),
          problems);
    }

    private ListedKey described(Result result, boolean isBackup) {
      Optional<Scope> scope = result.key().map(KeyDocument::scope);
      Optional<Wrapped> wrapped = result.key().flatMap(KeyDocument::wrapped);
      return new ListedKey(
          result.id().text(),
          result.isChanged(),
          result.problem(),
          scope.map(Scope::account),
          scope.map(Scope::toString),
          result.key().map(KeyDocument::created),
          result.key().map(KeyDocument::isErased),
          scope.map(one -> keys.config().masterOf(one).toString()),
          wrapped.map(one -> one.master().toString()),
          wrapped.map(Wrapped::version),
          isBackup ? result.key().map(KeyDocument::json).orElse(NullNode.getInstance()) : null);
    }
  }
}
