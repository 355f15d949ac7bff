package org.martlet.cli.declare;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.martlet.cli.user.ProxyClient.Answer;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Sha256;

/// What imports have done in one account. Without it, a key that an operator has revoked would look
/// like one that is still to come.
///
/// Each fact is an empty object, named by the fact's SHA-256, in an account that no user can have
/// (ADR 43).
///
/// - Threads: one.
final class ImportRecord {
  private static final String ACCOUNT = ".imports";
  private static final int PAGE = 1000;

  private final UserApi api;
  private final String account;
  private final String container;
  private final Set<String> stored = new HashSet<>();
  private final Set<String> noticed = new LinkedHashSet<>();
  private boolean exists;

  /// @param prefix that of accounts in Swift's URLs
  /// @param of as before the colon of a login
  ImportRecord(UserApi api, String prefix, String of) throws Refused {
    this.api = api;
    this.account = "/v1/" + PercentCoding.encode(prefix + ACCOUNT);
    this.container = account + "/" + PercentCoding.encode(of);
    List<String> page = page("");
    while (!page.isEmpty()) {
      stored.addAll(page);
      page = page(page.getLast());
    }
  }

  private List<String> page(String after) throws Refused {
    String query = "?format=plain&limit=" + PAGE + "&marker=" + PercentCoding.encode(after);
    Answer answer = api.send(new Call("GET", container + query));
    exists = answer.statusCode() != 404;
    return exists ? UserApi.body(answer).lines().toList() : List.of();
  }

  private static String name(String fact) {
    return Sha256.hex(fact.getBytes(StandardCharsets.UTF_8));
  }

  boolean has(String fact) {
    return stored.contains(name(fact));
  }

  /// Stores a fact now.
  void add(String fact) throws Refused {
    if (has(fact)) {
      return;
    }
    if (!exists && api.send(new Call("PUT", container)).statusCode() / 100 != 2) {
      // The cluster may not create accounts by itself.
      api.send(new Call("PUT", account));
      store(container);
    }
    exists = true;
    store(container + "/" + name(fact));
    stored.add(name(fact));
  }

  private void store(String path) throws Refused {
    try {
      api.ask("PUT", path, "");
    } catch (Refused e) {
      throw new Refused(
          e.status(),
          "the record of imports, " + container + ", cannot be written: " + e.getMessage());
    }
  }

  /// Keeps a fact that holds without any step, such as one of an import that was interrupted.
  void notice(String fact) {
    noticed.add(fact);
  }

  /// Stores what was noticed, before the first step. It also shows that the record can be written.
  void begin() throws Refused {
    add("begun");
    for (String fact : noticed) {
      add(fact);
    }
  }
}
