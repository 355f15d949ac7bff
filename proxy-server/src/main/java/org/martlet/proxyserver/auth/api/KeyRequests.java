package org.martlet.proxyserver.auth.api;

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
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.proxyserver.auth.manage.KeyAdministration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Principal;

/// The operations on access keys.
public record KeyRequests(KeyAdministration keys) {
  public static final Operation<Query, None, Page> LIST =
      Operation.read(
              "listKeys",
              "GET /keys",
              Right.USER,
              "Lists the access keys of the sender, a user, an account, or all.")
          .with(Query.class)
          .returns(Page.class)
          .lenient();
  public static final Operation<None, NewKey, Made> CREATE =
      Operation.change(
              "createKey",
              "POST /keys",
              Right.USER,
              "key:Create",
              "Makes an access key; operators also import one.")
          .takes(NewKey.class)
          .returns(Made.class, 201, 200)
          .lenient();
  public static final Operation<Id, None, Listed> GET =
      Operation.read(
              "getKey", "GET /keys/{id}", Right.USER, "Shows an access key without its secret.")
          .with(Id.class)
          .returns(Listed.class);
  public static final Operation<Id, ChosenKey, KeyInfo> PUT =
      Operation.change(
              "putKey",
              "PUT /keys/{id}",
              Right.USER,
              "key:Create",
              "Makes an access key with a chosen id and secret.")
          .with(Id.class)
          .takes(ChosenKey.class)
          .returns(KeyInfo.class, 201);
  public static final Operation<Id, KeyChange, KeyInfo> UPDATE =
      Operation.change(
              "updateKey",
              "POST /keys/{id}",
              Right.USER,
              "key:Update",
              "Changes what the body names; an empty text removes the expiry or the policy.")
          .with(Id.class)
          .takes(KeyChange.class)
          .returns(KeyInfo.class);
  public static final Operation<Ending, None, None> DELETE =
      Operation.change(
              "deleteKey", "DELETE /keys/{id}", Right.USER, "key:Revoke", "Revokes an access key.")
          .with(Ending.class)
          .lenient();
  public static final Operation<Ending, None, KeyInfo> DISABLE =
      Operation.change(
              "disableKey",
              "POST /keys/{id}/disable",
              Right.USER,
              "key:Disable",
              "Disables an access key.")
          .with(Ending.class)
          .returns(KeyInfo.class)
          .lenient();
  public static final Operation<Id, None, KeyInfo> ENABLE =
      Operation.change(
              "enableKey",
              "POST /keys/{id}/enable",
              Right.USER,
              "key:Enable",
              "Enables an access key.")
          .with(Id.class)
          .returns(KeyInfo.class)
          .lenient();

  /// A request with any of these is an import, even if it is null or false.
  private static final Set<String> OF_IMPORT =
      Set.of("access_key_id", "secret_access_key", "replace", "dry_run", "again");

  /// @param of `account:user`, an account, or an empty text for all; absent for the sender
  public record Query(Optional<String> of, @OrEmpty String after, Optional<Integer> limit) {}

  public record Id(String id) {}

  public record Ending(String id, @OrEmpty boolean force) {}

  /// @param user empty for the sender
  public record ChosenKey(
      String secretAccessKey,
      Optional<String> user,
      @OrEmpty String description,
      Optional<String> expires,
      @OrEmpty boolean readOnly,
      Optional<String> policy,
      @OrEmpty boolean admin) {}

  /// What is absent stays.
  @JsonInclude(Include.NON_ABSENT)
  public record KeyChange(
      Optional<String> secretAccessKey,
      Optional<String> description,
      Optional<String> expires,
      Optional<String> policy,
      Optional<Boolean> admin) {}

  /// An access key without its secret.
  ///
  /// @param expires empty for never
  /// @param policy empty if none limits the key
  public record KeyInfo(
      String accessKeyId,
      String user,
      String description,
      Instant created,
      Optional<Instant> expires,
      boolean readOnly,
      boolean disabled,
      @JsonInclude(Include.NON_ABSENT) Optional<String> policy,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> warnings,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean admin) {}

