package org.martlet.storageservice.scope;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Sha256;
import org.martlet.keymanager.KeyManagerConfig;
import org.martlet.storageservice.container.KeyFailure;

/// The table `[encryption]`, if it names a master key.
///
/// @param key the master key of all accounts that have none of their own
/// @param keyCache how long an unwrapped key is used without asking its manager
/// @param keyStale how much longer it is used while its manager is away
public record EncryptionConfig(
    MasterKeyName key,
    Coverage objects,
    Level scope,
    Duration keyCache,
    Duration keyStale,
    Map<String, KeyManagerConfig> managers,
    Map<String, Account> accounts) {
  private static final Duration LONGEST = Duration.ofDays(365);

  /// Which new objects are encrypted.
  public enum Coverage {
    /// Those whose request or bucket asks for it.
    REQUESTED,
    ALL
  }

  /// What has a scope key of its own.
  public enum Level {
    CLUSTER,
    ACCOUNT,
    CONTAINER
  }

  /// The master keys of one tenant.
  ///
  /// @param kmsKeys by the ids that SSE-KMS requests may name
  public record Account(Optional<MasterKeyName> key, Map<String, MasterKeyName> kmsKeys) {
    private static final Account USUAL = new Account(Optional.empty(), Map.of());

    public Account {
      kmsKeys = Map.copyOf(kmsKeys);
      if (!kmsKeys.keySet().stream().allMatch(id -> id.matches("\\p{Graph}{1,256}"))) {
        throw new IllegalArgumentException(
            "an id in kms_keys has 1 to 256 ASCII characters, and no space");
      }
    }

    private static Account read(ConfigTable table) {
      Optional<String> key = table.optionalText("key");
      Map<String, String> kmsKeys = table.textsByName("kms_keys");
      return new Account(
          key.map(MasterKeyName::parse), Maps.transformValues(kmsKeys, MasterKeyName::parse));
    }
  }

  public EncryptionConfig {
    managers = Map.copyOf(managers);
    accounts = Map.copyOf(accounts);
    if (Stream.of(keyCache, keyStale)
        .anyMatch(time -> time.isNegative() || time.compareTo(LONGEST) > 0)) {
      throw new IllegalArgumentException("key_cache and key_stale must be from 0 s to 365 d");
    }
    for (String account : accounts.keySet()) {
      if (!account.matches("[^./][^/]*")) {
        throw new IllegalArgumentException(
            "\"" + account + "\" is no account: name it as storage URLs do, such as AUTH_acme");
      }
    }
    for (MasterKeyName master : masters(key, accounts)) {
      KeyManagerConfig manager = managers.get(master.manager());
      if (manager == null) {
        throw new IllegalArgumentException(
            "a master key needs the table [encryption.managers." + master.manager() + "]");
      }
      manager.checkKeyName(master.key());
    }
  }

  /// Empty if there is no encryption.
  public static Optional<EncryptionConfig> read(ConfigTable table) {
    Optional<String> key = table.optionalText("key");
    Coverage objects = table.choice("objects", Coverage.REQUESTED);
    Level scope = table.choice("scope", Level.ACCOUNT);
    Duration cache = table.duration("key_cache", Duration.ofHours(1));
    Duration stale = table.duration("key_stale", Duration.ZERO);
    Map<String, KeyManagerConfig> managers = table.named("managers", KeyManagerConfig::read);
    Map<String, Account> accounts = table.named("accounts", Account::read);
    if (key.isEmpty() && (objects == Coverage.ALL || !managers.isEmpty() || !accounts.isEmpty())) {
      table.problem("key", "is missing: name the master key, such as \"file/default\"");
    }
    return key.map(MasterKeyName::parse)
        .map(name -> new EncryptionConfig(name, objects, scope, cache, stale, managers, accounts));
  }

  /// The scope of a bucket's new objects. An account with a table shares no key with others.
  ///
  /// @throws KeyFailure if the account may not name this KMS key
  public Scope scopeOf(ObjectPath bucket, Optional<String> kmsKeyId) {
    String account = bucket.account();
    if (kmsKeyId.isPresent() && !account(account).kmsKeys().containsKey(kmsKeyId.get())) {
      throw new KeyFailure(KeyFailure.Reason.UNKNOWN_KMS_KEY);
    }
    if (scope == Level.CLUSTER && !accounts.containsKey(account)) {
      return Scope.CLUSTER;
    }
    String container = scope == Level.CONTAINER ? Strings.nullToEmpty(bucket.container()) : "";
    return new Scope(account, container, kmsKeyId.orElse(""));
  }

  /// The master key that should wrap the keys of a scope.
  public MasterKeyName masterOf(Scope of) {
    Account account = account(of.account());
    return account.kmsKeys().getOrDefault(of.kmsKey(), account.key().orElse(key));
  }

  public Account account(String name) {
    return accounts.getOrDefault(name, Account.USUAL);
  }

  /// All master keys that this table names.
  public Set<MasterKeyName> masters() {
    return masters(key, accounts);
  }

  private static Set<MasterKeyName> masters(MasterKeyName key, Map<String, Account> accounts) {
    Set<MasterKeyName> masters = new LinkedHashSet<>(List.of(key));
    for (Account account : accounts.values()) {
      account.key().ifPresent(masters::add);
      masters.addAll(account.kmsKeys().values());
    }
    return masters;
  }

  /// A digest of what must be the same in all proxies: which objects get which key.
  public String fingerprint() {
    List<String> lines = new ArrayList<>(List.of(key + " " + objects + " " + scope));
    accounts.forEach(
        (name, account) -> {
          lines.add(name + "/ " + account.key().orElse(key));
          account.kmsKeys().forEach((id, master) -> lines.add(name + "/" + id + " " + master));
        });
    Collections.sort(lines);
    return Sha256.hex(String.join("\n", lines).getBytes(UTF_8)).substring(0, 16);
  }
}
