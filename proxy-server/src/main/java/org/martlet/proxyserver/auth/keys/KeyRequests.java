package org.martlet.proxyserver.auth.keys;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.json.Shape;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Principal;
import tools.jackson.databind.JsonNode;

/// The HTTP API of access keys, below `/api/v1/keys`: JSON, for every user with a token.
public final class KeyRequests implements Filter.Next {
  public static final String PATH = "/api/v1/keys";
  /// A request with any of these is an import, even if it is null or false.
  private static final Set<String> OF_IMPORT =
      Set.of("access_key_id", "secret_access_key", "replace", "dry_run");

  private final AccessKeys keys;
  private final KeyGuard guard;
  private final Filter authentication;

  /// An access key without its secret.
  ///
  /// @param expires empty for never
  /// @param disabled earlier releases do not tell, and have no such keys
  /// @param policy empty if none limits the key
  public record KeyInfo(
      String accessKeyId,
      String user,
      String description,
      Instant created,
      Optional<Instant> expires,
      boolean readOnly,
      @OrEmpty boolean disabled,
      @JsonInclude(Include.NON_ABSENT) Optional<String> policy,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> warnings,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean admin) {}

  @JsonPropertyOrder("key")
  public record Made(@JsonUnwrapped KeyInfo key, String secretAccessKey) {}

  /// @param change an [AccessKeys.Change] in lower case
  @JsonPropertyOrder("key")
  public record Imported(@JsonUnwrapped KeyInfo key, String change) {}

  /// @param ended whether the session of its external user has
  @JsonPropertyOrder("key")
  public record Listed(
      @JsonUnwrapped KeyInfo key,
      Optional<Instant> lastUsed,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean ended,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean userDisabled) {}

  /// @param maxPerUser earlier releases do not tell
  /// @param next empty on the last page
  @JsonInclude(Include.NON_ABSENT)
  public record Page(
      List<Listed> keys,
      Optional<Integer> maxPerUser,
      Optional<Long> maxLifeSeconds,
      Optional<String> next) {}

  /// Asks for a key. What is false or empty is left out, since a proxy refuses fields that it does
  /// not know.
  ///
  /// @param user empty for the sender
  @JsonInclude(Include.NON_DEFAULT)
  public record NewKey(
      Optional<String> user,
      @OrEmpty String description,
      Optional<String> expires,
      @OrEmpty boolean readOnly,
      Optional<String> policy,
      @OrEmpty boolean disabled,
      @OrEmpty String accessKeyId,
      @OrEmpty String secretAccessKey,
      @OrEmpty boolean replace,
      @OrEmpty boolean dryRun,
      @OrEmpty boolean admin) {
    /// For a key that the proxy makes.
    public NewKey(
        Optional<String> user,
        String description,
        Optional<String> expires,
        boolean readOnly,
        Optional<String> policy,
        boolean disabled) {
      this(user, description, expires, readOnly, policy, disabled, "", "", false, false, false);
    }

    public NewKey withAdmin(boolean state) {
      return new NewKey(
          user,
          description,
          expires,
          readOnly,
          policy,
          disabled,
          accessKeyId,
          secretAccessKey,
          replace,
          dryRun,
          state);
    }
  }

  /// @param authentication finds the sender of a request
  public KeyRequests(AccessKeys keys, KeyGuard guard, Filter authentication) {
    this.guard = guard;
    this.keys = keys;
    this.authentication = authentication;
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    return authentication.handle(request, this::answer);
  }

