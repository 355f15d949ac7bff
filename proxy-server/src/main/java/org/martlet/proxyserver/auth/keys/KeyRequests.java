package org.martlet.proxyserver.auth.keys;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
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
  private static final String ID = "access_key_id";
  private static final String SECRET = "secret_access_key";
  private static final Set<String> OF_IMPORT = Set.of(ID, SECRET, "replace", "dry_run");
  private static final Set<String> FIELDS =
      Sets.union(
          Set.of("user", "description", "expires", "read_only", "policy", "disabled"), OF_IMPORT);

  private final AccessKeys keys;
  private final KeyGuard guard;
  private final Filter authentication;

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
    guard.mayEnd(request, by, id);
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
      guard.mayEnd(request, by, id);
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
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("keys", keys.states(page).stream().map(KeyRequests::listed).toList());
    answer.put("max_per_user", keys.maxPerUser());
    keys.maxLife(by).ifPresent(life -> answer.put("max_life_seconds", life.toSeconds()));
    page.next().ifPresent(after -> answer.put("next", after));
    return JsonApi.answer(200, answer);
  }

  private Response create(RequestContext request, Principal by)
      throws IOException, InterruptedException {
    JsonNode fields =
        JsonApi.body(
            request,
            FIELDS,
            "user, description, expires, read_only, policy and disabled; for an import also"
                + " access_key_id, secret_access_key, replace and dry_run");
    if (OF_IMPORT.stream().anyMatch(fields::has)) {
      return importKey(fields, by, request.audit());
    }
    Headers headers = request.headers();
    AccessKeys.Made made =
        keys.create(
            by,
            audited(wanted(fields, by), request.audit().changes("key:Create", "")),
            headers.getOr("X-Auth-Token", headers.getOr("X-Storage-Token", "")));
    request.audit().changes("key:Create", made.key().id());
    made.key().expires().ifPresent(expires -> request.audit().detail("expires", expires));
    Map<String, @Nullable Object> answer = shown(made.key());
    answer.put(SECRET, made.secret());
    return JsonApi.answer(201, answer);
  }

  private Response importKey(JsonNode fields, Principal by, RequestAudit audit)
      throws InterruptedException {
    KeyPair pair;
    try {
      pair =
          new KeyPair(JsonApi.text(fields, ID).orElse(""), JsonApi.text(fields, SECRET).orElse(""));
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
    boolean dryRun = JsonApi.isTrue(fields, "dry_run");
    AccessKeys.Wanted wanted = audited(wanted(fields, by), audit.changes("key:Import", pair.id()));
    if (dryRun) {
      audit.changesNothing();
    }
    AccessKeys.Imported done =
        keys.importKey(
            by, new AccessKeys.Import(pair, wanted, JsonApi.isTrue(fields, "replace"), dryRun));
    Map<String, @Nullable Object> answer = shown(done.key());
    String change = done.change().name().toLowerCase(Locale.ROOT);
    answer.put("change", change);
    audit.detail("change", change);
    boolean isNew = done.change() == AccessKeys.Change.CREATED && !dryRun;
    return JsonApi.answer(isNew ? 201 : 200, answer);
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
  private static AccessKeys.Wanted wanted(JsonNode fields, Principal by) {
    return new AccessKeys.Wanted(
        JsonApi.text(fields, "user").orElse(by.id()),
        JsonApi.text(fields, "description").orElse(""),
        JsonApi.text(fields, "expires").map(KeyRequests::moment),
        JsonApi.isTrue(fields, "read_only"),
        JsonApi.text(fields, "policy").map(KeyRequests::policy),
        JsonApi.isTrue(fields, "disabled"));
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

  private static Map<String, @Nullable Object> listed(AccessKeys.State state) {
    Map<String, @Nullable Object> fields = shown(state.key());
    fields.put("last_used", state.lastUse().map(Instant::toString).orElse(null));
    if (state.hasEnded()) {
      fields.put("ended", true);
    }
    if (state.isUserDisabled()) {
      fields.put("user_disabled", true);
    }
    return fields;
  }

  private static Map<String, @Nullable Object> shown(AccessKey key) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put(ID, key.id());
    fields.put("user", key.user());
    fields.put("description", key.description());
    fields.put("created", key.created().toString());
    fields.put("expires", key.expires().map(Instant::toString).orElse(null));
    fields.put("read_only", key.readOnly());
    fields.put("disabled", key.disabled());
    key.policy().ifPresent(policy -> fields.put("policy", policy.text()));
    key.policy()
        .map(IdentityPolicy::warnings)
        .filter(all -> !all.isEmpty())
        .ifPresent(all -> fields.put("warnings", all));
    return fields;
  }
}
