package org.martlet.cli.declare;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.martlet.cli.minio.Policies;
import org.martlet.cli.user.PolicyApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.proxyserver.auth.api.PolicyRequests.Policy;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.storageservice.policy.IdentityPolicy;
import tools.jackson.databind.JsonNode;

/// The policies of an account as they are after an import, and how they bind a user compared with
/// MinIO's.
///
/// - Threads: one.
final class ImportedPolicies {
  private final Import run;
  private final PolicyApi api;
  private final Map<String, JsonNode> archived;

  /// By their names here.
  private final Map<String, Held> all = new TreeMap<>();

  /// By MinIO's name, the name here.
  private final Map<String, String> names = new HashMap<>();

  /// The names here of those that say what the archive says.
  private final Set<String> faithful = new HashSet<>();

  /// @param holders logins and groups
  private record Held(String text, Set<String> holders) {}

  ImportedPolicies(Import run, Map<String, JsonNode> archived) throws Refused {
    this.run = run;
    this.api = new PolicyApi(run.api(), Optional.of(run.account()));
    this.archived = archived;
    for (Policy listed : api.list()) {
      Set<String> holders = new HashSet<>(listed.users());
      holders.addAll(listed.groups());
      all.put(listed.name(), new Held(api.get(listed.name()).policy(), holders));
    }
    for (Map.Entry<String, JsonNode> one : archived.entrySet()) {
      String subject = "policy " + one.getKey();
      Optional<IdentityPolicy> policy =
          Policies.identity(one.getValue(), note -> run.warn(subject, note));
      if (policy.isPresent()) {
        policy.get().warnings().forEach(warning -> run.warn(subject, warning));
        add(one.getKey(), policy.get());
      }
    }
  }

  private void add(String name, IdentityPolicy policy) throws Refused {
    Optional<Import.Name> found =
        run.name(
            "policy",
            name,
            archived.keySet(),
            here -> NamedPolicy.isOwnName(here) && (!all.containsKey(here) || says(here, policy)));
    if (found.isEmpty()) {
      return;
    }
    String here = found.get().here();
    String subject = "policy " + here;
    if (all.containsKey(here)) {
      run.record().notice(found.get().claim());
      run.record().notice(subject);
    } else if (run.isNew(subject)) {
      all.put(here, new Held(policy.text(), new HashSet<>()));
      run.create(
          subject,
          here.equals(name) ? List.of() : List.of("MinIO's " + name),
          () -> {
            run.record().add(found.get().claim());
            api.set(here, policy);
          });
    } else {
      return;
    }
    names.put(name, here);
    if (says(here, policy)) {
      faithful.add(here);
    } else {
      run.stays(subject, "it differs");
    }
  }

  private boolean says(String here, IdentityPolicy policy) {
    Held held = all.get(here);
    return held != null && Policies.lines(held.text).equals(Policies.lines(policy.text()));
  }

  /// The names here of those of MinIO's policies that exist.
  Set<String> here(Collection<String> ofMinio) {
    Set<String> found = new TreeSet<>();
    ofMinio.stream().filter(names::containsKey).map(names::get).forEach(found::add);
    return found;
  }

  /// The names of the policies that are attached to any of these logins and groups.
  Set<String> of(Collection<String> holders) {
    Set<String> found = new TreeSet<>();
    all.forEach(
        (name, held) -> {
          if (holders.stream().anyMatch(held.holders::contains)) {
            found.add(name);
          }
        });
    return found;
  }

  /// Counts MinIO's policies as attached, as far as the holder has room: first those that deny.
  ///
  /// @return the names here of those that are still to be attached
  List<String> plan(String subject, String holder, List<String> ofMinio) {
    Set<String> before = of(List.of(holder));
    List<String> added = new ArrayList<>();
    for (String name :
        ofMinio.stream().sorted(Comparator.comparing(one -> !mayDeny(one))).toList()) {
      String here = names.getOrDefault(name, "");
      Held held = all.get(here);
      if (held == null) {
        run.warn(subject, "it lacks the policy " + name + ", which is not imported");
      } else if (!before.contains(here)
          && before.size() + added.size() >= NamedPolicy.MAX_ATTACHED) {
        run.warn(
            subject,
            "it lacks the policy %s, because it can have only %d"
                .formatted(name, NamedPolicy.MAX_ATTACHED));
      } else if (held.holders.add(holder)) {
        added.add(here);
      }
    }
    return added;
  }

  void attach(List<String> policies, List<String> users, List<String> groups) throws Refused {
    for (String name : policies) {
      api.attach(name, users, groups);
    }
  }

  /// A policy that the archive lacks may be one, too.
  private boolean mayDeny(String ofMinio) {
    JsonNode document = archived.get(ofMinio);
    return document == null || Policies.mayDeny(document);
  }

  /// Why a user could do more here than at MinIO.
  ///
  /// @param holders the user's login, account and groups here
  /// @param ofMinio the policies of the user and of the user's groups there
  List<String> gains(Collection<String> holders, Collection<String> ofMinio) {
    Set<String> binding = of(holders);
    Set<String> stated = here(ofMinio);
    stated.retainAll(faithful);
    List<String> gains = new ArrayList<>();
    all.forEach(
        (name, held) -> {
          if (binding.contains(name) && !stated.contains(name) && Policies.mayAllow(held.text)) {
            gains.add("the policy " + name + " may allow more than its policies at MinIO");
          }
        });
    for (String name : new TreeSet<>(ofMinio)) {
      String here = names.getOrDefault(name, "");
      if (mayDeny(name) && !(stated.contains(here) && binding.contains(here))) {
        gains.add("what MinIO's policy " + name + " denies may not be denied");
      }
    }
    return gains;
  }

  /// Whether one of MinIO's policies has one of these condition keys or variables.
  ///
  /// @param keys in lower case
  boolean mentions(Collection<String> ofMinio, List<String> keys) {
    return ofMinio.stream()
        .map(archived::get)
        .anyMatch(document -> document != null && mentions(document, keys));
  }

  static boolean mentions(JsonNode document, List<String> keys) {
    return keys.stream().anyMatch(document.toString().toLowerCase(Locale.ROOT)::contains);
  }
}
