package org.martlet.cli.declare;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.cli.minio.IamExport;
import org.martlet.cli.minio.IamExport.ServiceAccount;
import org.martlet.cli.minio.IamExport.Status;
import org.martlet.cli.minio.IamExport.User;
import org.martlet.cli.minio.Policies;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.storageservice.policy.IdentityPolicy;

/// Plans the access keys of an archive: its service accounts, and the name and password of each
/// user. A key that might gain a right is created disabled, and one that would lose a limit of its
/// own is left out.
///
/// - Threads: one.
final class ImportedKeys {
  private final Import run;

  /// The keys of the account, by id.
  private final Map<String, KeyInfo> present = new TreeMap<>();

  /// Each login as often as it has keys.
  private final Multiset<String> holders = HashMultiset.create();

  private final int maxPerUser;
  private final Set<String> seen = new HashSet<>();

  /// A user that exists after the import.
  ///
  /// @param groups by their names at MinIO
  /// @param gains why a new key of it could do more here than at MinIO
  record Parent(String login, boolean isRenamed, Set<String> groups, List<String> gains) {}

  ImportedKeys(Import run) throws Refused {
    this.run = run;
    this.maxPerUser = run.api().maxKeys(run.account());
    for (KeyInfo key : run.api().keys(run.account())) {
      present.put(key.accessKeyId(), key);
      holders.add(key.user());
    }
  }

  boolean hasAny(String login) {
    return holders.contains(login);
  }

  void plan(IamExport export, Map<String, Parent> parents) throws Refused {
    Set<String> users = new HashSet<>();
    for (User user : export.users()) {
      users.add(user.name());
      plan(ownKey(user), parents, true);
    }
    for (ServiceAccount key : export.serviceAccounts()) {
      plan(key, parents, users.contains(key.parent()));
    }
    for (String id : present.keySet()) {
      if (!seen.contains(id) && run.record().has("key " + id)) {
        run.warn("key " + id, "it stays, although only an earlier archive had it");
      }
    }
  }

  /// It is enabled, and works as soon as its user does.
  private static ServiceAccount ownKey(User user) {
    return new ServiceAccount(
        user.name(),
        user.secret(),
        user.name(),
        false,
        List.of(),
        new Status(true, List.of()),
        Optional.empty(),
        Optional.empty(),
        "the password at MinIO");
  }

  private void plan(ServiceAccount key, Map<String, Parent> parents, boolean isOfUser)
      throws Refused {
    String subject = "key " + key.id();
    Parent parent = parents.get(key.parent());
    try {
      if (!seen.add(key.id())) {
        throw new IllegalArgumentException("a user has that name");
      }
      if (key.expires().filter(end -> !end.isAfter(run.plan().now().plusSeconds(1))).isPresent()) {
        throw new IllegalArgumentException("it has expired");
      }
      if (key.isExternal() || parent == null) {
        throw new IllegalArgumentException(orphan(key, isOfUser));
      }
      if (key.secret().reveal().isEmpty()) {
        throw new IllegalArgumentException(
            "its secret is not exported, as that of a remote never is");
      }
      KeyPair pair = new KeyPair(key.id(), key.secret().reveal());
      plan(key, pair, parent, policy(key));
    } catch (IllegalArgumentException e) {
      String fate =
          present.containsKey(key.id()) ? "it stays as it is here, although " : "it is left out: ";
      run.warn(subject, fate + e.getMessage());
    }
  }

  private String orphan(ServiceAccount key, boolean isOfUser) {
    if (key.isExternal()) {
      return "it belongs to %s, a user of an identity provider".formatted(key.parent());
    }
    return isOfUser || run.options().root().equals(Optional.of(key.parent()))
        ? "its user %s is not imported".formatted(key.parent())
        : "the archive has no user %s. If that is MinIO's root user, say --root %1$s"
            .formatted(key.parent());
  }

  private Optional<IdentityPolicy> policy(ServiceAccount key) {
    String subject = "key " + key.id() + ": policy";
    Optional<IdentityPolicy> policy =
        key.policy()
            .map(
                document ->
                    Policies.identity(document, note -> run.warn(subject, note))
                        .orElseThrow(
                            () -> new IllegalArgumentException("it would lose its policy")));
    policy.ifPresent(read -> read.warnings().forEach(warning -> run.warn(subject, warning)));
    return policy;
  }

