package org.martlet.remote;

/// The subresources of an S3 bucket. The policy is JSON, and the others are XML.
public enum BucketSetting {
  ACL("acl"),
  CORS("cors"),
  ENCRYPTION("encryption"),
  INVENTORY("inventory"),
  LIFECYCLE("lifecycle"),
  LOGGING("logging"),
  NOTIFICATION("notification"),
  OBJECT_LOCK("object-lock"),
  OWNERSHIP_CONTROLS("ownershipControls"),
  POLICY("policy"),
  PUBLIC_ACCESS_BLOCK("publicAccessBlock"),
  REPLICATION("replication"),
  TAGGING("tagging"),
  VERSIONING("versioning"),
  WEBSITE("website");

  private final String parameter;

  BucketSetting(String parameter) {
    this.parameter = parameter;
  }

  /// Its name in a query.
  public String parameter() {
    return parameter;
  }
}
