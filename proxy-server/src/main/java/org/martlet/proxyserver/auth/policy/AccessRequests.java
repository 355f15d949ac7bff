package org.martlet.proxyserver.auth.policy;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.AddressRange;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.Identity;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keystone.KeystoneAuth;
import org.martlet.proxyserver.auth.policy.Explainer.Explanation;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.Comparisons;
import org.martlet.storageservice.policy.ConditionKey;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// Shows owners which rule allows or denies an access, and who may do what.
public final class AccessRequests {
  public static final Operation<Question, None, Explanation> EXPLAIN =
      Operation.read(
              "explainAccess",
              "GET /access",
              Right.USER,
              "Tells a bucket's owner which rule allows or denies an access.")
          .with(Question.class)
          .returns(Explanation.class)
          .lenient();
  private static final Operation<Question, Draft, Explanation> EXPLAIN_DRAFT =
      Operation.read(
              "explainAccessWithPolicy",
              "POST /access",
              Right.USER,
              "Explains an access as if the bucket had this policy, or none if it is empty.")
          .with(Question.class)
          .takes(Draft.class)
          .returns(Explanation.class)
          .lenient();
  private static final Operation<Place, None, AccessSummary.Answer> SUMMARY =
      Operation.read(
              "summarizeAccess",
              "GET /access/summary",
              Right.USER,
              "Tells a bucket's owner who may do what.")
          .with(Place.class)
          .returns(AccessSummary.Answer.class)
          .lenient();
  private static final Operation<Place, Draft, AccessSummary.Answer> SUMMARY_DRAFT =
      Operation.read(
              "summarizeAccessWithPolicy",
              "POST /access/summary",
              Right.USER,
              "Tells who could do what if the bucket had this policy, or none if it is empty.")
          .with(Place.class)
          .takes(Draft.class)
          .returns(AccessSummary.Answer.class)
          .lenient();

  private static final String NOBODY = "*";

  private final Explainer explainer;
  private final ReloadableAuth users;
  private final Federation federation;
  private final AccessKeys keys;
  private final Optional<KeystoneAuth> keystone;

  /// @param path `/BUCKET/KEY`, `/BUCKET` or `/`
  record Place(String path, Optional<String> account, @OrEmpty String storageAccount) {}

  /// @param with `KEY=VALUE` for the values that conditions compare
  /// @param group supposed for the user, as is `policy`
  public record Question(
      String path,
      Optional<String> account,
      @OrEmpty String storageAccount,
      @OrEmpty String as,
      @OrEmpty @JsonProperty("do") String action,
      @OrEmpty List<String> with,
      @OrEmpty List<String> group,
      @OrEmpty List<String> policy) {}

  public AccessRequests(
      Explainer explainer,
      ReloadableAuth users,
      Federation federation,
      AccessKeys keys,
      Optional<KeystoneAuth> keystone) {
    this.explainer = explainer;
    this.users = users;
    this.federation = federation;
    this.keys = keys;
    this.keystone = keystone;
  }

  public List<Route<?, ?, ?>> routes() {
    return Stream.<Route<?, ?, ?>>of(
            EXPLAIN.to(this::explain),
            EXPLAIN_DRAFT.to(this::explain),
            SUMMARY.to(this::summary),
            SUMMARY_DRAFT.to(this::summary))
        .<Route<?, ?, ?>>map(
            route ->
                route.failing(
                    failure ->
                        new ApiException(
                            503, "Users and keys cannot be looked up now: try again.")))
        .toList();
  }

  private ObjectPath ownedPath(AdminCall<?, ?> call, Place place) {
    ObjectPath path = path(account(call.request(), call.by(), place), place.path);
    if (!call.request().controls(path.account())) {
      throw new ApiException(403, "Only the owners of a bucket may see who has rights to it.");
    }
    return path;
  }

