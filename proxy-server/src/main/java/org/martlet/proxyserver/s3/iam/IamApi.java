package org.martlet.proxyserver.s3.iam;

import com.google.common.base.Ascii;
import java.util.function.Supplier;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.query.QueryException;
import org.martlet.proxyserver.s3.query.QueryForm;
import org.martlet.proxyserver.s3.query.QueryService;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Failure;

/// Answers the calls of IAM.
///
/// - Threads: any; blocks.
public final class IamApi implements QueryService {
  private final Administration admin;

  private interface Answer {
    void give() throws InterruptedException;
  }

  public IamApi(Administration admin) {
    this.admin = admin;
  }

  @Override
  public String name() {
    return "iam";
  }

  @Override
  public String version() {
    return "2010-05-08";
  }

  @Override
  public boolean administers() {
    return true;
  }

  @Override
  public boolean has(String action) {
    return IamAction.named(action).isPresent();
  }

  @Override
  public QueryException translate(ApiException problem) {
    return IamErrors.of(problem);
  }

  @Override
  public void answer(
      RequestContext request, QueryForm raw, Supplier<Credential> signer, XmlWriter result)
      throws InterruptedException {
    IamAction action = IamAction.named(raw.action()).orElseThrow(() -> unknown(raw.action()));
    Manager by = admin.signedBy(request, signer.get());
    raw.check(version(), action.parameters());
    var form = new IamForm(raw);
    try {
      answerTo(action, by, form, new IamResult(result, new Arns(by.account()), form.paging()))
          .give();
    } catch (Failure failure) {
      throw IamErrors.of(failure);
    }
  }

  private static QueryException unknown(String action) {
    String instead = "It has users, access keys, groups and policies.";
    if (action.matches(".*(Role|Provider).*")) {
      instead =
          "There are no roles: temporary keys have the rights of their user, or of a provider's rule in proxy-server.toml.";
    } else if (action.matches(".*(LoginProfile|Password).*")) {
      instead = "Set a password with: martlet users reset-password";
    } else if (action.contains("MFA")) {
      instead = "For MFA, let users sign in at an OpenID provider.";
    }
    return IamErrors.notImplemented(
        "This server's IAM does not have the action \"%s\". %s"
            .formatted(Ascii.truncate(action, 64, "..."), instead));
  }

  private Answer answerTo(IamAction action, Manager by, IamForm form, IamResult out) {
    var users = new IamUsers(admin, by, form, out);
    var keys = new IamKeys(admin.keys(), by, form, out);
    var groups = new IamGroups(admin, by, form, out);
    var policies = new IamPolicies(admin.policies(), by, form, out);
    var inline = new IamInlinePolicies(admin.policies(), by, form, out);
    Supplier<Holder> holder =
        action.parameters().contains("GroupName") ? groups::holder : users::holder;
    return switch (action) {
      case CREATE_USER -> users::create;
      case GET_USER -> users::get;
      case UPDATE_USER -> () -> users.relabel(form.moving("UserName"));
      case DELETE_USER -> users::delete;
      case LIST_USERS -> users::list;
      case TAG_USER -> () -> users.relabel(form.tagging());
      case UNTAG_USER -> () -> users.relabel(form.untagging());
      case LIST_USER_TAGS -> () -> out.pageOfTags(users.named().labels());
      case CREATE_ACCESS_KEY -> () -> keys.create(users.namedOrCaller());
      case UPDATE_ACCESS_KEY -> () -> keys.update(users.namedOrCaller());
      case DELETE_ACCESS_KEY -> () -> keys.delete(users.namedOrCaller());
      case LIST_ACCESS_KEYS -> () -> keys.list(users.namedOrCaller());
      case GET_ACCESS_KEY_LAST_USED -> keys::lastUsed;
      case CREATE_GROUP -> groups::create;
      case GET_GROUP -> groups::get;
      case UPDATE_GROUP -> groups::update;
      case DELETE_GROUP -> groups::delete;
      case LIST_GROUPS -> groups::list;
      case ADD_USER_TO_GROUP -> () -> groups.add(users.login());
      case REMOVE_USER_FROM_GROUP -> () -> groups.remove(users.login());
      case LIST_GROUPS_FOR_USER -> () -> groups.listFor(users.named());
      case CREATE_POLICY -> policies::create;
      case GET_POLICY -> policies::get;
      case DELETE_POLICY -> policies::delete;
      case LIST_POLICIES -> policies::list;
      case CREATE_POLICY_VERSION -> policies::createVersion;
      case GET_POLICY_VERSION -> policies::getVersion;
      case SET_DEFAULT_POLICY_VERSION -> policies::setDefaultVersion;
      case DELETE_POLICY_VERSION -> policies::deleteVersion;
      case LIST_POLICY_VERSIONS -> policies::listVersions;
      case TAG_POLICY -> () -> policies.relabel(form.tagging());
      case UNTAG_POLICY -> () -> policies.relabel(form.untagging());
      case LIST_POLICY_TAGS -> policies::listTags;
      case LIST_ENTITIES_FOR_POLICY -> policies::listHolders;
      case ATTACH_USER_POLICY, ATTACH_GROUP_POLICY -> () -> policies.attach(holder.get());
      case DETACH_USER_POLICY, DETACH_GROUP_POLICY -> () -> policies.detach(holder.get());
      case LIST_ATTACHED_USER_POLICIES, LIST_ATTACHED_GROUP_POLICIES ->
          () -> policies.listAttached(holder.get());
      case PUT_USER_POLICY, PUT_GROUP_POLICY -> () -> inline.put(holder.get());
      case GET_USER_POLICY, GET_GROUP_POLICY -> () -> inline.get(holder.get());
      case DELETE_USER_POLICY, DELETE_GROUP_POLICY -> () -> inline.delete(holder.get());
      case LIST_USER_POLICIES, LIST_GROUP_POLICIES -> () -> inline.list(holder.get());
      case GET_LOGIN_PROFILE, DELETE_LOGIN_PROFILE ->
          throw IamErrors.noSuchEntity(
              "There are no login profiles: martlet users manages passwords.");
      case LIST_MFA_DEVICES -> () -> users.listNone("MFADevices");
      case LIST_VIRTUAL_MFA_DEVICES -> () -> users.listNone("VirtualMFADevices");
      case LIST_SSH_PUBLIC_KEYS -> () -> users.listNone("SSHPublicKeys");
      case LIST_SIGNING_CERTIFICATES -> () -> users.listNone("Certificates");
      case LIST_SERVICE_SPECIFIC_CREDENTIALS -> () -> users.listNone("ServiceSpecificCredentials");
    };
  }
}
