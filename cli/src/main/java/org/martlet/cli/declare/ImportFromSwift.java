package org.martlet.cli.declare;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.declare.Setting.InHeader;
import org.martlet.cli.declare.Setting.Target;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.remote.SourceRequests.RemoteSettings;
import tools.jackson.databind.JsonNode;

/// Plans one account of Swift with its containers.
///
/// - Threads: one.
final class ImportFromSwift {
  private final Import run;
  private final RemoteApi remote;
  private final Account account;
  private final ImportedBuckets buckets;
  private final JsonNode info;
  private final List<String> policies;
  private final Set<String> missingPolicies = new HashSet<>();

  /// @param name empty for the account
  private record Wanted(String name, Destination here, List<InHeader> settings) {}

  ImportFromSwift(Import run, RemoteApi remote) throws Refused {
    this.run = run;
    this.remote = remote;
    this.account = run.plan().account(run.account());
    this.buckets = new ImportedBuckets(run);
    this.info = run.api().info();
    this.policies = run.api().storagePolicies();
  }

  /// @return the containers whose objects are to be copied
  List<String> plan(List<String> names) throws Refused {
    planAccount(names);
    List<Wanted> containers = new ArrayList<>();
    Set<String> admitted = new LinkedHashSet<>();
    for (String name : names) {
      var there = remote.settings(name, account);
      if (Destination.plan(
          run,
          name,
          there.here(),
          here -> {
            Wanted wanted = wanted(name, here, inForce(there, here));
            return (here.exists()
                    ? here.admits(there.here(), wanted.settings)
                    : create(wanted, there.settings()))
                && containers.add(wanted);
          })) {
        admitted.add(name);
      }
    }
    // A container's archive must exist before it is named.
    for (Wanted container : containers) {
      planSettings(container, admitted);
    }
    return List.copyOf(admitted);
  }

  /// The container's headers, without the public part of an ACL that strangers cannot use. Single
  /// objects may be private, and then get an ACL of their own.
  private Map<String, String> inForce(RemoteSettings there, Destination here) {
    Map<String, Boolean> objects = new HashMap<>(there.anonymous());
    boolean refusesListing = Boolean.FALSE.equals(objects.remove(""));
    Map<String, String> headers = new HashMap<>(there.settings());
    if (refusesListing || (!objects.isEmpty() && !objects.containsValue(true))) {
      run.warn(
          here.target().subject(),
          "what its ACL allows everybody is left out, because the source refuses requests without a token");
      headers.computeIfPresent(
          SwiftSettings.READ,
          (name, acl) -> acl.replaceAll("(^|,)(\\.s3:)?\\.r(:|listings)[^,]*", ""));
    }
    return headers;
  }

  private Wanted wanted(String name, Destination here, Map<String, String> headers) {
    return new Wanted(
        name,
        here,
        new SwiftSettings(info, note -> run.warn(here.target().subject(), note)).of(headers));
  }

  private void planAccount(List<String> containers) throws Refused {
    Destination here = Destination.find(run, "");
    String subject = here.target().subject();
    Wanted wanted = wanted("", here, remote.settings("", account).settings());
    if (containers.isEmpty()) {
      run.warn(subject, remote.account() + " has no containers to import");
    }
    if (!account.storageName().equals(remote.account())) {
      run.warn(
          subject,
          "it was %s, so old TempURLs do not work, and symlinks that name that account still lead there"
              .formatted(remote.account()));
    }
    if (!here.exists()) {
      run.create(subject, List.of(), () -> UserApi.body(account.swift("PUT", "", new Headers())));
    }
    here.announce(here.ownRules(wanted.settings));
    planSettings(wanted, Set.of());
  }

  private boolean create(Wanted container, Map<String, String> there) throws Refused {
    Target target = container.here.target();
    String given = there.getOrDefault("x-storage-policy", "");
    Optional<String> policy = policies.stream().filter(given::equalsIgnoreCase).findFirst();
    if (policy.isEmpty() && !given.isEmpty() && missingPolicies.add(given)) {
      run.warn(
          "account " + run.account(),
          "there is no storage policy " + given + " here, so its containers get the default one");
    }
    Headers headers =
        policy.map(name -> Headers.of("X-Storage-Policy", name)).orElseGet(Headers::new);
    return buckets.create(
        target, policy, () -> UserApi.body(account.swift("PUT", target.path(), headers)));
  }

  /// One step has them all, since each change of a container may wait for its lease.
  private void planSettings(Wanted wanted, Set<String> containers) throws Refused {
    Target target = wanted.here.target();
    List<InHeader> added = new ArrayList<>();
    for (InHeader setting : wanted.settings) {
      if (buckets.step(target, setting).isPresent()) {
        Optional<String> conflict = conflict(target, setting, containers);
        conflict.ifPresent(
            why -> run.warn(ImportedBuckets.fact(target, setting), "it is left out: " + why));
        if (conflict.isEmpty() && wanted.here.takes(setting)) {
          added.add(setting);
        }
      }
    }
    if (!added.isEmpty()) {
      List<String> lines = added.stream().map(SwiftSettings::shown).toList();
      run.plan()
          .add(
              wanted.here.guarded(
                  new Step(
                      target.subject(),
                      "settings",
                      Plan.NO_LINE,
                      List.of(),
                      lines,
                      () -> write(wanted, added)),
                  added));
    }
  }

  private static Optional<String> conflict(
      Target target, InHeader setting, Set<String> containers) {
    boolean isLocation = SwiftSettings.LOCATIONS.contains(setting.name());
    if (isLocation && !containers.contains(PercentCoding.decodeLeniently(setting.value()))) {
      return Optional.of("this import lacks the container " + setting.value());
    }
    return target
        .head()
        .filter(head -> isLocation || setting.name().equals(SwiftSettings.VERSIONS))
        .filter(
            head ->
                head.allValues(SwiftSettings.VERSIONS).contains("True")
                    || Feasibility.hasArchive(head))
        .map(head -> "the container has another kind of versioning here");
  }

  private void write(Wanted wanted, List<InHeader> settings) throws Refused {
    Target target = wanted.here.target();
    Headers plain = new Headers();
    List<String> others = new ArrayList<>();
    for (InHeader setting : settings) {
      if (CharMatcher.inRange(' ', '~').matchesAllOf(setting.value())) {
        plain.set(setting.header(), setting.value());
      } else {
        others.add(setting.header());
      }
    }
    UserApi.body(account.swift("POST", target.path(), plain));
    if (!others.isEmpty()) {
      remote.copyMetadata(wanted.name, account, others);
    }
    for (InHeader setting : settings) {
      run.record().add(ImportedBuckets.fact(target, setting));
    }
  }
}