  /// @param secretAccessKey empty after an import
  /// @param change only after an import: an [AccessKeys.Change] in lower case
  @JsonPropertyOrder("key")
  public record Made(
      @JsonUnwrapped KeyInfo key,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) String secretAccessKey,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) String change) {}

  /// @param ended whether the session of its external user has
  /// @param unreadable whether no sealing key opens its secret
  @JsonPropertyOrder("key")
  public record Listed(
      @JsonUnwrapped KeyInfo key,
      Optional<Instant> lastUsed,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean ended,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean userDisabled,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean unreadable) {}

  /// @param next empty on the last page
  @JsonInclude(Include.NON_ABSENT)
  public record Page(
      List<Listed> keys, int maxPerUser, Optional<Long> maxLifeSeconds, Optional<String> next) {}

  /// Asks for a key. What is false or empty is left out.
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
      @OrEmpty boolean again,
      @OrEmpty boolean admin) {
    /// For a key that the proxy makes.
    public NewKey(
        Optional<String> user,
        String description,
        Optional<String> expires,
        boolean readOnly,
        Optional<String> policy,
        boolean disabled) {
      this(
          user,
          description,
          expires,
          readOnly,
          policy,
          disabled,
          "",
          "",
          false,
          false,
          false,
          false);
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
          again,
          state);
    }
  }

  public List<Route<?, ?, ?>> routes() {
    return Calls.routes(
        "The access keys",
        LIST.to(this::list),
        CREATE.to(this::create),
        GET.to(call -> listed(keys.get(Calls.manager(call), call.parameters().id()))),
        PUT.to(this::put),
        UPDATE.to(this::update),
        DELETE.to(this::revoke),
        DISABLE.to(
            call ->
                shown(
                    keys.setDisabled(
                        Calls.manager(call), call.parameters().id(), true, Calls.isForced(call)))),
        ENABLE.to(
            call ->
                shown(
                    keys.setDisabled(Calls.manager(call), call.parameters().id(), false, false))));
  }

  private Page list(AdminCall<Query, None> call) throws InterruptedException {
    Manager manager = Calls.manager(call);
    Query query = call.parameters();
    KeyAdministration.Page page =
        keys.list(
            manager,
            query.of.orElse(call.by().id()),
            query.after,
            new Paging(query.after, query.limit).size());
    return new Page(
        page.keys().stream().map(KeyRequests::listed).toList(),
        keys.maxPerUser(),
        keys.maxLife(manager).map(Duration::toSeconds),
        page.next());
  }

  private Made create(AdminCall<None, NewKey> call) throws IOException, InterruptedException {
    NewKey asked = call.body();
    for (String field : OF_IMPORT) {
      if (call.has(field)) {
        return importKey(call, asked);
      }
    }
    Headers headers = call.request().headers();
    AccessKeys.Made made =
        keys.createInSession(
            Calls.manager(call),
            wanted(asked, call.by()),
            headers.getOr("X-Auth-Token", headers.getOr("X-Storage-Token", "")));
    return new Made(shown(made.key()), made.secret(), "");
  }

  private Made importKey(AdminCall<None, NewKey> call, NewKey asked) throws InterruptedException {
    KeyPair pair = KeyPair.sent(asked.accessKeyId, asked.secretAccessKey);
    AccessKeys.Imported done =
        keys.importKey(
            Calls.manager(call),
            new AccessKeys.Import(
                pair, wanted(asked, call.by()), asked.replace, asked.dryRun, asked.again));
    if (done.change() != AccessKeys.Change.CREATED || asked.dryRun) {
      call.respondWith(200);
    }
    return new Made(shown(done.key()), "", done.change().name().toLowerCase(Locale.ROOT));
  }

  private KeyInfo put(AdminCall<Id, ChosenKey> call) throws IOException, InterruptedException {
    ChosenKey asked = call.body();
    NewKey key =
        new NewKey(
                asked.user, asked.description, asked.expires, asked.readOnly, asked.policy, false)
            .withAdmin(asked.admin);
    return shown(
        keys.create(
            Calls.manager(call),
            wanted(key, call.by()),
            KeyPair.sent(call.parameters().id, asked.secretAccessKey)));
  }

  private KeyInfo update(AdminCall<Id, KeyChange> call) throws IOException, InterruptedException {
    KeyChange asked = call.body();
    return shown(
        keys.update(
            Calls.manager(call),
            call.parameters().id,
            asked.secretAccessKey,
            key -> changed(key, asked)));
  }

  private static AccessKeys.Wanted changed(AccessKeys.Wanted old, KeyChange asked) {
    AccessKeys.Wanted key = old.withDescription(asked.description.orElse(old.description()));
    if (asked.expires.isPresent()) {
      key = key.withExpiry(asked.expires.filter(text -> !text.isEmpty()).map(KeyRequests::moment));
    }
    if (asked.policy.isPresent()) {
      key = key.withPolicy(asked.policy.filter(text -> !text.isEmpty()).map(NamedPolicy::parse));
    }
    return key.withAdmin(asked.admin.orElse(key.admin()));
  }

  private None revoke(AdminCall<Ending, None> call) throws InterruptedException {
    keys.revoke(Calls.manager(call), call.parameters().id, Calls.isForced(call));
    return None.NONE;
  }

  /// Reads the properties of a new key. All are optional, and so is the body.
  private static AccessKeys.Wanted wanted(NewKey asked, Principal by) {
    return new AccessKeys.Wanted(
        asked.user.orElse(by.id()),
        asked.description,
        asked.expires.map(KeyRequests::moment),
        asked.readOnly,
        asked.policy.map(NamedPolicy::parse),
        asked.disabled,
        asked.admin);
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
        shown(state.key()),
        state.lastUse(),
        state.hasEnded(),
        state.isUserDisabled(),
        state.isUnreadable());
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
