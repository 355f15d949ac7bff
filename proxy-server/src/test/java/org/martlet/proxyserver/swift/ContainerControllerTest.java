package org.martlet.proxyserver.swift;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.clusterclient.backend.FakeListingServers;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.rights.ContainerAcl;
import org.martlet.storageservice.rights.Senders;
import org.martlet.storageservice.rights.Verdict;

class ContainerControllerTest {
  private static final String ACCOUNT = "/AUTH_a";
  private static final String CONTAINER = "/AUTH_a/c";

  private final FakeListingServers servers = new FakeListingServers();
  private final ApiFixture api =
      new ApiFixture(
          servers,
          true,
          List.of(
              new StoragePolicy(1, "silver", false, false),
              new StoragePolicy(2, "old", false, true)));
  private ContainerController controller = controller(AccountLimits.NONE);

  private ContainerController controller(AccountLimits limits) {
    return new ContainerController(
        new Containers(servers, api.accounts, api.cache, api.policies, limits),
        api.listings,
        api.policies,
        Constraints.defaults(),
        ContainerAcl::clean,
        true,
        ForeignIds.NONE);
  }

  private void accountExists() {
    servers.answer("HEAD", ACCOUNT, 204);
  }

  @Test
  void putCreatesWithTheDefaultPolicy() {
    accountExists();
    servers.answer("PUT", CONTAINER, 201);
    assertThat(ask("PUT", "", "X-Container-Meta-A", "b").status()).isEqualTo(201);
    Headers sent = servers.lastAsked().headers();
    assertThat(sent.get("X-Backend-Storage-Policy-Default")).isEqualTo("0");
    assertThat(sent.contains("X-Backend-Storage-Policy-Index")).isFalse();
    assertThat(sent.get("X-Container-Meta-A")).isEqualTo("b");
    assertThat(sent.get("X-Timestamp")).isEqualTo("1000000000.00000");
  }

  @Test
  void earlierVersionsGoToTheContainerThatIsNamed() {
    accountExists();
    servers.answer("POST", CONTAINER, 204);
    assertThat(ask("POST", "", "X-History-Location", "old%20ones").status()).isEqualTo(204);
    Headers sent = servers.lastAsked().headers();
    assertThat(sent.get("X-Container-Sysmeta-Versions-Location")).isEqualTo("old%20ones");
    assertThat(sent.get("X-Container-Sysmeta-Versions-Mode")).isEqualTo("history");
    ask("POST", "", "X-Remove-Versions-Location", "x");
    assertThat(servers.lastAsked().headers().get("X-Container-Sysmeta-Versions-Location"))
        .isEmpty();
    ask("POST", "", "X-Container-Meta-A", "b");
    assertThat(servers.lastAsked().headers().contains("X-Container-Sysmeta-Versions-Location"))
        .isFalse();
  }

  @Test
  void anAccountHasOnlySoManyContainers() {
    controller = controller(new AccountLimits(2, Set.of()));
    servers.answer("HEAD", ACCOUNT, 204, "", "X-Account-Container-Count", "2");
    Response refused = ask("PUT", "");
    assertThat(refused.status()).isEqualTo(403);
    assertThat(Requests.text(refused)).isEqualTo("Reached container limit of 2");
    servers.answer("HEAD", CONTAINER, 204).answer("PUT", CONTAINER, 202);
    assertThat(ask("PUT", "").status()).isEqualTo(202);
  }

  @Test
  void versioningIsSwitchedOnAndOff() throws Exception {
    accountExists();
    servers.answer("HEAD", CONTAINER, 404);
    servers.answer("PUT", CONTAINER, 201);
    String name = "X-Container-Sysmeta-Versions-Enabled";
    ask("PUT", "", "X-Versions-Enabled", "true", "X-Storage-Policy", "silver");
    assertThat(servers.lastAsked().headers().get(name)).isEqualTo("true");
    ask("PUT", "", "X-Versions-Enabled", "false", "X-Storage-Policy", "silver");
    assertThat(servers.lastAsked().headers().get(name)).isEqualTo("false");
  }