  private Explanation explain(AdminCall<Question, ?> call)
      throws IOException, InterruptedException {
    RequestContext request = call.request();
    Principal by = call.by();
    Question query = call.parameters();
    ObjectPath path = ownedPath(call, new Place(query.path, query.account, query.storageAccount));
    UnaryOperator<ContainerInfo> draft = draft(call, path);
    String name = query.action;
    Action action =
        Action.named(name)
            .orElseThrow(
                () ->
                    ApiException.badRequest("\"" + name + "\" is no action such as s3:GetObject."));
    if ((action.on() == Action.On.ACCOUNT) != (path.container() == null)) {
      throw ApiException.badRequest(
          "path must be /BUCKET or /BUCKET/KEY, or / for s3:ListAllMyBuckets.");
    }
    if ((action.on() == Action.On.OBJECT) != (path.object() != null)) {
      throw ApiException.badRequest(
          name + " is about " + (path.object() == null ? "an object." : "the bucket alone."));
    }
    PolicyRequest.Facts facts = new GivenFacts(facts(query), request.facts());
    String who = named(by, query);
    Optional<Principal> subject = subject(by, path.account(), who, query);
    try {
      Explanation explanation =
          explainer.explain(new Asking(request), subject, Effect.of(action, path), facts, draft);
      return disabled(by, who).orElse(explanation);
    } catch (Failure failure) {
      throw refusal(failure, path);
    }
  }

  private AccessSummary.Answer summary(AdminCall<Place, ?> call) throws IOException {
    ObjectPath path = ownedPath(call, call.parameters());
    UnaryOperator<ContainerInfo> draft = draft(call, path);
    if (path.container() == null || path.object() != null) {
      throw ApiException.badRequest("path must be /BUCKET.");
    }
    try {
      return explainer.summary(path, draft, users).json();
    } catch (Failure failure) {
      throw refusal(failure, path);
    }
  }

  private static ApiException refusal(Failure failure, ObjectPath path) {
    return failure.kind() == Failure.Kind.MISSING
        ? new ApiException(ApiCode.NO_SUCH_BUCKET, "You have no bucket " + path.container() + ".")
        : new ApiException(503, "The bucket cannot be looked up now: try again.").because(failure);
  }

  record Draft(Optional<String> policy) {}

  private static UnaryOperator<ContainerInfo> draft(AdminCall<?, ?> call, ObjectPath path)
      throws IOException {
    if (!(call.body() instanceof Draft sent)) {
      return UnaryOperator.identity();
    }
    Optional<String> text = sent.policy;
    if (text.isEmpty() || path.container() == null) {
      throw ApiException.badRequest(
          "A POST needs a bucket in path, and its policy as a text; an empty one means no policy.");
    }
    try {
      Optional<BucketPolicy> policy =
          text.filter(given -> !given.isBlank()).map(given -> PolicyReader.read(given, path));
      return bucket -> bucket.withBucketPolicy(policy);
    } catch (IllegalArgumentException e) {
      throw new ApiException(ApiCode.MALFORMED_POLICY, String.valueOf(e.getMessage()));
    }
  }

  /// Buckets are looked up in the caller's account, unless the query names another.
  private String account(RequestContext request, Principal by, Place place) {
    String stored = place.storageAccount;
    if (!stored.isEmpty()) {
      if (stored.contains("/") || stored.contains("\0")) {
        throw ApiException.badRequest("storage_account must be a name such as AUTH_test.");
      }
      return stored;
    }
    return Optional.of(by)
        .filter(who -> OwnUsers.isOwn(who) && place.account.isEmpty())
        .flatMap(who -> users.user(who.id()))
        .map(KnownUser::account)
        .orElseGet(() -> users.storageAccount(PolicyNames.account(request, by, users)));
  }

  private static ObjectPath path(String account, String path) {
    if (path.equals("/")) {
      return ObjectPath.account(account);
    }
    String[] parts = path.split("/", 3);
    if (parts.length < 2 || !parts[0].isEmpty() || parts[1].isEmpty() || path.contains("\0")) {
      throw ApiException.badRequest("path must be /BUCKET or /BUCKET/KEY.");
    }

    try {
      return parts.length == 3 && !parts[2].isEmpty()
          ? ObjectPath.object(account, parts[1], parts[2])
          : ObjectPath.container(account, parts[1]);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest("path is not valid for a bucket or a key in it.");
    }
  }

  private static Map<String, List<String>> facts(Question query) {
    Map<String, List<String>> facts = new HashMap<>();
    for (String fact : query.with) {
      int equals = fact.indexOf('=');
      if (equals < 1) {
        throw ApiException.badRequest("with must be KEY=VALUE, as aws:SourceIp=192.0.2.7.");
      }
      String key = fact.substring(0, equals).toLowerCase(Locale.ROOT);
      String value = fact.substring(equals + 1);
      if (key.equals("aws:sourceip") && AddressRange.single(value).isEmpty()) {
        throw ApiException.badRequest("\"" + value + "\" is no address for aws:SourceIp.");
      }
      facts.computeIfAbsent(key, first -> new ArrayList<>()).add(value);
    }
    return facts;
  }

