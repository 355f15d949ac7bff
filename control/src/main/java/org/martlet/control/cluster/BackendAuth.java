package org.martlet.control.cluster;

/// Whether servers sign their requests to each other.
public enum BackendAuth {
  /// Every request has an HMAC with the cluster's secret.
  HMAC,
  /// Nothing is signed or checked: for experiments on a trusted network.
  NONE
}