  @ParameterizedTest
  @CsvSource({"X-Versions-Location", "X-History-Location"})
  void aContainerWithVersionsGetsNoVersionedWrites(String location) {
    accountExists();
    servers.answer("HEAD", CONTAINER, 204, "", "X-Container-Sysmeta-Versions-Enabled", "true");
    servers.answer("POST", CONTAINER, 204);
    assertThat(ask("POST", "", location, "old").status()).isEqualTo(400);
    assertThat(ask("PUT", "", location, "old").status()).isEqualTo(400);
    assertThat(ask("POST", "", location, "").status()).isEqualTo(204);
    assertThat(ask("POST", "", location, "old", "X-Versions-Enabled", "false").status())
        .isEqualTo(204);
  }

  @Test
  void putWithANamedPolicyAsksForIt() {
    accountExists();
    servers.answer("PUT", CONTAINER, 202);
    assertThat(ask("PUT", "", "X-Storage-Policy", "Silver").status()).isEqualTo(202);
    assertThat(servers.lastAsked().headers().get("X-Backend-Storage-Policy-Index")).isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource({"nonsense", "old"})
  void putWithAPolicyThatIsNotToBeUsedIs400(String policy) {
    accountExists();
    assertThat(ask("PUT", "", "X-Storage-Policy", policy).status()).isEqualTo(400);
    assertThat(servers.methodsAsked()).doesNotContain("PUT " + CONTAINER);
  }

  @Test
  void putWithAnotherPolicyThanBeforeIs409() {
    accountExists();
    servers.answer("HEAD", CONTAINER, 204, "", "X-Backend-PUT-Timestamp", "0000000500.00000");
    servers.answer("PUT", CONTAINER, 409);
    assertThat(ask("PUT", "", "X-Storage-Policy", "silver").status()).isEqualTo(409);
    assertThat(servers.methodsAsked()).containsOnlyOnce("PUT " + CONTAINER);
  }

  @Test
  void aChangeThatMeetsALaterClockIsRepeatedWithOneLaterStill() {
    accountExists();
    servers.answer("HEAD", CONTAINER, 204, "", "X-Backend-PUT-Timestamp", "0000000500.00000");
    servers.answer("HEAD", CONTAINER, 404, "", "X-Backend-DELETE-Timestamp", "1000000009.00000");
    servers.answer("PUT", CONTAINER, 409).answer("PUT", CONTAINER, 201);
    assertThat(ask("PUT", "").status()).isEqualTo(201);
    assertThat(servers.lastAsked().headers().get("X-Timestamp")).isEqualTo("1000000009.00001");
  }

  @Test
  void clocksAreNotOutbidForEver() {
    accountExists();
    servers.answer("HEAD", CONTAINER, 404, "", "X-Backend-DELETE-Timestamp", "2000000000.00000");
    servers.answer("PUT", CONTAINER, 409);
    assertThat(ask("PUT", "").status()).isEqualTo(409);
    assertThat(servers.methodsAsked().stream().filter(("PUT " + CONTAINER)::equals)).hasSize(2);
  }

  @Test
  void putCreatesTheAccountFirst() {
    servers.answer("HEAD", ACCOUNT, 404);
    servers.answer("PUT", ACCOUNT, 201);
    servers.answer("PUT", CONTAINER, 201);
    assertThat(ask("PUT", "").status()).isEqualTo(201);
    assertThat(servers.methodsAsked())
        .endsWith("HEAD " + ACCOUNT, "PUT " + ACCOUNT, "HEAD " + CONTAINER, "PUT " + CONTAINER);
  }

  @Test
  void onlyAPutWithoutChangesGoesOnWhileTheRulesCannotBeRead() {
    servers.answer("HEAD", ACCOUNT, 204);
    servers.answer("HEAD", CONTAINER, 503);
    servers.answer("PUT", CONTAINER, 201);
    assertThat(ask("PUT", "", "X-Container-Meta-A", "1").status()).isEqualTo(503);
    assertThat(ask("PUT", "").status()).isEqualTo(201);
  }

  @Test
  void inADeletedAccountNothingIsCreated() {
    servers.answer("HEAD", ACCOUNT, 404, "", "X-Account-Status", "Deleted");
    assertThat(ask("PUT", "").status()).isEqualTo(404);
    assertThat(servers.methodsAsked()).containsOnly("HEAD " + ACCOUNT);
  }

  @Test
  void anAccountThatCannotBeCreatedNowIs503() {
    servers.answer("HEAD", ACCOUNT, 404);
    servers.answer("PUT", ACCOUNT, 503);
    assertThat(ask("PUT", "").status()).isEqualTo(503);
  }

  @Test
  void aclsAreStoredInOneForm() {
    accountExists();
    servers.answer("POST", CONTAINER, 204);
    assertThat(
            ask("POST", "", "X-Container-Read", " .r:* , test:x", "X-Remove-Container-Write", "x")
                .status())
        .isEqualTo(204);
    Headers sent = servers.lastAsked().headers();
    assertThat(sent.get("X-Container-Read")).isEqualTo(".r:*,test:x");
    assertThat(sent.get("X-Container-Write")).isEmpty();
  }

  @Test
  void repeatedAclsAndMetadataCountTogether() {
    accountExists();
    servers.answer("POST", CONTAINER, 204);
    Response response =
        ask(
            "POST",
            "",
            "X-Container-Read",
            "test:a",
            "x-container-read",
            "test:b",
            "X-Container-Meta-D",
            "1",
            "X-Container-Meta-D",
            "2");
    assertThat(response.status()).isEqualTo(204);
    assertThat(servers.lastAsked().headers().all("X-Container-Read"))
        .containsExactly("test:a,test:b");
    assertThat(servers.lastAsked().headers().all("X-Container-Meta-D")).containsExactly("1,2");
  }

  @Test
  void anAclThatMeansNothingIs400WithTheReason() {
    accountExists();
    Response response = ask("PUT", "", "X-Container-Write", ".r:*");
    assertThat(response.status()).isEqualTo(400);
    assertThat(Requests.text(response)).contains("Referrers not allowed in write ACL");
  }

  @ParameterizedTest
  @CsvSource({"Bytes, many, bytes", "Bytes, -1, bytes", "Count, 1.5, count"})
  void aQuotaThatIsNoNumberIs400(String name, String value, String told) {
    accountExists();
    Response response = ask("POST", "", "X-Container-Meta-Quota-" + name, value);
    assertThat(response.status()).isEqualTo(400);
    assertThat(Requests.text(response)).isEqualTo("Invalid " + told + " quota.");
  }

  @Test
  void whoIsNoOwnerSetsNoAcl() {
    accountExists();
    servers.answer("POST", CONTAINER, 204);
    RequestContext request =
        request("POST", "", "X-Container-Read", "all", "X-Remove-Container-Write", "x");
    request.authenticated(null, Senders.WRITER);
    assertThat(ask(request).status()).isEqualTo(204);
    assertThat(servers.lastAsked().headers().contains("X-Container-Read")).isFalse();
    assertThat(servers.lastAsked().headers().contains("X-Container-Write")).isFalse();
  }

  @Test
  void headShowsWhatOwnersMaySee() {
    accountExists();
    servers.answer(
        "HEAD",
        CONTAINER,
        204,
        "",
        "X-Container-Object-Count",
        "3",
        "X-Container-Read",
        "test:x",
        "X-Backend-Storage-Policy-Index",
        "1");
    Response owner = ask("HEAD", "");
    assertThat(owner.status()).isEqualTo(204);
    assertThat(owner.headers().get("X-Container-Object-Count")).isEqualTo("3");
    assertThat(owner.headers().get("X-Container-Read")).isEqualTo("test:x");
    assertThat(owner.headers().get("X-Storage-Policy")).isEqualTo("silver");
    RequestContext reader = request("HEAD", "");
    reader.authenticated(
        null,
        (who, effect, container, facts) ->
            "test:x".equals(container.readAcl()) ? Verdict.Rule.ACL.verdict() : Senders.DENIED);
    Response read = ask(reader);
    assertThat(read.status()).isEqualTo(204);
    assertThat(read.headers().contains("X-Container-Read")).isFalse();
  }

  @Test
  void whoMayNotReadDoesNotLearnWhetherItExists() {
    accountExists();
    RequestContext missing = request("GET", "");
    missing.authenticated(null, (who, effect, container, facts) -> Senders.DENIED);
    assertThat(ask(missing).status()).isEqualTo(401);
    servers.answer("GET", CONTAINER, 200, "[]");
    RequestContext present = request("GET", "");
    present.authenticated(
        Senders.user("test:x"), (who, effect, container, facts) -> Senders.DENIED);
    assertThat(ask(present).status()).isEqualTo(403);
  }

  @Test
  void aMissingContainerIs404ToItsOwner() {
    accountExists();
    assertThat(ask("GET", "").status()).isEqualTo(404);
    servers.answer("DELETE", CONTAINER, 404);
    assertThat(ask("DELETE", "").status()).isEqualTo(404);
    servers.answer("POST", CONTAINER, 404);
    assertThat(ask("POST", "").status()).isEqualTo(404);
  }

  @Test
  void inAMissingAccountReadsAre404AndCreateNothing() {
    assertThat(ask("GET", "").status()).isEqualTo(404);
    assertThat(ask("POST", "").status()).isEqualTo(404);
    assertThat(ask("DELETE", "").status()).isEqualTo(404);
    assertThat(servers.methodsAsked()).containsOnly("HEAD " + ACCOUNT);
  }

  @Test
  void aContainerThatServersDoNotDeleteIsAConflict() {
    accountExists();
    servers.answer("DELETE", CONTAINER, 409);
    assertThat(ask("DELETE", "").status()).isEqualTo(409);
  }

  @Test
  void anEmptyContainerIsDeleted() {
    accountExists();
    servers.answer("HEAD", CONTAINER, 204, "", "X-Container-Object-Count", "0");
    servers.answer("DELETE", CONTAINER, 204);
    assertThat(ask("DELETE", "").status()).isEqualTo(204);
  }

  @Test
  void aChangeForgetsWhatWasKnown() {
    accountExists();
    servers.answer("HEAD", CONTAINER, 204, "", "X-Container-Read", "before");
    servers.answer("HEAD", CONTAINER, 204, "", "X-Container-Read", "after");
    servers.answer("POST", CONTAINER, 204);
    assertThat(api.cache.containerInfo("AUTH_a", "c").readAcl()).isEqualTo("before");
    assertThat(api.cache.containerInfo("AUTH_a", "c").readAcl()).isEqualTo("before");
    ask("POST", "");
    assertThat(api.cache.containerInfo("AUTH_a", "c").readAcl()).isEqualTo("after");
  }

  private RequestContext request(String method, String query, String... headers) {
    RequestContext request = Requests.of(method, "/v1/AUTH_a/c" + query, headers);
    request.route(ObjectPath.container("AUTH_a", "c"));
    return request;
  }

  private Response ask(String method, String query, String... headers) {
    RequestContext request = request(method, query, headers);
    return ask(request);
  }

  private Response ask(RequestContext request) {
    try {
      controller.authorize(request);
      return controller.handle(request);
    } catch (Failure e) {
      return ErrorResponses.of(Failures.answer(e));
    } catch (ApiException e) {
      return ErrorResponses.of(e);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