  private void plan(
      ServiceAccount key, KeyPair pair, Parent parent, Optional<IdentityPolicy> policy)
      throws Refused {
    String subject = "key " + key.id();
    KeyInfo found = present.get(key.id());
    if (found != null && found.user().equals(parent.login)) {
      compare(key, pair, found, policy);
      return;
    }
    if (found == null && !run.isNew(subject)) {
      return;
    }
    List<String> gains = gains(key, parent);
    boolean isOff = !key.status().isEnabled();
    AccessKeys.Wanted wanted =
        new AccessKeys.Wanted(
            parent.login,
            description(key),
            key.expires(),
            false,
            policy,
            isOff || !gains.isEmpty());
    Optional<String> obstacle =
        holders.count(parent.login) < maxPerUser
            ? refusal(pair, wanted)
            : Optional.of(
                "a user can have %d keys: raise max_per_user, and import again"
                    .formatted(maxPerUser));
    if (obstacle.isPresent()) {
      run.warn(subject, "it is left out: " + obstacle.get());
      return;
    }
    holders.add(parent.login);
    gains.forEach(gain -> run.warn(subject, "it is disabled, because " + gain));
    run.create(
        subject,
        words(wanted),
        () -> {
          run.api().importKey(new AccessKeys.Import(pair, wanted, false, false));
          if (isOff) {
            run.record().add(Import.disabled(subject));
          }
        });
  }

  /// What the proxy would say against a key. Its user may be still to come.
  private Optional<String> refusal(KeyPair pair, AccessKeys.Wanted wanted) throws Refused {
    try {
      run.api().importKey(new AccessKeys.Import(pair, wanted, false, true));
      return Optional.empty();
    } catch (Refused e) {
      if (!Set.of(400, 404, 409).contains(e.status()) && !e.isOfRevokedKey()) {
        throw e;
      }
      return Optional.ofNullable(e.getMessage()).filter(any -> e.status() != 404);
    }
  }

  private static List<String> gains(ServiceAccount key, Parent parent) {
    List<String> gains = new ArrayList<>(key.status().doubts());
    parent.gains.forEach(gain -> gains.add("of its user, " + gain));
    if (!parent.groups.containsAll(key.groups())) {
      gains.add("it has groups that its user has not");
    }
    if (parent.isRenamed
        && key.policy()
            .filter(own -> ImportedPolicies.mentions(own, ImportedUsers.OWN_NAME))
            .isPresent()) {
      gains.add("its policy uses the name of its user, which is another one here");
    }
    return gains;
  }

  private void compare(
      ServiceAccount key, KeyPair pair, KeyInfo found, Optional<IdentityPolicy> policy)
      throws Refused {
    String subject = "key " + key.id();
    run.record().notice(subject);
    Optional<String> text = found.policy();
    // With the policy and the description that it has, only a secret or an expiry can differ.
    AccessKeys.Wanted same =
        new AccessKeys.Wanted(
            found.user(),
            found.description(),
            key.expires(),
            false,
            text.map(IdentityPolicy::stored));
    if (!text.map(Policies::lines).equals(policy.map(IdentityPolicy::text).map(Policies::lines))
        || refusal(pair, same).isPresent()) {
      run.stays(subject, "its secret or a limit differs");
    }
    run.compareStatus(
        subject,
        !key.status().isEnabled(),
        found.disabled(),
        () -> run.api().setKeyDisabled(key.id(), true, false));
  }

  private static String description(ServiceAccount key) {
    return key.description().replaceAll("\\p{Cc}+", " ").replaceFirst("(?s)(?<=^.{120}).+", "…");
  }

  private static List<String> words(AccessKeys.Wanted wanted) {
    List<String> words = new ArrayList<>(List.of("of " + wanted.user()));
    wanted.expires().ifPresent(end -> words.add("until " + end));
    wanted.policy().ifPresent(policy -> words.add("limited by a policy"));
    if (wanted.disabled()) {
      words.add("disabled");
    }
    return words;
  }
}
