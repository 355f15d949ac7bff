package org.martlet.proxyserver.swift.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.front.RequestContext;

class StorageClassHeaderTest {
  private final List<StoragePolicy> policies =
      new ArrayList<>(List.of(new StoragePolicy(0, "gold", true, false)));
  private final StorageClassHeader filter =
      new StorageClassHeader(StoragePolicies.following(() -> new StoragePolicies(policies)));

  @Test
  void theHeaderCountsOnceARunningClusterGetsAClass() throws Exception {
    assertThat(passedOn("COLD")).isNull();
    policies.add(
        new StoragePolicy(
            1,
            "cold",
            false,
            false,
            policies.getFirst().consistency(),
            Optional.empty(),
            Optional.of("COLD"),
            1));
    assertThat(passedOn("COLD")).isEqualTo("COLD");
  }

  private String passedOn(String storageClass) throws Exception {
    Request put =
        Request.withoutBody("PUT", "/v1/a/c/o", Headers.of(Attributes.ASKED_CLASS, storageClass));
    var request = new RequestContext(put, new InetSocketAddress(0), "tx", Instant.EPOCH);
    return filter
        .handle(request, passed -> Response.empty(201, passed.headers()))
        .headers()
        .get(Attributes.ASKED_CLASS);
  }
}