  private Response answer(RequestContext request) throws IOException, InterruptedException {
    Principal by = request.manager("access keys");
    String id = request.rawPath().substring(PATH.length());
    try {
      return id.length() > 1 ? one(request, by, id.substring(1)) : all(request, by);
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.OLD_FORMAT) {
        throw new ApiException(501, failure.text(), new Headers());
      }
      throw failure.kind() == Failure.Kind.FULL
          ? new ApiException(507, failure.text(), new Headers())
          : new ApiException(503, "The access keys cannot be reached now: try again.");
    }
  }

  /// @param path the key's id, percent-encoded, and what to change
  private Response one(RequestContext request, Principal by, String path)
      throws IOException, InterruptedException {
    String[] parts = path.split("/", 2);
    String id = PercentCoding.decodeLeniently(parts[0]);
    return switch (parts.length == 1 ? "" : parts[1]) {
      case "" -> revoke(request, by, id);
      case "disable" -> setDisabled(request, by, id, true);
      case "enable" -> setDisabled(request, by, id, false);
      default -> throw new ApiException(404);
    };
  }

  private Response revoke(RequestContext request, Principal by, String id)
      throws InterruptedException {
    if (!request.method().equals("DELETE")) {
      throw JsonApi.notAllowed("DELETE");
    }
    request.audit().changes("key:Revoke", id);
    if (!QueryString.parse(request.received().rawQuery()).getOr("force", "").equals("true")) {
      guard.mayEnd(by, id);
    }
    keys.revoke(by, id);
    return Response.empty(204);
  }

  private Response setDisabled(RequestContext request, Principal by, String id, boolean disabled)
      throws IOException, InterruptedException {
    if (!request.method().equals("POST")) {
      throw JsonApi.notAllowed("POST");
    }
    request.audit().changes(disabled ? "key:Disable" : "key:Enable", id);
    JsonApi.body(request, Set.of(), "no fields");
    if (disabled) {
      if (!QueryString.parse(request.received().rawQuery()).getOr("force", "").equals("true")) {
        guard.mayEnd(by, id);
      }
    }
    AccessKey key = keys.setDisabled(by, id, disabled);
    request.audit().detail("user", key.user());
    return JsonApi.answer(200, shown(key));
  }

  private Response all(RequestContext request, Principal by)
      throws IOException, InterruptedException {
    return switch (request.method()) {
      case "GET" -> list(request, by);
      case "POST" -> create(request, by);
      default -> throw JsonApi.notAllowed("GET, POST");
    };
  }

  private Response list(RequestContext request, Principal by) throws InterruptedException {
    QueryString query = QueryString.parse(request.received().rawQuery());
    AccessKeys.Page page =
        keys.list(by, query.getOr("of", by.id()), query.getOr("after", ""), JsonApi.limit(query));
    return JsonApi.answer(
        200,
        new Page(
            keys.states(page).stream().map(KeyRequests::listed).toList(),
            Optional.of(keys.maxPerUser()),
            keys.maxLife(by).map(Duration::toSeconds),
            page.next()));
  }

  private Response create(RequestContext request, Principal by)
      throws IOException, InterruptedException {
    JsonNode fields =
        JsonApi.body(
            request,
            Shape.names(NewKey.class),
            "user, description, expires, read_only, policy and disabled; for an import also"
                + " access_key_id, secret_access_key, replace and dry_run");
    NewKey asked = JsonApi.read(fields, NewKey.class, JsonApi::notTexts);
    if (OF_IMPORT.stream().anyMatch(fields::has)) {
      return importKey(asked, by, request.audit());
    }
    Headers headers = request.headers();
    AccessKeys.Made made =
        keys.create(
            by,
            audited(wanted(asked, by), request.audit().changes("key:Create", "")),
            headers.getOr("X-Auth-Token", headers.getOr("X-Storage-Token", "")));
    request.audit().changes("key:Create", made.key().id());
    made.key().expires().ifPresent(expires -> request.audit().detail("expires", expires));
    return JsonApi.answer(201, new Made(shown(made.key()), made.secret()));
  }

  private Response importKey(NewKey asked, Principal by, RequestAudit audit)
      throws InterruptedException {
    KeyPair pair;
    try {
      pair = new KeyPair(asked.accessKeyId, asked.secretAccessKey);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }

    AccessKeys.Wanted wanted = audited(wanted(asked, by), audit.changes("key:Import", pair.id()));
    if (asked.dryRun) {
      audit.changesNothing();
    }
    AccessKeys.Imported done =
        keys.importKey(by, new AccessKeys.Import(pair, wanted, asked.replace, asked.dryRun));

    String change = done.change().name().toLowerCase(Locale.ROOT);

    audit.detail("change", change);
    boolean isNew = done.change() == AccessKeys.Change.CREATED && !asked.dryRun;
    return JsonApi.answer(isNew ? 201 : 200, new Imported(shown(done.key()), change));
  }

  private static AccessKeys.Wanted audited(AccessKeys.Wanted wanted, RequestAudit audit) {
    audit.detail("user", wanted.user()).detail("read_only", wanted.readOnly());
    wanted.expires().ifPresent(expires -> audit.detail("expires", expires));
    if (wanted.disabled()) {
      audit.detail("disabled", true);
    }
    wanted.policy().ifPresent(policy -> audit.document(policy.text()));
    return wanted;
  }

  /// Reads the properties of a new key. All are optional, and so is the body.
  private static AccessKeys.Wanted wanted(NewKey asked, Principal by) {
    return new AccessKeys.Wanted(
        asked.user.orElse(by.id()),
        asked.description,
        asked.expires.map(KeyRequests::moment),
        asked.readOnly,
        asked.policy.map(KeyRequests::policy),
        asked.disabled,
        asked.admin);
  }

  /// Reads a policy that a client has sent.
  public static IdentityPolicy policy(String text) {
    try {
      return IdentityPolicy.read(text);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
  }

  private static Instant moment(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeException e) {
      throw ApiException.badRequest("expires must be a moment such as 2030-01-31T12:00:00Z.");
    }
  }

  private static Listed listed(AccessKeys.State state) {
    return new Listed(
        shown(state.key()), state.lastUse(), state.hasEnded(), state.isUserDisabled());
  }

  private static KeyInfo shown(AccessKey key) {
    return new KeyInfo(
        key.id(),
        key.user(),
        key.description(),
        key.created(),
        key.expires(),
        key.readOnly(),
        key.disabled(),
        key.policy().map(IdentityPolicy::text),
        key.policy().map(IdentityPolicy::warnings).orElse(List.of()),
        key.admin());
  }
}
