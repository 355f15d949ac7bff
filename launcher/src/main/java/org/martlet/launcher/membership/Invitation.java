package org.martlet.launcher.membership;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.martlet.common.json.Json;
import org.martlet.control.admission.JoinToken;
import org.martlet.control.admission.OpenTokens;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.Words;

/// What a new machine needs to join.
record Invitation(JoinToken token) {
  static final Duration USUAL = Duration.ofHours(1);

  static Invitation of(Home home, Instant expiry) throws IOException {
    return new Invitation(new OpenTokens(home).issue(expiry));
  }

  String heading() {
    return "Run this on one new machine, before %s. For several machines, leave the token out, and enter it when asked:"
        .formatted(Words.date(token.expiry()));
  }

  String forOneMachine() {
    return command() + " " + token.reveal();
  }

  String forManyMachines() {
    return "Run this on each new machine, before %s:\n\n  %s\n\nIt asks for this token:\n\n  %s\n"
        .formatted(Words.date(token.expiry()), command(), token.reveal());
  }

  /// A shell would take the brackets of an IPv6 address for a pattern.
  private String command() {
    String address = Addresses.text(token.issuer());
    return "martlet cluster join " + (address.startsWith("[") ? "'" + address + "'" : address);
  }

  String json() {
    record Shown(String address, String token, Instant expires) {}
    return Json.text(new Shown(Addresses.text(token.issuer()), token.reveal(), token.expiry()));
  }
}
