package org.martlet.proxyserver.auth.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.auth.policy.PolicyNames;
import org.martlet.proxyserver.auth.policy.PolicyWarnings;
import org.martlet.proxyserver.auth.policy.PolicyWarnings.Planned;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;

/// The operations on the named identity policies of an account.
public record PolicyRequests(
    Administration admin, ReloadableAuth users, Federation federation, PolicyWarnings warnings) {
  private static final String REFUSAL =
      "Only operators, and owners of an account who are under no Deny, may manage its policies.";

  public static final Operation<Query, None, Listing> LIST =
      Operation.read(
              "listPolicies",
              "GET /policies",
              Right.OWNER_OR_READER,
              "Lists the policies of an account; without `limit` and `after`, all at once.")
          .with(Query.class)
          .returns(Listing.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Scope, None, None> RESET =
      Operation.change(
              "resetPolicies",
              "DELETE /policies",
              Right.OPERATOR,
              "policy:Reset",
              "Drops the policies and groups of an account if they cannot be read.")
          .with(Scope.class)
          .refusing("Only operators may reset the policies of an account.")
          .lenient();
  public static final Operation<Name, None, Policy> GET =
      Operation.read(
              "getPolicy",
              "GET /policies/{name}",
              Right.OWNER_OR_READER,
              "Shows a policy with its document.")
          .with(Name.class)
          .returns(Policy.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, String, Policy> PUT =
      Operation.change(
              "putPolicy",
              "PUT /policies/{name}",
              Right.OWNER,
              "policy:Put",
              "Creates or replaces a policy.")
          .with(Name.class)
          .takesDocument("application/json")
          .returns(Policy.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, None, None> DELETE =
      Operation.change(
              "deletePolicy",
              "DELETE /policies/{name}",
              Right.OWNER,
              "policy:Delete",
              "Removes a policy that is not attached.")
          .with(Name.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, Holders, Policy> ATTACH =
      Operation.change(
              "attachPolicy",
              "POST /policies/{name}/attach",
              Right.OWNER,
              "policy:Attach",
              "Attaches a policy to users and groups.")
          .with(Name.class)
          .takes(Holders.class)
          .returns(Policy.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, Holders, Policy> DETACH =
      Operation.change(
              "detachPolicy",
              "POST /policies/{name}/detach",
              Right.OWNER,
              "policy:Detach",
              "Detaches a policy from users and groups.")
          .with(Name.class)
          .takes(Holders.class)
          .returns(Policy.class)
          .refusing(REFUSAL)
          .lenient();

  /// @param account empty for the sender's
  public record Scope(Optional<String> account) {}

  public record Query(Optional<String> account, @OrEmpty String after, Optional<Integer> limit) {}

  public record Name(String name, Optional<String> account) {}

  /// @param policy the document; empty in lists
  public record Policy(
      String account,
      String name,
      boolean builtIn,
      List<String> users,
      List<String> groups,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) String policy,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> warnings) {}

  @JsonInclude(Include.NON_ABSENT)
  public record Listing(List<Policy> policies, Optional<String> next) {}

  /// Those to whom a policy is to be attached, or from whom it is to be detached.
  public record Holders(@OrEmpty List<String> users, @OrEmpty List<String> groups) {}

  public List<Route<?, ?, ?>> routes() {
    return Calls.routes(
        "The policies",
        LIST.to(this::list),
        RESET.to(this::reset),
        GET.to(this::get),
        PUT.to(this::put),
        DELETE.to(this::delete),
        ATTACH.to(call -> attachments(call, true)),
        DETACH.to(call -> attachments(call, false)));
  }

  private Listing list(AdminCall<Query, None> call) throws InterruptedException {
    Manager manager = Calls.inAccount(call, users);
    List<Policy> all =
        admin.policies().list(manager).entrySet().stream()
            .map(one -> shown(manager, one.getKey(), one.getValue(), "", List.of()))
            .toList();
    Paging paging = new Paging(call.parameters().after, call.parameters().limit);
    if (paging.equals(Paging.FIRST)) {
      return new Listing(all, Optional.empty());
    }
    Paging.Slice<Policy> page = paging.of(all, Policy::name);
    return new Listing(page.items(), page.next());
  }

  private None reset(AdminCall<Scope, None> call) throws InterruptedException {
    admin.policies().reset(Calls.inAccount(call, users));
    return None.NONE;
  }

  private Policy get(AdminCall<Name, None> call) throws InterruptedException {
    Manager manager = Calls.inAccount(call, users);
    return whole(manager, name(call), admin.policies().get(manager, name(call)), List.of());
  }

  private Policy put(AdminCall<Name, String> call) throws IOException, InterruptedException {
    Manager manager = owner(call);
    String name = name(call);
    IdentityPolicy document = NamedPolicy.parse(call.body());
    List<String> doubts = warnings.ofDocument(manager.account(), document, Planned.NOTHING);
    return whole(manager, name, admin.policies().put(manager, name, document), doubts);
  }

  private None delete(AdminCall<Name, None> call) throws InterruptedException {
    admin.policies().remove(owner(call), name(call));
    return None.NONE;
  }

  private Policy attachments(AdminCall<Name, Holders> call, boolean attaches)
      throws IOException, InterruptedException {
    Manager manager = owner(call);
    String name = name(call);
    Holders asked = call.body();
    Set<String> logins =
        PolicyNames.logins(PolicyNames.names("users", asked.users), manager.account(), federation);
    Set<String> groups = PolicyNames.names("groups", asked.groups);
    if (logins.isEmpty() && groups.isEmpty()) {
      throw ApiException.badRequest("Name at least one user or group.");
    }
    call.changes(name);
    List<String> doubts =
        attaches
            ? warnings.ofHolders(
                manager.account(),
                admin.policies().get(manager, name).document(),
                logins,
                groups,
                Planned.NOTHING)
            : List.of();
    return whole(
        manager,
        name,
        admin.policies().setAttached(manager, name, logins, groups, attaches),
        doubts);
  }

  /// Warnings take lookups in the account, so the right comes first.
  private Manager owner(AdminCall<Name, ?> call) {
    Manager manager = Calls.inAccount(call, users);
    admin.rights().mustOwn(manager, manager.account());
    return manager;
  }

  private static String name(AdminCall<Name, ?> call) {
    return NamedPolicy.checkedName(call.parameters().name);
  }

  private static Policy whole(
      Manager manager, String name, NamedPolicy policy, List<String> warnings) {
    return shown(manager, name, policy, policy.document().text(), warnings);
  }

  private static Policy shown(
      Manager manager, String name, NamedPolicy policy, String text, List<String> warnings) {
    return new Policy(
        manager.account(),
        name,
        NamedPolicy.BUILT_IN.containsKey(name),
        List.copyOf(policy.users()),
        List.copyOf(policy.groups()),
        text,
        warnings);
  }
}
