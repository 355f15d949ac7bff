package org.martlet.common.budget;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackgroundIds;

class PriorityTest {
  private static final String FRAGMENT = "/d1/fragments/fragment?policy=1";

  private static Priority of(String target, Headers headers) {
    return Priority.of(Request.withoutBody("GET", target, headers));
  }

  @ParameterizedTest
  @CsvSource({
    "/d1/7/AUTH_test/c/o, CLIENT",
    "/d1/7/AUTH_test/replication/o, CLIENT",
    "/d1/7/AUTH_test/.hidden, CLIENT",
    "/d1/0/a/c, CLIENT",
    FRAGMENT + ", CLIENT",
    "/d1/7/.users/cluster/layout, UNPACED",
    "/d1/replication/roots, UNPACED",
    "/d1/replication/merge, UNPACED",
    "/recon/devices, UNPACED",
    "/rings/object.ring.gz, UNPACED",
    "/healthcheck, UNPACED",
    "/d1/7, UNPACED",
    "/d1/, UNPACED",
    "/d1, UNPACED",
    "/, UNPACED",
  })
  void onlyRequestsForTheDataOfClientsAreOfClients(String target, Priority expected) {
    assertThat(of(target, new Headers())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"repl", "service"})
  void backgroundWorkWithoutAPriorityIsNoClientAndIsNeverDeferred(String kind) {
    Headers headers = Headers.of(BackendHeaders.TRANSACTION, new BackgroundIds(kind, 1).next());

    assertThat(of(FRAGMENT, headers)).isEqualTo(Priority.UNPACED);
  }

  @ParameterizedTest
  @CsvSource({"REPAIR", "SERVICE"})
  void aMarkedRequestHasItsPriorityWhateverItsPath(Priority priority) {
    Headers headers = new Headers();
    priority.mark(headers);

    assertThat(of(FRAGMENT, headers)).isEqualTo(priority);
    assertThat(of("/d1/7/AUTH_test/c/o", headers)).isEqualTo(priority);
  }

  @ParameterizedTest
  @CsvSource({"later", "''"})
  void anUnknownWordIsBackgroundWorkThatIsNeverDeferred(String word) {
    assertThat(of(FRAGMENT, Headers.of(BackendHeaders.PRIORITY, word))).isEqualTo(Priority.SERVICE);
  }
}
