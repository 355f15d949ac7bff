package org.martlet.common.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.QueryString;

class TraceQueuesTest {
  private static final TraceQuery ALL = new TraceQuery("", "", "", "");
  private static final TracedRequest REFUSED =
      new TracedRequest(
          Instant.EPOCH,
          "p",
          "s3",
          "GET",
          "/b",
          403,
          "AUTH_a",
          "b",
          "a:u",
          "KEY",
          "",
          "",
          "",
          "",
          0,
          0,
          0,
          "tx");
  private long now;
  private final TraceQueues queues =
      new TraceQueues(
          new Ticker() {
            @Override
            public long read() {
              return now;
            }
          });

  private TraceQueues.Batch poll(TraceQuery query) {
    return queues.poll(query, Integer.MAX_VALUE).orElseThrow();
  }

  @Test
  void aFullQueueCountsWhatItDropsAndLeavesOtherTracesAlone() {
    TraceQuery other = new TraceQuery("", "other/b", "", "");
    poll(ALL);
    poll(other);
    IntStream.range(0, 5000).forEach(i -> queues.add(REFUSED));

    TraceQueues.Batch first = queues.poll(ALL, 1).orElseThrow();
    assertThat(first.requests()).hasSize(1);
    assertThat(first.dropped()).isPositive().isEqualTo(4999 - poll(ALL).requests().size());
    assertThat(poll(ALL))
        .isEqualTo(poll(other))
        .isEqualTo(new TraceQueues.Batch(false, 0, List.of()));
  }

  @Test
  void tracesAreFewAndEndWithoutPolls() {
    assertThat(queues.isOn()).isFalse();
    IntStream.range(0, TraceQueues.MAX_TRACES)
        .forEach(i -> poll(new TraceQuery("t" + i, "", "", "")));
    assertThat(queues.poll(ALL, 1)).isEmpty();
    now += TraceQueues.LEASE.toNanos() + 1;
    queues.add(REFUSED);
    assertThat(queues.isOn()).isFalse();
    assertThat(poll(ALL).isNew()).isTrue();
  }

  @Test
  void randomFiltersAreRefusedOrMeanWhatTheySay() {
    Random random = new Random(1);
    List<String> pieces =
        List.of("403", "4xx", "5xx", "40", "3", ",", ",", "x", "&", "%", "é", "+");
    for (int i = 0; i < 5000; i++) {
      String text =
          random
              .ints(1 + random.nextInt(3), 0, pieces.size())
              .mapToObj(pieces::get)
              .collect(Collectors.joining());
      TraceQuery named = new TraceQuery(text, text, text, "");
      assertThat(TraceQuery.of(QueryString.parse(named.asQuery().toString()))).isEqualTo(named);
      try {
        assertThat(new TraceQuery("", "a/b", "KEY", text).takes(REFUSED))
            .as(text)
            .isEqualTo(text.matches("(.*,)?(403|4xx)(,.*)?"));
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageStartingWith("status must be");
      }
    }
  }
}
