package org.martlet.proxyserver.admin;

import org.martlet.storageservice.policy.Principal;

/// Who may call an operation. The router refuses all others. Which account, user or bucket a sender
/// may touch is for the handler, or its service, to decide.
public enum Right {
  /// The only right that a limited credential can have.
  GRANTEE("users with a right to the account or bucket"),
  USER("users"),
  OWNER_OR_READER("the account's owners, operators and read-only operators"),
  OWNER("the account's owners and operators"),
  READER("operators and read-only operators"),

  /// As [#READER], but no policy of a read-only operator is looked up: the state of the cluster is
  /// needed most while its storage does not answer.
  OBSERVER("operators and read-only operators"),
  OPERATOR("operators");

  private final String holders;

  Right(String holders) {
    this.holders = holders;
  }

  public String holders() {
    return holders;
  }

  boolean isHeldBy(Principal who) {
    return switch (this) {
      case GRANTEE, USER -> true;
      case OWNER_OR_READER -> who.readsAllAccounts() || !who.owned().isEmpty();
      case OWNER -> who.isResellerAdmin() || !who.owned().isEmpty();
      case READER, OBSERVER -> who.readsAllAccounts();
      case OPERATOR -> who.isResellerAdmin();
    };
  }
}
