package org.martlet.control.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Golden;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.RingVersions;

class RingProgressTest {
  private static RingServers.Server server(String host, String rings) {
    String all =
        rings.replace("\"version\"", "\"md5\":\"\",\"part_power\":4,\"devices\":3,\"version\"");
    String body = "{\"instance\":\"%s\",\"rings\":%s}".formatted(host, all);
    return RingServers.server(new Endpoint(host, 6200), new NodeClient.Answer(200, body, null));
  }

  private static RingProgress of(RingServers.Server... servers) {
    return RingProgress.of(Map.of("object", 7L), List.of(servers), List.of());
  }

  @Test
  void serversSendTheirRingsAsTheyDid() {
    assertThat(Golden.roundTrip("rings", RingVersions.class).rings())
        .containsKeys("account", "container", "object");
  }

  @Test
  void isDoneWhenAllHaveTheNewestAndHaveMoved() {
    RingProgress progress =
        of(
            server("n1", "{\"object\":{\"version\":7,\"settled\":true,\"complete\":true}}"),
            server("n2", "{\"object\":{\"version\":7,\"settled\":true,\"complete\":true}}"));

    assertThat(progress.isDone()).isTrue();
    assertThat(progress.words()).isEqualTo("object: all moved");
  }

  /// After machines were lost, it can keep the ring before for an hour.
  @Test
  void aProxyOnlyNeedsTheNewestRing() {
    RingServers.Server proxy =
        server("p1", "{\"object\":{\"version\":7,\"settled\":false,\"complete\":false}}");
    assertThat(of(proxy).isDone()).isFalse();
    assertThat(
            RingProgress.of(Map.of("object", 7L), List.of(proxy), List.of(proxy.address()))
                .isDone())
        .isTrue();
    assertThat(
            RingProgress.of(Map.of("object", 8L), List.of(proxy), List.of(proxy.address()))
                .isDone())
        .isFalse();
  }

  @Test
  void oneThatLagsHasNotMovedWhateverItSays() {
    RingProgress progress =
        of(
            server("n1", "{\"object\":{\"version\":7,\"settled\":true,\"complete\":true}}"),
            server("n2", "{\"object\":{\"version\":6,\"settled\":true,\"complete\":true}}"));

    assertThat(progress.isDone()).isFalse();
    assertThat(progress.words()).isEqualTo("object version 7: not yet at n2:6200");
  }

  @Test
  void namesThoseThatStillMoveData() {
    RingProgress progress =
        of(
            server("n1", "{\"object\":{\"version\":7,\"settled\":false,\"complete\":false}}"),
            server("n2", "{\"object\":{\"version\":7,\"settled\":true,\"complete\":true}}"));

    assertThat(progress.isDone()).isFalse();
    assertThat(progress.words())
        .isEqualTo("object version 7: 1 of 2 servers are moving data: n1:6200");
  }

  @Test
  void oneThatDoesNotAnswerMayHoldData() {
    RingProgress progress =
        of(
            server("n1", "{\"object\":{\"version\":7,\"settled\":true,\"complete\":true}}"),
            new RingServers.Server(new Endpoint("n2", 6200), null, "no answer"));

    assertThat(progress.isDone()).isFalse();
    assertThat(progress.words())
        .isEqualTo("object: all moved | no answer from n2:6200 (no answer)");
  }

  @Test
  void namesThoseThatMayHaveWhatOthersLack() {
    RingProgress progress =
        of(
            server("n1", "{\"object\":{\"version\":7,\"settled\":true,\"complete\":false}}"),
            server("n2", "{\"object\":{\"version\":7,\"settled\":true,\"complete\":true}}"));

    assertThat(progress.isDone()).isFalse();
    assertThat(progress.words())
        .isEqualTo("object version 7: 1 of 2 servers are looking for missing replicas: n1:6200");
  }

  @Test
  void aServerThatDoesNotSayWhetherItHasMovedHasNot() {
    assertThat(of(server("n1", "{\"object\":{\"version\":7,\"complete\":true}}")).isDone())
        .isFalse();
    assertThat(of(server("n1", "{\"object\":{\"version\":7,\"settled\":true}}")).isDone())
        .isFalse();
  }

  @Test
  void theRingOfThisMachineMayBeNewerThanThatOfAnyServer() {
    RingProgress progress =
        of(server("n1", "{\"object\":{\"version\":6,\"settled\":true,\"complete\":true}}"));

    assertThat(progress.isDone()).isFalse();
    assertThat(progress.words()).isEqualTo("object version 7: not yet at n1:6200");
  }

  @Test
  void aServerThatDoesNotKnowARingIsBehind() {
    RingProgress progress =
        of(
            server("n1", "{\"object\":{\"version\":7,\"settled\":true,\"complete\":true}}"),
            server("n2", "{}"));

    assertThat(progress.isDone()).isFalse();
    assertThat(progress.words()).isEqualTo("object version 7: not yet at n2:6200");
  }

  @Test
  void whereNobodyIsAskedNothingIsDone() {
    assertThat(of().isDone()).isFalse();
  }
}
