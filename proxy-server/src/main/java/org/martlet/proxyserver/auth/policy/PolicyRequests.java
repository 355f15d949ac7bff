package org.martlet.proxyserver.auth.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.json.Shape;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.TempAuthUser;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.keys.KeyRequests;
import org.martlet.proxyserver.auth.policy.PolicyWarnings.Planned;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Principal;
import tools.jackson.databind.JsonNode;

/// The HTTP API of identity policies, below `/api/v1/policies`: JSON, for owners and operators.
public final class PolicyRequests implements Filter.Next {
  public static final String PATH = "/api/v1/policies";
  private static final int MAX_NAME = 512;

  private final IdentityPolicies policies;
  private final ReloadableAuth users;
  private final Federation federation;
  private final PolicyWarnings warnings;

  /// Requests come with their sender known.
  public PolicyRequests(
      IdentityPolicies policies,
      ReloadableAuth users,
      Federation federation,
      PolicyWarnings warnings) {
    this.warnings = warnings;
    this.policies = policies;
    this.users = users;
    this.federation = federation;
  }

  /// @param policy the document; empty in lists
  public record Policy(
      String account,
      String name,
      boolean builtIn,
      List<String> users,
      List<String> groups,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) String policy,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> warnings) {}

  public record Listing(List<Policy> policies) {}

  /// Those to whom a policy is to be attached, or from whom it is to be detached.
  public record Holders(@OrEmpty List<String> users, @OrEmpty List<String> groups) {}

  /// A request by somebody who may manage the policies of this account.
  private record Call(RequestContext request, Principal by, String account) {
    RequestAudit changes(String action, String policy) {
      return request.audit().changes(action, policy).detail("account", account);
    }
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    Principal by = request.manager("policies");
    Call call = new Call(request, by, account(request, by, users));
    boolean isOperator =
        request.method().equals("GET") ? by.readsAllAccounts() : by.isResellerAdmin();
    if (!isOperator && !by.owned().contains(policies.storageAccount(call.account))) {
      throw forbidden(call.account);
    }
    List<String> parts =
        Splitter.on('/').omitEmptyStrings().splitToList(request.rawPath().substring(PATH.length()));
    try {
      if (parts.isEmpty()) {
        return all(call);
      }
      String name = NamedPolicy.checkedName(PercentCoding.decodeLeniently(parts.getFirst()));
      return switch (String.join("/", parts.subList(1, parts.size()))) {
        case "" -> one(call, name);
        case "attach" -> attachments(call, name, true);
        case "detach" -> attachments(call, name, false);
        default -> throw new ApiException(404);
      };
    } catch (Failure failure) {
      throw switch (failure.kind()) {
        case MISSING, GONE ->
            new ApiException(404, "There is no account " + call.account + ": create it first.");
        case OLD_FORMAT -> new ApiException(501, failure.text(), new Headers());
        case FULL -> new ApiException(507, failure.text(), new Headers());
        default -> new ApiException(503, "The policies cannot be reached now: try again.");
      };
    }
  }

  static ApiException forbidden(String account) {
    return new ApiException(
        403,
        "Only operators, and owners of "
            + account
            + " who are under no Deny, may manage its policies.");
  }

  /// The account that the query names, or else the sender's.
  static String account(RequestContext request, Principal by, ReloadableAuth users) {
    String account = QueryString.parse(request.received().rawQuery()).getOr("account", by.tenant());
    if (!TempAuthUser.isAccount(account)
        || users.isReserved(account)
        || !isName(account)
        || PercentCoding.encode(account).length() > MAX_NAME) {
      throw ApiException.badRequest(
          "Name the account (--account): what stands before the colon in the names of its users.");
    }
    return account;
  }

  /// Whether an account, a user or a group can have this name here.
  public static boolean isName(String name) {
    return !name.isBlank()
        && name.length() <= MAX_NAME
        && name.chars().noneMatch(Character::isISOControl);
  }

  private Response all(Call call) throws InterruptedException {
    return switch (call.request.method()) {
      case "GET" ->
          JsonApi.answer(
              200,
              new Listing(
                  policies.read(call.account).all().entrySet().stream()
                      .map(one -> shown(call, one.getKey(), one.getValue(), "", List.of()))
                      .toList()));
      case "DELETE" -> {
        if (!call.by.isResellerAdmin()) {
          throw new ApiException(403, "Only operators may reset the policies of an account.");
        }
        call.changes("policy:Reset", "");
        policies.reset(call.account);
        yield Response.empty(204);
      }
      default -> throw JsonApi.notAllowed("GET, DELETE");
    };
  }

  private Response one(Call call, String name) throws IOException, InterruptedException {
    return switch (call.request.method()) {
      case "GET" -> answer(call, name, policies.read(call.account), List.of());
      case "PUT" -> {
        IdentityPolicy document = document(call.request);
        call.changes("policy:Put", name).document(document.text());
        List<String> doubts = warnings.ofDocument(call.account, document, Planned.NOTHING);
        yield answer(
            call, name, change(call, all -> all.set(name, document, call.request.start())), doubts);
      }
      case "DELETE" -> {
        call.changes("policy:Delete", name);
        change(call, all -> all.remove(name));
        yield Response.empty(204);
      }
      default -> throw JsonApi.notAllowed("GET, PUT, DELETE");
    };
  }

  private static IdentityPolicy document(RequestContext request) throws IOException {
    String text = PercentCoding.utf8(JsonApi.bytes(request));
    if (text == null) {
      throw ApiException.badRequest("The policy is not UTF-8.");
    }
    return KeyRequests.policy(text);
  }

  private Response attachments(Call call, String name, boolean attaches)
      throws IOException, InterruptedException {
    if (!call.request.method().equals("POST")) {
      throw JsonApi.notAllowed("POST");
    }
    JsonNode fields = JsonApi.body(call.request, Shape.names(Holders.class), "users and groups");
    Holders asked = JsonApi.read(fields, Holders.class, PolicyRequests::notNames);
    Set<String> given = names("users", asked.users);
    Set<String> groups = names("groups", asked.groups);
    if (given.isEmpty() && groups.isEmpty()) {
      throw ApiException.badRequest("Name at least one user or group.");
    }
    Set<String> logins = logins(given, call.account, federation);
    call.changes(attaches ? "policy:Attach" : "policy:Detach", name)
        .detail("users", given)
        .detail("groups", groups);
    if (!attaches) {
      return answer(call, name, change(call, all -> all.detach(name, logins, groups)), List.of());
    }
    IdentityPolicy document = policies.read(call.account).get(name).document();
    List<String> doubts =
        warnings.ofHolders(call.account, document, logins, groups, Planned.NOTHING);
    return answer(call, name, change(call, all -> all.attach(name, logins, groups)), doubts);
  }

  /// The users as principals spell them.
  static Set<String> logins(Set<String> given, String account, Federation federation) {
    for (String login : given) {
      if (!login.startsWith(account + ":") || login.endsWith(":")) {
        throw ApiException.badRequest(
            "\"%s\" is no user of this account: expected is %s:USER. Other accounts get rights by bucket policies."
                .formatted(login, account));
      }
    }
    return given.stream().map(federation::spelling).collect(Collectors.toCollection(TreeSet::new));
  }

  static Set<String> names(String field, List<String> given) {
    if (!given.stream().allMatch(PolicyRequests::isName)) {
      throw notNames(field);
    }
    return new TreeSet<>(given);
  }

  static ApiException notNames(String field) {
    return ApiException.badRequest(
        field + " must be a list of names, each of 1 to " + MAX_NAME + " characters in one line.");
  }

  private AccountPolicies change(Call call, UnaryOperator<AccountPolicies> change)
      throws InterruptedException {
    return policies.change(
        call.account,
        before -> {
          AccountPolicies next = change.apply(before);
          if (call.by.tenant().equals(call.account)
              && next.of(call.by, policies.storageAccount(call.account)).restricts()) {
            throw new ApiException(
                409,
                "This would put you under a Deny, and you could not undo it: ask another owner or an operator.");
          }
          return next;
        });
  }

  private static Response answer(
      Call call, String name, AccountPolicies all, List<String> warnings) {
    NamedPolicy policy = all.get(name);
    return JsonApi.answer(200, shown(call, name, policy, policy.document().text(), warnings));
  }

  private static Policy shown(
      Call call, String name, NamedPolicy policy, String text, List<String> warnings) {
    return new Policy(
        call.account,
        name,
        NamedPolicy.BUILT_IN.containsKey(name),
        List.copyOf(policy.users()),
        List.copyOf(policy.groups()),
        text,
        warnings);
  }
}
