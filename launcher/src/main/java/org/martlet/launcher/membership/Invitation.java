package org.martlet.launcher.membership;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.martlet.common.json.Json;
import org.martlet.control.admission.Authority;
import org.martlet.control.admission.JoinToken;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.Words;

/// What a new machine needs to join.
///
/// @param address of a machine of the cluster
record Invitation(String address, JoinToken token) {
  static final Duration USUAL = Duration.ofHours(1);

  static Invitation of(Home home, Instant expiry) throws IOException {
    return new Invitation(
        Addresses.text(home.machine().network().storage(RingKind.OBJECT)),
        JoinToken.issue(
            Authority.of(home).certificate(),
            ServerFiles.cluster(home.clusterFile()).secret(),
            expiry));
  }

  String heading() {
    return "Run this on each new machine, before %s:".formatted(Words.date(token.expiry()));
  }

  /// A shell would take the brackets of an IPv6 address for a pattern.
  String command() {
    return "martlet cluster join %s %s"
        .formatted(address.startsWith("[") ? "'" + address + "'" : address, token.reveal());
  }

  String json() {
    record Shown(String address, String token, Instant expires) {}
    return Json.text(new Shown(address, token.reveal(), token.expiry()));
  }
}
