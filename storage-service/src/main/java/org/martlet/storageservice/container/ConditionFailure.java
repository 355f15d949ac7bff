package org.martlet.storageservice.container;

/// A write whose condition does not hold.
public final class ConditionFailure extends Failure {
  private static final long serialVersionUID = 1;

  private final String header;

  /// @param header that sets the condition, such as `If-None-Match`
  public ConditionFailure(String header) {
    super(Plain.CONDITION);
    this.header = header;
  }

  public String header() {
    return header;
  }
}
