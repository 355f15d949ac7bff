package org.martlet.proxyserver.s3.iam;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.PolicyAdministration;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.auth.policy.NamedPolicy;

/// The actions on managed policies, for one call. A policy keeps only its newest version.
record IamPolicies(PolicyAdministration policies, Manager by, IamForm form, IamResult out) {
  private record Found(String name, NamedPolicy policy) {}

  void create() throws InterruptedException {
    String name = form.name("PolicyName");
    showWhole(new Found(name, policies.create(by, name, form.document(), form.labels())));
  }

  void get() throws InterruptedException {
    showWhole(named());
  }

  void delete() throws InterruptedException {
    policies.remove(by, named().name);
  }

  void relabel(UnaryOperator<Labels> change) throws InterruptedException {
    policies.relabel(by, named().name, change);
  }

  void listTags() throws InterruptedException {
    out.pageOfTags(named().policy.labels());
  }

  void list() throws InterruptedException {
    String scope = form.raw().choice("Scope", "All", "AWS", "Local").orElse("All");
    boolean onlyAttached = form.raw().flag("OnlyAttached");
    // No policy is a permissions boundary here.
    boolean ofBoundaries =
        form.raw()
            .choice("PolicyUsageFilter", "PermissionsPolicy", "PermissionsBoundary")
            .equals(Optional.of("PermissionsBoundary"));
    List<Found> wanted =
        belowPrefix()
            .filter(one -> !ofBoundaries)
            .filter(
                one -> !scope.equals(NamedPolicy.BUILT_IN.containsKey(one.name) ? "Local" : "AWS"))
            .filter(one -> !onlyAttached || !holders(one.policy).isEmpty())
            .toList();
    out.page("Policies", wanted, Found::name, this::show);
  }

  void createVersion() throws InterruptedException {
    String name = named().name;
    if (!form.raw().flag("SetAsDefault")) {
      throw IamErrors.notImplemented(
          "A policy has only one version here, so a new one needs SetAsDefault (--set-as-default).");
    }
    NamedPolicy next = policies.replace(by, name, form.document());
    out.within("PolicyVersion", () -> showVersion(next));
  }

  void getVersion() throws InterruptedException {
    NamedPolicy policy = inNamedVersion();
    out.within(
        "PolicyVersion",
        () -> {
          showVersion(policy);
          out.document("Document", policy.document());
        });
  }

  void listVersions() throws InterruptedException {
    out.page("Versions", List.of(named().policy), IamPolicies::version, this::showVersion);
  }

  /// The only version is the default already.
  void setDefaultVersion() throws InterruptedException {
    inNamedVersion();
  }

  /// Scripts delete the version that they have just replaced, which is gone already.
  void deleteVersion() throws InterruptedException {
    String id = form.name("VersionId");
    if (!id.matches("v[1-9]\\d{0,8}")
        || Integer.parseInt(id.substring(1)) >= named().policy.revision().version()) {
      throw IamErrors.deleteConflict(
          version(inNamedVersion()) + " is the default version: delete the policy instead.");
    }
  }

  void attach(Holder holder) throws InterruptedException {
    policies.attach(by, holder, List.of(named().name));
  }

  void detach(Holder holder) throws InterruptedException {
    String name = named().name;
    if (policies.detach(by, holder, List.of(name)).isEmpty()) {
      throw IamErrors.noSuchEntity(
          "The policy " + Arns.shownName(name) + " is not attached to " + holder.name() + ".");
    }
  }

  void listAttached(Holder holder) throws InterruptedException {
    List<String> names = policies.attachedTo(by, holder);
    out.page(
        "AttachedPolicies",
        belowPrefix().filter(one -> names.contains(one.name)).toList(),
        Found::name,
        one -> showName(one, "PolicyArn"));
  }

  void listHolders() throws InterruptedException {
    Optional<String> kind = form.raw().choice("EntityFilter", "User", "Group", "Role");
    List<Holder> wanted =
        holders(named().policy).stream()
            .filter(one -> kind.map(IamResult.kind(one)::equals).orElse(true))
            .toList();
    Paging.Slice<Holder> page =
        out.paging().of(wanted, one -> IamResult.kind(one) + "/" + one.name());
    for (String each : List.of("Group", "User", "Role")) {
      out.members(
          "Policy" + each + "s",
          page.items().stream().filter(one -> IamResult.kind(one).equals(each)).toList(),
          one -> out.holder(one).element(each + "Id", one.name()));
    }
    out.endPage(page.next());
  }

  private static List<Holder> holders(NamedPolicy policy) {
    return Stream.concat(
            policy.users().stream().map(Holder::user), policy.groups().stream().map(Holder::group))
        .toList();
  }

  private Stream<Found> belowPrefix() throws InterruptedException {
    String prefix = form.pathPrefix();
    return policies.list(by).entrySet().stream()
        .map(one -> new Found(one.getKey(), one.getValue()))
        .filter(one -> one.policy.labels().path().startsWith(prefix));
  }

  private Found named() throws InterruptedException {
    Map<String, NamedPolicy> all = policies.list(by);
    String name = out.arns().policyIn(form.raw().required("PolicyArn"), all);
    return new Found(name, Objects.requireNonNull(all.get(name)));
  }

  private NamedPolicy inNamedVersion() throws InterruptedException {
    NamedPolicy policy = named().policy;
    if (!form.name("VersionId").equals(version(policy))) {
      throw IamErrors.noSuchEntity(
          "The policy has only the version " + version(policy) + ": earlier ones are not kept.");
    }
    return policy;
  }

  private static String version(NamedPolicy policy) {
    return "v" + policy.revision().version();
  }

  private void showVersion(NamedPolicy policy) {
    out.xml()
        .element("VersionId", version(policy))
        .element("IsDefaultVersion", true)
        .element("CreateDate", policy.revision().updated().toString());
  }

  private void showWhole(Found found) {
    Labels labels = found.policy.labels();
    out.within(
        "Policy",
        () -> {
          show(found);
          out.xml().element("Description", labels.description());
          out.tags(labels);
        });
  }

  private void show(Found found) {
    NamedPolicy policy = found.policy;
    showName(found, "Arn");
    out.xml()
        .element("PolicyId", found.name)
        .element("Path", policy.labels().path())
        .element("DefaultVersionId", version(policy))
        .element("AttachmentCount", holders(policy).size())
        .element("IsAttachable", true)
        .element("CreateDate", policy.revision().created().toString())
        .element("UpdateDate", policy.revision().updated().toString());
  }

  private void showName(Found found, String elementOfArn) {
    out.xml()
        .element("PolicyName", Arns.shownName(found.name))
        .element(elementOfArn, out.arns().ofPolicy(found.name, found.policy.labels()));
  }
}
