package org.martlet.common.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.runtime.Metrics;

class MetricsPageTest {
  private final MetricsPage page =
      new MetricsPage(new Metrics().withVersion("1"), Optional.empty(), MetricsPage::notFound);

  private record Get(Request request) implements ServerRequest {
    @Override
    public InetSocketAddress remoteAddress() {
      return new InetSocketAddress("127.0.0.1", 1);
    }

    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {
      throw new AssertionError("nobody waits for it");
    }
  }

  private Response get() {
    return page.handle(new Get(Request.withoutBody("GET", "/metrics", new Headers()))).join();
  }

  @Test
  void noNameEscapesWhateverItsCharacters() {
    Metrics metrics = new Metrics().withVersion("1");
    for (String name :
        List.of("a\nhidden", "b\rhidden", "c\u2028hidden", "d\"} hidden", "{hidden")) {
      metrics.registry().counter("first", "account", name).increment();
      metrics.registry().counter("second", "area", "x", "bucket", name).increment();
    }
    Request request = Request.withoutBody("GET", "/metrics", new Headers());
    Response response =
        new MetricsPage(metrics, Optional.empty(), MetricsPage::notFound)
            .handle(new Get(request))
            .join();
    assertThat(new String(Bodies.readAll(response.body(), 1 << 20).join()))
        .contains("martlet_build_info{")
        .doesNotContain("hidden");
  }

  @Test
  void whoDoesNotTakeThePageCountsAsOneWhoReadsIt() {
    List<Response> slow = new ArrayList<>();
    for (int n = 0; n < MetricsPage.AT_ONCE; n++) {
      slow.add(get());
    }
    assertThat(slow).allMatch(Response::isSuccess);
    assertThat(get().status()).isEqualTo(503);

    slow.getFirst().body().close();
    Response next = get();
    assertThat(next.status()).isEqualTo(200);
    assertThat(new String(Bodies.readAll(next.body(), 1 << 20).join()))
        .contains("martlet_build_info{version=\"1\"} 1");

    assertThat(get().status()).as("after a page that was read to its end").isEqualTo(200);
  }
}
