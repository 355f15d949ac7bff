package org.martlet.cli.user;

import com.google.common.base.Enums;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.user.ProxyClient.Answer;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.json.Json;
import org.martlet.common.model.ClusterSecret;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.admin.ApiError;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.auth.api.GroupRequests;
import org.martlet.proxyserver.auth.api.KeyRequests;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.proxyserver.auth.api.KeyRequests.Listed;
import org.martlet.proxyserver.auth.api.KeyRequests.NewKey;
import org.martlet.proxyserver.auth.api.UserRequests;
import org.martlet.proxyserver.auth.api.UserRequests.LogInKey;
import org.martlet.proxyserver.auth.api.UserRequests.NewGroups;
import org.martlet.proxyserver.auth.api.UserRequests.NewUser;
import org.martlet.proxyserver.auth.api.UserRequests.User;
import org.martlet.proxyserver.auth.federation.IdentityOverview;
import org.martlet.proxyserver.auth.federation.IdentityRequests;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.proxyserver.auth.operator.AccountKeys;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.storageservice.policy.IdentityPolicy;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// A proxy's API for users, with the rights of one user or of an operator.
///
/// - Errors: [Refused] if the proxy refuses; a [UserMistake] if it does not answer.
/// - Threads: one.
public final class UserApi implements AutoCloseable {
  /// A thousand keys with policies would not fit into a response.
  private static final Optional<Integer> PAGE = Optional.of(100);

  private final ProxyClient proxy;
  private final Sender sender;

  private UserApi(ProxyClient proxy, Sender sender) {
    this.proxy = proxy;
    this.sender = sender;
  }

  /// The server refuses a request.
  public static final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;

    public Refused(int status, String message) {
      super(message);
      this.status = status;
    }

    /// Whether an import would have brought back a revoked access key.
    public boolean isOfRevokedKey() {
      return status == ApiCode.KEY_REVOKED.status();
    }

