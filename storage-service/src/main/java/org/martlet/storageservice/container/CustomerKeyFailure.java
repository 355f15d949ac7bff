package org.martlet.storageservice.container;

import org.martlet.common.model.ObjectPath;

/// An object is encrypted with SSE-C, and the request has no key (`INVALID`) or another one
/// (`DENIED`).
public final class CustomerKeyFailure extends Failure {
  private static final long serialVersionUID = 1;

  private CustomerKeyFailure(Kind kind, String text) {
    super(kind, text);
  }

  public static CustomerKeyFailure missing() {
    return new CustomerKeyFailure(
        Kind.INVALID,
        "The object is encrypted with a customer-provided key (SSE-C). Use it through the S3 API,"
            + " with that key.");
  }

  public static CustomerKeyFailure wrong() {
    return new CustomerKeyFailure(
        Kind.DENIED, "The object is encrypted with another customer-provided key (SSE-C).");
  }

  /// Keeps the reason, wherever a link has led.
  @Override
  public Failure at(ObjectPath path) {
    return this;
  }

  public boolean isMissing() {
    return kind() == Kind.INVALID;
  }
}
