package org.martlet.proxyserver.minio;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.collect.Maps;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.PolicyAdministration;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;
import tools.jackson.databind.JsonNode;

/// `mc admin policy`, but for attachments.
record PolicyRoutes(PolicyAdministration policies) {
  record PolicyInfo(
      @JsonProperty("PolicyName") String name,
      @JsonProperty("Policy") JsonNode policy,
      @JsonProperty("CreateDate") Optional<Instant> created,
      @JsonProperty("UpdateDate") Optional<Instant> updated) {}

  List<MinioRoute> routes() {
    return List.of(
        MinioRoute.forManagers("PUT add-canned-policy", this::put),
        MinioRoute.forManagers("GET info-canned-policy", this::info),
        MinioRoute.forManagers("GET list-canned-policies", this::list),
        MinioRoute.forManagers("DELETE remove-canned-policy", this::remove));
  }

  private Response put(MinioCall call) throws InterruptedException {
    String name = call.parameter("name");
    JsonNode document = call.document();
    if (name.equals(CannedPolicies.CONSOLE_ADMIN) && !PolicyDocuments.allowsEverything(document)) {
      throw ApiException.badRequest(
          name
              + " makes its users owners of the account, and cannot allow less: use another name.");
    }
    policies.put(call.manager(), CannedPolicies.storedName(name), PolicyDocuments.read(document));
    return MinioCall.done(200);
  }

  /// Older clients name no version, and get only the document.
  private Response info(MinioCall call) throws InterruptedException {
    PolicyInfo info = named(call.manager(), call.parameter("name"));
    return MinioJson.answer(200, call.parameters("v").isEmpty() ? info.policy : info);
  }

  private PolicyInfo named(Manager manager, String name) throws InterruptedException {
    InlineName inline = InlineName.parse(manager, name).orElse(null);
    if (inline != null) {
      IdentityPolicy own = policies.inline(manager, inline.holder(), inline.policy());
      return new PolicyInfo(name, PolicyDocuments.shown(own), Optional.empty(), Optional.empty());
    }
    CannedPolicies all = new CannedPolicies(policies.list(manager));
    Optional<NamedPolicy.Revision> revision = all.find(name).map(NamedPolicy::revision);
    return new PolicyInfo(
        name,
        all.document(name),
        revision.map(NamedPolicy.Revision::created),
        revision.map(NamedPolicy.Revision::updated));
  }

  private Response list(MinioCall call) throws InterruptedException {
    CannedPolicies all = new CannedPolicies(policies.list(call.manager()));
    return MinioJson.answer(200, Maps.toMap(all.names(), all::document));
  }

  /// As at MinIO, a missing policy counts as removed.
  private Response remove(MinioCall call) throws InterruptedException {
    String name = call.parameter("name");
    if (CannedPolicies.isBuiltIn(name)) {
      throw ApiException.badRequest("The policy " + name + " is built in, and cannot be removed.");
    }
    try {
      policies.remove(call.manager(), name);
    } catch (ApiException problem) {
      if (problem.code() != ApiCode.NO_SUCH_POLICY) {
        throw MinioException.renamed(problem, ApiCode.IN_USE, "XMinioIAMPolicyInUse");
      }
      call.request().audit().changesNothing();
    }
    return MinioCall.done(200);
  }
}