    /// That of HTTP.
    public int status() {
      return status;
    }
  }

  /// @throws UserMistake if there is no server, or it is not a Martlet proxy
  static UserApi logIn(ProxyAddress address, URI auth, String user, String key) throws Refused {
    ProxyClient proxy = new ProxyClient(address);
    try {
      return new UserApi(proxy, new Sender.WithToken(proxy, auth, user, key));
    } catch (Refused | RuntimeException e) {
      proxy.close();
      throw e;
    }
  }

  /// Signs with the secret of a cluster, at this machine's proxy or else at another one.
  public static UserApi asCluster(Path clusterFile) {
    Cluster cluster = ServerFiles.cluster(clusterFile);
    return asCluster(ProxyAddress.of(clusterFile, cluster), cluster.secret());
  }

  /// Signs with the secret of a cluster, at the proxy of this process.
  public static UserApi ofOwnProxy(HttpHandler handler, ClusterSecret secret) {
    ProxyClient proxy = ProxyClient.ofOwn(handler);
    return new UserApi(proxy, new Sender.WithSecret(proxy, secret));
  }

  /// Signs with that secret, at the first proxy that answers.
  public static UserApi asCluster(List<ProxyAddress> proxies, ClusterSecret secret) {
    List<UserMistake> faults = new ArrayList<>();
    for (ProxyAddress address : proxies) {
      ProxyClient proxy = new ProxyClient(address);
      try {
        return new UserApi(proxy, new Sender.WithSecret(proxy, secret));
      } catch (UserMistake e) {
        proxy.close();
        faults.add(e);
      }
    }
    if (faults.isEmpty()) {
      throw new UserMistake("the cluster's files name no proxy");
    }
    throw new UserMistake(
        faults.stream().map(UserMistake::getMessage).collect(Collectors.joining("; ")),
        faults.getFirst());
  }

  /// For requests that bring their own signature.
  public ProxyClient proxy() {
    return proxy;
  }

  /// Whether nobody has logged in, so that there are no keys of one's own.
  boolean isCluster() {
    return sender instanceof Sender.WithSecret;
  }

  /// Makes an access key.
  public KeyPair createKey(String login, String description) throws Refused {
    return createKey(login, description, false);
  }

  /// @param admin whether the key may administer
  public KeyPair createKey(String login, String description, boolean admin) throws Refused {
    NewKey key =
        new NewKey(
            Optional.of(login), description, Optional.empty(), false, Optional.empty(), false);
    return pair(call(KeyRequests.CREATE, None.NONE, key.withAdmin(admin)));
  }

  static KeyPair pair(KeyRequests.Made made) {
    try {
      return new KeyPair(made.key().accessKeyId(), made.secretAccessKey());
    } catch (IllegalArgumentException e) {
      throw new UserMistake(
          "the proxy's answer could not be read; does it run another version?", e);
    }
  }

  /// Stores a given access key, unless the user has it.
  public AccessKeys.Change importKey(AccessKeys.Import key) throws Refused {
    AccessKeys.Wanted wanted = key.wanted();
    NewKey asked =
        new NewKey(
            Optional.of(wanted.user()),
            wanted.description(),
            wanted.expires().map(Instant::toString),
            wanted.readOnly(),
            wanted.policy().map(IdentityPolicy::text),
            wanted.disabled(),
            key.pair().id(),
            key.pair().secret(),
            key.replace(),
            key.dryRun(),
            key.again(),
            wanted.admin());
    String change = call(KeyRequests.CREATE, None.NONE, asked).change();
    return Enums.getIfPresent(AccessKeys.Change.class, change.toUpperCase(Locale.ROOT))
        .toJavaUtil()
        .orElseThrow(() -> new UserMistake(strange()));
  }

  /// Whether the cluster stores such a user.
  public boolean hasUser(String login) throws Refused {
    return groupsOf(login).isPresent();
  }

  /// Empty if the cluster stores no such user.
  public Optional<List<String>> groupsOf(String login) throws Refused {
    return users(login).stream()
        .filter(user -> user.user().equals(login))
        .findFirst()
        .map(User::groups);
  }

  /// Creates a user, whose name must have no access keys.
  ///
  /// @param key empty to make one
  /// @return the key with which the user logs in
  public String createUser(String login, List<String> groups, Optional<String> key) throws Refused {
    return createUser(login, groups, key, false);
  }

  /// @param keepAccessKeys whether the keys of an earlier user of that name may work again
  public String createUser(
      String login, List<String> groups, Optional<String> key, boolean keepAccessKeys)
      throws Refused {
    User user = createUser(new NewUser(login, groups, key, false, keepAccessKeys));
    return key.or(user::key).orElseThrow(() -> new UserMistake(strange()));
  }

  /// Whether a stored user logs in with this key.
  public boolean hasKey(String login, String key) throws Refused {
    LogInKey asked = new LogInKey(Optional.of(key));
    return call(UserRequests.CHECK_KEY, user(login), asked).matches();
  }

  /// Gives a stored user this key to log in with.
  public void setKey(String login, String key) throws Refused {
    changeKey(login, Optional.of(key));
  }

  /// The storage policies that new buckets can have; empty if the proxy does not tell.
  public List<String> storagePolicies() {
    return info().at("/swift/policies").findValuesAsString("name");
  }

  /// The proxy's features and limits; empty if it does not tell.
  public JsonNode info() {
    Answer info = proxy.send(new Call("GET", "/info"));
    return info.statusCode() == 200 ? json(info.body()) : Json.MAPPER.createObjectNode();
  }

  /// A key with which an operator reaches an account's buckets for some minutes.
  public AccountKeys.Lent accountKey(String account) throws Refused {
    return call(AccountKeys.BORROW, None.NONE, new AccountKeys.Borrow(account));
  }

  /// All keys of a user or an account.
  ///
  /// @param whose null for the caller's own
  public List<KeyInfo> keys(@Nullable String whose) throws Refused {
    return keysAsSent(whose).stream().map(key -> read(key, Listed.class).key()).toList();
  }

  List<JsonNode> keysAsSent(@Nullable String whose) throws Refused {
    return all(
        KeyRequests.LIST,
        "keys",
        after -> new KeyRequests.Query(Optional.ofNullable(whose), after, PAGE),
        KeyRequests.Page::next);
  }

  /// The most keys that a user can have.
  public int maxKeys(String login) throws Refused {
    return call(KeyRequests.LIST, new KeyRequests.Query(Optional.of(login), "", Optional.of(1)))
        .maxPerUser();
  }

  /// All users that the cluster stores.
  ///
  /// @param whose one of them, or an account; null for all
  public List<User> users(@Nullable String whose) throws Refused {
    return usersAsSent(whose).stream().map(user -> read(user, User.class)).toList();
  }

  List<JsonNode> usersAsSent(@Nullable String whose) throws Refused {
    return all(
        UserRequests.LIST,
        "users",
        after -> new UserRequests.Query(whose == null ? "" : whose, after, PAGE),
        UserRequests.Page::next);
  }

  /// The page that also tells of the configured users, and of the only account.
  public UserRequests.Page firstUsers() throws Refused {
    return call(UserRequests.LIST, new UserRequests.Query("", "", Optional.of(1)));
  }

  public User createUser(NewUser user) throws Refused {
    return call(UserRequests.CREATE, None.NONE, user);
  }

  /// @param keepAccessKeys whether the user's access keys may get the rights of new groups
  public User changeGroups(String login, List<String> groups, boolean keepAccessKeys)
      throws Refused {
    return call(UserRequests.SET_GROUPS, user(login), new NewGroups(keepAccessKeys, groups));
  }

  JsonNode changeKey(String login, Optional<String> key) throws Refused {
    return callAsSent(UserRequests.SET_KEY, user(login), new LogInKey(key));
  }

  /// @param force whether to do it even if the server's variables name the user
  public void removeUser(String login, boolean force) throws Refused {
    call(UserRequests.DELETE, new UserRequests.Removal(login, force));
  }

  /// Disables or enables a stored user.
  public void setUserDisabled(String login, boolean disabled) throws Refused {
    call(disabled ? UserRequests.DISABLE : UserRequests.ENABLE, user(login));
  }

  /// Disables or enables an access key.
  ///
  /// @param force as for [#revoke(String, boolean)]
  public void setKeyDisabled(String id, boolean disabled, boolean force) throws Refused {
    if (disabled) {
      call(KeyRequests.DISABLE, new KeyRequests.Ending(id, force));
    } else {
      call(KeyRequests.ENABLE, new KeyRequests.Id(id));
    }
  }

  /// Disables or enables a group for the users of an account.
  public void setGroupDisabled(String account, String group, boolean disabled) throws Refused {
    call(
        disabled ? GroupRequests.DISABLE : GroupRequests.ENABLE,
        new GroupRequests.Name(group, Optional.of(account)));
  }

  public List<String> disabledGroups(String account) throws Refused {
    return call(
            GroupRequests.LIST,
            new GroupRequests.Query(Optional.of(account), false, "", Optional.empty()))
        .disabled();
  }

  List<GroupRequests.Group> groups(String account) throws Refused {
    return all(
            GroupRequests.LIST,
            "groups",
            after -> new GroupRequests.Query(Optional.of(account), true, after, PAGE),
            GroupRequests.GroupPage::next)
        .stream()
        .map(group -> read(group, GroupRequests.Group.class))
        .toList();
  }

  private static UserRequests.Name user(String login) {
    return new UserRequests.Name(login);
  }

  /// The entries of all pages.
  private <P extends Record, R> List<JsonNode> all(
      Operation<P, None, R> list,
      String field,
      Function<String, P> query,
      Function<R, Optional<String>> next)
      throws Refused {
    List<JsonNode> all = new ArrayList<>();
    String after = "";
    do {
      JsonNode page = callAsSent(list, query.apply(after), None.NONE);
      page.path(field).forEach(all::add);
      after = next.apply(read(page, list.output().type())).orElse("");
    } while (!after.isEmpty());
    return all;
  }

  /// Revokes a key that the caller replaces.
  public void revoke(String id) throws Refused {
    revoke(id, true);
  }

  /// @param force whether to do it even if the server's variables name the key, or if its secret is
  ///     also a password
  void revoke(String id, boolean force) throws Refused {
    call(KeyRequests.DELETE, new KeyRequests.Ending(id, force));
  }

  public IdentityOverview identity() throws Refused {
    return call(IdentityRequests.OVERVIEW, None.NONE);
  }

  /// Sends any request with the rights of the caller.
  public Answer send(Call call) throws Refused {
    return sender.send(proxy, call);
  }

  /// Calls an operation of the admin API.
  public <P extends Record, B, R> R call(Operation<P, B, R> operation, P parameters, B body)
      throws Refused {
    return read(callAsSent(operation, parameters, body), operation.output().type());
  }

  public <P extends Record, R> R call(Operation<P, None, R> operation, P parameters)
      throws Refused {
    return call(operation, parameters, None.NONE);
  }

  /// For `--json`, which also prints a newer proxy's fields.
  public <P extends Record, B> JsonNode callAsSent(
      Operation<P, B, ?> operation, P parameters, B body) throws Refused {
    String target;
    try {
      target = operation.target(parameters);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
    String answer = ask(operation.method(), target, operation.content(body));
    return json(operation.output().type() == None.class ? "{}" : answer);
  }

  public <T> T get(String target, Class<T> answer) throws Refused {
    return read(json(ask("GET", target, "")), answer);
  }

  /// @param answer a record; or [JsonNode] for `--json`, which also prints a newer proxy's fields
  public <T> T ask(String method, String target, Record message, Class<T> answer) throws Refused {
    return read(json(ask(method, target, Json.text(message))), answer);
  }

  public String ask(String method, String target, String body) throws Refused {
    return body(send(new Call(method, target, new Headers(), body)));
  }

  /// The body of a successful response.
  public static String body(Answer answer) throws Refused {
    int status = answer.statusCode();
    if (status / 100 == 2) {
      return answer.body();
    }
    throw new Refused(status, message(answer).orElse("the proxy answers " + status));
  }

  private static Optional<String> message(Answer error) {
    if (error.headers().firstValue("Content-Type").orElse("").startsWith("text/plain")) {
      return Optional.of(error.body().strip()).filter(text -> !text.isEmpty());
    }
    try {
      return Optional.of(
          Json.read(error.body().getBytes(StandardCharsets.UTF_8), ApiError.class).message());
    } catch (JacksonException foreign) {
      return Optional.empty();
    }
  }

  public JsonNode json(String body) {
    try {
      return Json.MAPPER.readTree(body);
    } catch (JacksonException e) {
      throw new UserMistake(strange(), e);
    }
  }

  public <T> T read(JsonNode answer, Class<T> type) {
    try {
      return Json.read(Json.bytes(answer), type);
    } catch (JacksonException e) {
      throw new UserMistake(strange(), e);
    }
  }

  private String strange() {
    return proxy.address().url().getAuthority() + " does not answer like a Martlet proxy";
  }

  @Override
  public void close() {
    proxy.close();
  }
}
