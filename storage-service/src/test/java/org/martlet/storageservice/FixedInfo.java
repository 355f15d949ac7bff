package org.martlet.storageservice;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.martlet.common.http.FieldName;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;

/// Accounts and containers that are what a test says; others are not there.
public final class FixedInfo implements InfoCache {
  private final Map<ObjectPath, TreeMap<String, String>> headers = new HashMap<>();
  private boolean isDown;
  private boolean knowsNoAccounts;
  private int questions;

  /// @param namesAndValues header fields of the account
  public FixedInfo account(String account, String... namesAndValues) {
    return put(ObjectPath.account(account), namesAndValues);
  }

  /// @param namesAndValues header fields of the container
  public FixedInfo container(String account, String container, String... namesAndValues) {
    return put(ObjectPath.container(account, container), namesAndValues);
  }

  private FixedInfo put(ObjectPath path, String... namesAndValues) {
    TreeMap<String, String> fields = new TreeMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put(FieldName.lower(namesAndValues[i]), namesAndValues[i + 1]);
    }
    headers.put(path, fields);
    return this;
  }

  /// From now on nobody answers.
  public void goDown() {
    isDown = true;
  }

  /// From now on nobody answers, or all do again, where it is about accounts.
  public void loseAccounts(boolean lost) {
    knowsNoAccounts = lost;
  }

  /// How often somebody asked about an account.
  public int questionsAboutAccounts() {
    return questions;
  }

  @Override
  public AccountInfo accountInfo(String account) {
    questions++;
    if (knowsNoAccounts) {
      throw Failure.unavailable("a fault of the test");
    }
    TreeMap<String, String> fields = find(ObjectPath.account(account));
    return fields == null
        ? AccountInfo.absent(AccountInfo.State.MISSING)
        : new AccountInfo(AccountInfo.State.PRESENT, 0, 0, 0, fields);
  }

  @Override
  public ContainerInfo containerInfo(String account, String container) {
    TreeMap<String, String> fields = find(ObjectPath.container(account, container));
    return fields == null ? ContainerInfo.missing() : new ContainerInfo(true, 0, 0, 0, fields);
  }

  private TreeMap<String, String> find(ObjectPath path) {
    if (isDown) {
      throw Failure.unavailable("a fault of the test");
    }
    return headers.get(path);
  }

  @Override
  public void forgetAccount(String account) {}

  @Override
  public void forgetContainer(String account, String container) {}
}
