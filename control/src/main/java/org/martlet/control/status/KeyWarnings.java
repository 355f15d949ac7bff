package org.martlet.control.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.martlet.storageservice.keystore.KeyWatch;

/// Tells of key managers that fail, of lost keys, and of proxies that would encrypt differently.
///
/// @param reports by the address of a proxy
record KeyWarnings(Map<String, KeyWatch.Report> reports, Findings found) {
  private static final String ABOUT = "encryption";

  void find() {
    proxiesBy(KeyWatch.Report::problems)
        .forEach(
            (problem, proxies) ->
                found.add(
                    Problem.KEY_UNAVAILABLE,
                    ClusterStatus.Level.CRITICAL,
                    ABOUT,
                    problem + " (seen by " + Findings.some(proxies) + ")",
                    Remedy.anywhere(
                        "bring the key manager or the key back; this shows the accounts concerned",
                        "martlet encryption check")));
    differences(
        Problem.ENCRYPTION_DIFFERS,
        KeyWatch.Report::settings,
        "settings in [encryption], so some may not encrypt what others do",
        "give all proxies the same key, objects, scope and accounts, and restart them");
    differences(
        Problem.MASTER_KEYS_DIFFER,
        KeyWatch.Report::unusedKey,
        "master keys of the same name",
        "give all proxies the same key file before anything is encrypted, and keep the others in a safe place");
  }

  private void differences(
      Problem kind, Function<KeyWatch.Report, String> fact, String what, String advice) {
    Collection<List<String>> groups = proxiesBy(report -> List.of(fact.apply(report))).values();
    if (groups.size() > 1) {
      String sides = groups.stream().map(Findings::some).collect(Collectors.joining(" against "));
      found.add(
          kind,
          ClusterStatus.Level.WARNING,
          ABOUT,
          "proxies have different " + what + ": " + sides,
          Remedy.of(advice));
    }
  }

  private Map<String, List<String>> proxiesBy(Function<KeyWatch.Report, List<String>> facts) {
    Map<String, List<String>> proxies = new LinkedHashMap<>();
    reports.forEach(
        (proxy, report) ->
            facts
                .apply(report)
                .forEach(
                    fact -> proxies.computeIfAbsent(fact, first -> new ArrayList<>()).add(proxy)));
    proxies.remove("");
    return proxies;
  }
}
