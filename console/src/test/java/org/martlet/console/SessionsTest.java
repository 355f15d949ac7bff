package org.martlet.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.runtime.Attempts;

class SessionsTest {
  private final KnownUsers users = new KnownUsers().with("a:b", "right", ".admin");
  private final ClusterSecret secret = new ClusterSecret(new byte[32]);
  private Instant now = Instant.parse("2026-12-24T12:00:00Z");
  private final InstantSource clock = () -> now;
  private final Sessions sessions = new Sessions(users, secret, clock);

  @Test
  void aSessionIsGoodForTwelveHoursOnEveryProxy() {
    String session = sessions.cookie(Sessions.SignIn.of(users.find("a:b").orElseThrow()));
    Sessions other = new Sessions(users, secret, clock);
    now = now.plus(Sessions.LIFE).minusSeconds(1);
    assertThat(other.resume(session)).map(found -> found.user().login()).contains("a:b");
    now = now.plusSeconds(1);
    assertThat(other.resume(session)).isEmpty();
  }

  @Test
  void aNewKeyEndsIt() {
    String session = sessions.cookie(Sessions.SignIn.of(users.find("a:b").orElseThrow()));
    users.with("a:b", "new");
    assertThat(sessions.resume(session)).isEmpty();
  }

  @Test
  void noBitOfItCanBeChanged() {
    String session = sessions.cookie(Sessions.SignIn.of(users.find("a:b").orElseThrow()));
    for (int i = 0; i < session.length() - 1; i++) {
      char other = session.charAt(i) == 'A' ? 'Q' : 'A';
      assertThat(sessions.resume(session.substring(0, i) + other + session.substring(i + 1)))
          .isEmpty();
    }
    assertThat(sessions.resume("")).isEmpty();
    assertThat(sessions.resume("???")).isEmpty();
    assertThat(sessions.resume("A".repeat(10_000))).isEmpty();
  }

  @Test
  void ticketsAreForOnePathAndSomeHours() {
    Tickets tickets = new Tickets(users, secret, clock);
    Users.User user = users.find("a:b").orElseThrow();
    String ticket = tickets.issue(Sessions.SignIn.of(user), "/v1/AUTH_a/c/o");
    assertThat(tickets.user(ticket, "/v1/AUTH_a/c/o")).contains(user);
    assertThat(tickets.user(ticket, "/v1/AUTH_a/c/p")).isEmpty();
    assertThat(tickets.user("B" + ticket.substring(1), "/v1/AUTH_a/c/o")).isEmpty();
    String[] cookie = sessions.cookie(Sessions.SignIn.of(user)).split("[.]");
    assertThat(tickets.user(cookie[1], cookie[0])).isEmpty();
    now = now.plus(Tickets.LIFE);
    assertThat(tickets.user(ticket, "/v1/AUTH_a/c/o")).isEmpty();
  }

  @Test
  void aNewUserOfTheSameNameInheritsNoTicket() {
    Tickets tickets = new Tickets(users, secret, clock);
    String ticket =
        tickets.issue(Sessions.SignIn.of(users.find("a:b").orElseThrow()), "/v1/AUTH_a/c/o");
    users.with("a:b", "another person's");
    assertThat(tickets.user(ticket, "/v1/AUTH_a/c/o")).isEmpty();
  }

  @Test
  void whoGuessesKeysWaitsLongerEachTime() {
    Attempts attempts = new Attempts(clock, 5);
    for (int i = 0; i < 4; i++) {
      attempts.failed("user", "address");
    }
    assertThat(attempts.pause("user", "address")).isZero();
    attempts.failed("user", "address");
    long first = attempts.pause("user", "another address");
    attempts.failed("user", "address");
    assertThat(attempts.pause("another user", "address")).isGreaterThan(first);
    assertThat(attempts.pause("another user", "another address")).isZero();
    now = now.plus(Duration.ofMinutes(2));
    assertThat(attempts.pause("user", "address")).isZero();
    attempts.succeeded("user");
    attempts.failed("user");
    assertThat(attempts.pause("user")).isZero();
  }
}
