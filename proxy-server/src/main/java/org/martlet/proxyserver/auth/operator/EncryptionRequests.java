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
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.keystore.KeyDocument;
import org.martlet.storageservice.keystore.KeyMaintenance;
import org.martlet.storageservice.keystore.KeyMaintenance.Result;
import org.martlet.storageservice.keystore.KeyProblem;
import org.martlet.storageservice.keystore.KeyServices;
import org.martlet.storageservice.keystore.LockedBuckets;
import org.martlet.storageservice.keystore.Wrapped;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.Scope;
import org.martlet.storageservice.scope.ScopeKeyId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/// The operators' API for scope keys. No response has
/// an unwrapped key, and only a backup has wrapped ones.
///
/// @param services empty without a master key
public record EncryptionRequests(Optional<KeyServices> services, LockedBuckets locks) {
  private static final String REFUSAL =
      "Only operators, members of .reseller_admin, may manage encryption keys.";

  public static final Operation<None, None, Overview> OVERVIEW =
      read(
              "getEncryption",
              "",
              "Shows the settings of encryption, and the problems of master keys.")
          .returns(Overview.class);
  public static final Operation<After, None, Page> LIST =
      read("listScopeKeys", "/keys", "Lists the scope keys.").with(After.class).returns(Page.class);
  public static final Operation<After, None, Page> CHECK =
      read("checkScopeKeys", "/check", "Unwraps each scope key of a page.")
          .with(After.class)
          .returns(Page.class);
  public static final String OFF = "Encryption is off: this proxy has no key in [encryption].";

  public static final Operation<After, None, Page> BACKUP =
      change(
              "backUpScopeKeys",
              "/backup",
              "encryption:Backup",
              "Lists the scope keys with their stored documents.")
          .with(After.class)
          .returns(Page.class);
  public static final Operation<After, None, Page> REWRAP =
      change(
              "rewrapScopeKeys",
              "/rewrap",
              "encryption:Rewrap",
              "Wraps each scope key of a page with the newest master key.")
          .with(After.class)
          .returns(Page.class);
  public static final Operation<After, Rotate, Rotated> ROTATE =
      change(
              "rotateScopeKeys",
              "/rotate",
              "encryption:Rotate",
              "Gives the new objects of one account, or of all, new scope keys.")
          .with(After.class)
          .takes(Rotate.class)
          .returns(Rotated.class);
  public static final Operation<None, Erase, Changed> ERASE =
      change(
              "eraseScopeKeys",
              "/erase",
              "encryption:Erase",
              "Erases scope keys of an account, which makes their objects unreadable.")
          .takes(Erase.class)
          .returns(Changed.class);
  public static final Operation<None, Restore, Changed> RESTORE =
      change(
              "restoreScopeKey",
              "/restore",
              "encryption:Restore",
              "Stores a scope key from a backup.")
          .takes(Restore.class)
          .returns(Changed.class);

  /// The most keys that one request erases.
  public static final int MAX_ERASED = 500;

  public record After(@OrEmpty String after) {
    public After {
      if (!after.matches("[0-9a-z/]{0,200}")) {
        throw ApiException.badRequest("after must be the next of the previous page.");
      }
    }
  }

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

  private static Operation<None, None, None> read(String id, String verb, String summary) {
    return Operation.read(id, "GET /encryption" + verb, Right.READER, summary)
        .refusing(REFUSAL)
        .lenient();
  }

  private static Operation<None, None, None> change(
      String id, String verb, String audit, String summary) {
    return Operation.change(id, "POST /encryption" + verb, Right.OPERATOR, audit, summary)
        .refusing(REFUSAL)
        .lenient();
  }

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        route(OVERVIEW, (exchange, call) -> exchange.overview()),
        route(LIST, Exchange::list),
        route(CHECK, Exchange::check),
        route(BACKUP, Exchange::backup),
        route(REWRAP, Exchange::rewrap),
        route(ROTATE, Exchange::rotate),
        route(ERASE, Exchange::erase),
        route(RESTORE, Exchange::restore));
  }

  private interface WithKeys<P extends Record, B, R> {
    R handle(Exchange exchange, AdminCall<P, B> call) throws IOException, InterruptedException;
  }

  private <P extends Record, B, R> Route<P, B, R> route(
      Operation<P, B, R> operation, WithKeys<P, B, R> handler) {
    return operation.to(
        call -> {
          try {
            return handler.handle(new Exchange(call.request(), keys(), locks), call);
          } catch (KeyProblem problem) {
            call.request().audit().because(problem.text());
            throw new ApiException(409, problem.text());
          } catch (Failure failure) {
            throw new ApiException(
                    503, "Too few storage servers answer for the scope keys: see 'martlet status'.")
                .because(failure);
          }
        });
  }

  private KeyServices keys() {
    return services.orElseThrow(() -> new ApiException(409, OFF));
  }

  private record Exchange(RequestContext request, KeyServices keys, LockedBuckets locks) {
    private Page list(AdminCall<After, None> call) throws InterruptedException {
      return page(keys.maintenance().list(call.parameters().after), false, Optional.empty());
    }

    private Page check(AdminCall<After, None> call) throws InterruptedException {
      return page(keys.maintenance().check(call.parameters().after), false, Optional.empty());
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

    private Page backup(AdminCall<After, None> call) throws InterruptedException {
      call.changes("");
      return page(keys.maintenance().list(call.parameters().after), true, Optional.empty());
    }

    private Page rewrap(AdminCall<After, None> call) throws InterruptedException {
      call.changes("");
      List<String> problems =
          call.parameters().after.isEmpty() ? keys.maintenance().beginRewrap() : List.of();
      return page(
          audited(keys.maintenance().rewrap(call.parameters().after)),
          false,
          Optional.of(problems));
    }

    private Rotated rotate(AdminCall<After, Rotate> call) throws IOException, InterruptedException {
      Rotate asked = call.body();
      if (asked.all == call.has("account")) {
        throw ApiException.badRequest("Name either an account, or all.");
      }
      Optional<String> account = asked.all ? Optional.empty() : Optional.of(checked(asked.account));
      call.changes("/" + account.orElse(""));
      List<String> scopes = keys.maintenance().rotate(account, call.parameters().after);
      request.audit().detail("scopes", scopes.size());
      return new Rotated(
          scopes.size(), scopes.size() < KeyMaintenance.PAGE ? "" : scopes.getLast());
    }

    private Changed erase(AdminCall<None, Erase> call) throws IOException, InterruptedException {
      Erase asked = call.body();
      String account = checked(asked.account);
      List<ScopeKeyId> ids =
          asked.ids.stream().flatMap(id -> ScopeKeyId.parse(id).stream()).distinct().toList();
      if (ids.size() != asked.ids.size() || ids.size() > MAX_ERASED) {
        throw notIds();
      }
      call.changes("/" + account);
      if (ids.isEmpty()) {
        request.audit().changesNothing();
      }
      locks.requireNone(account);
      return changed(keys.maintenance().erase(account, ids));
    }

    private Changed restore(AdminCall<None, Restore> call)
        throws IOException, InterruptedException {
      Restore asked = call.body();
      KeyDocument saved;
      try {
        saved = KeyDocument.parse("The document", String.valueOf(asked.document).getBytes(UTF_8));
      } catch (KeyProblem problem) {
        throw ApiException.badRequest(problem.text() + ".");
      }
      call.changes("/" + saved.scope().account());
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