  /// Address, TLS and time are those of the owner's request unless they are given, but not its
  /// headers.
  private record GivenFacts(Map<String, List<String>> given, PolicyRequest.Facts request)
      implements PolicyRequest.Facts {
    @Override
    public @Nullable String of(String key) {
      return all(key).stream().findFirst().orElse(null);
    }

    @Override
    public List<String> all(String key) {
      return given.getOrDefault(
          key.toLowerCase(Locale.ROOT),
          ConditionKey.headerOf(key).isEmpty() ? request.all(key) : List.of());
    }

    @Override
    public Comparisons comparisons() {
      return request.comparisons();
    }
  }

  /// A name without a colon is that of an access key, or else of a user of the account.
  private String named(Principal by, Question query) {
    String who = query.as;
    String login = query.account.orElse(by.tenant()) + ":" + who;
    boolean isUser =
        !who.equals(NOBODY)
            && !who.contains(":")
            && keys.find(who).filter(key -> users.owns(by, key.user().login())).isEmpty()
            && users.owns(by, login)
            && users.user(login).isPresent();
    return isUser ? login : who;
  }

  private Optional<Principal> subject(Principal by, String account, String who, Question query) {
    if (who.equals(NOBODY)) {
      return Optional.empty();
    }
    if (keystone.isPresent() && KeystoneAuth.isLogin(who)) {
      if (!users.owns(by, who)) {
        throw ApiException.badRequest("Only operators can ask about the users of other projects.");
      }
      return Optional.of(keystone.get().withRoles(who, query.group));
    }
    if (who.contains(":")) {
      return Optional.of(
          user(by, account, users.owns(by, who) ? federation.spelling(who) : who, query));
    }
    AccessKeys.Signing key =
        keys.find(who)
            .filter(
                found ->
                    users.owns(by, found.user().login()) || found.user().account().equals(account))
            .orElseThrow(() -> unknown(who));
    if (key.key().session().isPresent() && users.owns(by, key.user().login())) {
      return Optional.of(key.principal());
    }
    return Optional.of(user(by, account, key.user().login(), query).limitedTo(key.key().limit()));
  }

  /// Says so if a user or a key of the caller's own accounts is disabled.
  private Optional<Explanation> disabled(Principal by, String who) {
    Optional<AccessKeys.Signing> key = keys.find(who);
    return key.map(AccessKeys.Signing::user)
        .or(() -> who.contains(":") && users.owns(by, who) ? users.user(who) : Optional.empty())
        .filter(user -> users.owns(by, user.login()))
        .flatMap(
            user ->
                user.isDisabled()
                    ? Optional.of("the user " + user.login() + " is disabled")
                    : key.filter(found -> !found.isEnabled()).map(found -> "the key is disabled"))
        .map(rule -> new Explanation(false, rule));
  }

  /// Who a user is. An owner must not learn which users other accounts have, nor their groups or
  /// policies: such a user counts as an ordinary one of that account, whether or not there is one.
  private Principal user(Principal by, String account, String login, Question query) {
    String tenant = OwnUsers.tenantOf(login);
    if (users.isReserved(tenant)) {
      throw unknown(login);
    }
    Optional<KnownUser> user = users.user(login);
    if (!users.owns(by, login)) {
      return users
          .principal(
              user.filter(found -> found.account().equals(account))
                  .map(KnownUser::identity)
                  .orElse(new Identity(login, Set.of(login, tenant))))
          .asStandIn();
    }
    // No list has the users of external providers: the query says what their rules give them.
    if (user.isEmpty() && !login.contains("@") && query.group.isEmpty() && query.policy.isEmpty()) {
      throw unknown(login);
    }
    Set<String> groups =
        new HashSet<>(user.map(found -> found.identity().groups()).orElse(Set.of(login, tenant)));
    query.group.forEach(
        group ->
            groups.add(
                group.equals(AccountPolicies.OWNERS) ? users.storageAccount(tenant) : group));
    return users.principal(new Identity(login, groups)).with(query.policy, Map.of());
  }

  private static ApiException unknown(String who) {
    return ApiException.badRequest(
        "There is no user or access key \"" + who + "\"; use \"*\" for requests without a key.");
  }

  /// An owner who reads an object's ACL, whatever the policy says.
  private record Asking(RequestContext request) implements Caller {
    @Override
    public String transactionId() {
      return request.transactionId();
    }

    @Override
    public Instant at() {
      return request.start();
    }

    @Override
    public void must(Effect effect, ContainerInfo container) {}

    @Override
    public void concerns(int policyIndex) {}
  }
}
