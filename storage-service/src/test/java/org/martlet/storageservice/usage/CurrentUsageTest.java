package org.martlet.storageservice.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.storageservice.container.AccountInfo;
import tools.jackson.databind.json.JsonMapper;

/// A proxy has just written to the containers `a` and `b` of an account, and `c` has 7 bytes.
class CurrentUsageTest {
  private static final ObjectPath A = ObjectPath.container("shop", "a");
  private static final ObjectPath B = ObjectPath.container("shop", "b");
  private static final AccountInfo CACHED = AccountInfo.of(new Headers());

  private final Servers servers = new Servers();
  private final CurrentUsage usage =
      new CurrentUsage(servers, StoragePolicies.single(Consistency.STRONG), Ticker.systemTicker());

  CurrentUsageTest() {
    usage.add(A, 1);
    usage.add(B, 1);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 50, 900", "0, 900, 50, 0", "900, 0, 0, 900", "0, 900, 900, 0"})
  void aReportCountsOnceWheneverItArrives(long oldA, long oldB, long a, long b)
      throws InterruptedException {
    servers.stored.putAll(Map.of("a", a, "b", b));
    for (int moment = 1; moment <= 8; moment++) {
      int arrival = moment;
      servers.report(Map.of("a", oldA, "b", oldB));
      servers.requests = 0;
      servers.beforeRequest =
          request -> {
            if (request == arrival) {
              servers.report(servers.stored);
            }
          };

      assertThat(usage.ofAccount(A, CACHED).bytes())
          .as("reported before request %d", arrival)
          .isEqualTo(a + b + 7);
    }
  }

  @Test
  void theSumsOfAReplicaThatLacksAnotherRowDoNotCount() throws InterruptedException {
    servers.stored.put("b", 900L);
    servers.report(servers.stored);
    servers.onePageLacks = "b";

    assertThat(usage.ofAccount(A, CACHED).bytes()).isEqualTo(907);
  }

  @Test
  void whileReportsNeverPauseNoWriteIsLeftOut() throws InterruptedException {
    servers.stored.put("b", 900L);
    servers.beforeRequest = request -> servers.report(Map.of("b", request * 10L));

    assertThat(usage.ofAccount(A, CACHED).bytes()).isBetween(907L, 957L);
    assertThat(servers.requests).isLessThan(20);
  }

  @Test
  void oneContainerCostsTwoRequests() throws InterruptedException {
    servers.stored.put("a", 900L);

    assertThat(
            new CurrentUsage(
                    servers, StoragePolicies.single(Consistency.STRONG), Ticker.systemTicker())
                .ofAccount(A, CACHED)
                .bytes())
        .isEqualTo(907);
    assertThat(servers.requests).isEqualTo(2);
  }

  @Test
  void withoutTheAccountsServersTheCachedCountsApply() throws InterruptedException {
    servers.isAccountAway = true;

    assertThat(usage.ofAccount(A, CACHED)).isSameAs(CACHED);
  }

  /// A majority has the rows of a page, but its sums are those of one replica. A majority has the
  /// sums of a HEAD.
  private static final class Servers implements ListingServers {
    final Map<String, Long> stored = new HashMap<>(Map.of("a", 0L, "b", 0L, "c", 7L));
    private final Map<String, Long> reported = new HashMap<>(stored);
    IntConsumer beforeRequest = request -> {};
    String onePageLacks = "";
    boolean isAccountAway;
    int requests;
    private int reports;

    void report(Map<String, Long> rows) {
      reported.putAll(rows);
      reports++;
    }

    @Override
    public Response read(Ask ask, boolean newest) {
      beforeRequest.accept(++requests);
      String container = ask.path().container();
      if (container != null) {
        return Response.empty(
            204, new Headers().set("X-Container-Bytes-Used", stored.get(container)));
      }
      if (isAccountAway) {
        return Response.empty(503);
      }
      long sum = reported.values().stream().mapToLong(bytes -> bytes).sum();
      if (ask.method().equals("HEAD")) {
        return Response.empty(
            204,
            new Headers()
                .set("X-Account-Bytes-Used", sum)
                .set(BackendHeaders.ROWS_WEIGHT, reports));
      }
      String name = QueryString.parse(ask.query()).get("prefix");
      long lacking = name.equals(onePageLacks) ? 0 : reported.getOrDefault(onePageLacks, 0L);
      var row = Map.of("name", name, "count", 0, "bytes", reported.get(name));
      return new Response(
          200,
          new Headers().set("X-Account-Bytes-Used", sum - lacking),
          Body.of(JsonMapper.shared().writeValueAsBytes(List.of(row))));
    }

    @Override
    public List<Response> readAll(Ask ask) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Response change(Ask ask) {
      throw new UnsupportedOperationException();
    }
  }
}
