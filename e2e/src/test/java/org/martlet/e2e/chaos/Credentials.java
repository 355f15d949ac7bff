package org.martlet.e2e.chaos;

/// The secrets of the user `test:tester` and of the operator `admin:admin`.
record Credentials(String userKey, String accessKey, String secretKey, String operatorKey) {
  static final String USER = "test:tester";
  static final String OPERATOR = "admin:admin";

  /// Those in the files of a cluster that was made by hand.
  static final Credentials OF_FILES = new Credentials("testing", USER, "testing", "admin");
}
