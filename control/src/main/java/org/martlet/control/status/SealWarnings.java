package org.martlet.control.status;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.martlet.storageservice.seal.SealCheck;

/// Tells of stored credentials that no sealing key opens.
///
/// @param reports by the address of a proxy
record SealWarnings(Map<String, List<SealCheck.Finding>> reports, Findings found) {
  void find() {
    Map<List<SealCheck.Finding>, List<String>> proxies = new LinkedHashMap<>();
    reports.forEach(
        (proxy, report) -> proxies.computeIfAbsent(report, first -> new ArrayList<>()).add(proxy));
    proxies.remove(List.of());
    proxies.forEach(
        (report, seenBy) ->
            found.add(
                Problem.CREDENTIALS_UNREADABLE,
                ClusterStatus.Level.CRITICAL,
                "credentials",
                "no sealing key opens these entries, so they do not work: %s (seen by %s)"
                    .formatted(
                        report.stream().map(SealWarnings::inWords).collect(joining("; ")),
                        Findings.some(seenBy)),
                Remedy.of(
                    "put the key that sealed them into cluster.toml as other_sealing_key, and restart the server; look for it on another machine, in a later backup, and in replaced/ of the home."
                        + " If it is lost, revoke these access keys, reset these passwords and policies, and add these remotes and realms again")));
  }

  private static String inWords(SealCheck.Finding finding) {
    long more = finding.count() - finding.names().size();
    return "the %s %s%s"
        .formatted(
            finding.kind(),
            String.join(", ", finding.names()),
            more > 0 ? " and " + more + " more" : "");
  }
}
