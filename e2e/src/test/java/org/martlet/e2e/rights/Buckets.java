package org.martlet.e2e.rights;

import java.util.List;
import java.util.Map;

/// Creates buckets with random settings and objects.
record Buckets(Dice dice, Clients clients) {
  static final List<String> BLOCKS =
      List.of("BlockPublicAcls", "IgnorePublicAcls", "RestrictPublicBuckets");

  static void createNeighbours(Clients clients, Bucket of) {
    createOpen(clients, of.lobby(), "\"*\"");
    createOpen(
        clients,
        of.backRoom(),
        "{\"AWS\":[\"%s\",\"%s\"]}".formatted(of.tenant().account(), of.other().account()));
  }

  private static void createOpen(Clients clients, Bucket bucket, String principal) {
    clients.must(bucket.s3("PUT"));
    String policy =
        """
        {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":%2$s,"Action":"s3:*",
         "Resource":["%1$s","%1$s/*"]}]}""";
    clients.must(bucket.s3("PUT").query("policy").body(policy.formatted(bucket.arn(), principal)));
  }

  /// Everything but the policy.
  void create(Bucket bucket, boolean hasLock, boolean hasArchive) {
    clients.must(
        bucket
            .s3("PUT")
            .header("x-amz-bucket-object-lock-enabled", "" + hasLock)
            .headers(acl(bucket)));
    if (dice.oneIn(2)) {
      giveSwiftsMeaning(bucket);
    }
    if (hasLock && dice.oneIn(3)) {
      clients.must(bucket.s3("PUT").query("object-lock").document(Documents.lock(mode(), 1)));
    }
    Bucket.KEYS.forEach(key -> store(bucket, key, hasLock));
    if (hasArchive) {
      clients.must(bucket.swift("POST").header("x-history-location", bucket.lobby().name()));
    } else if (hasLock || !dice.oneIn(6)) {
      clients.must(bucket.s3("PUT").query("versioning").document(Documents.versioning("Enabled")));
      store(bucket, dice.of(Bucket.KEYS), hasLock);
      store(bucket, dice.of(Bucket.KEYS), hasLock);
      if (dice.oneIn(3)) {
        clients.must(bucket.s3("DELETE", dice.of(Bucket.KEYS)));
      }
    }
    if (dice.oneIn(3)) {
      String block = Documents.block(BLOCKS.stream().filter(part -> dice.oneIn(2)).toList());
      clients.must(bucket.s3("PUT").query("publicAccessBlock").document(block));
    }
  }

  /// Names the same grantees in Swift's ACLs. Those cannot let everybody write.
  private void giveSwiftsMeaning(Bucket bucket) {
    Response head = clients.must(bucket.swift("HEAD"));
    for (String header : List.of("x-container-read", "x-container-write")) {
      String acl = head.header(header);
      if (acl.contains(".s3:")) {
        String plain = acl.replace(".s3:.r:*", ".r:*,.rlistings").replace(".s3:", "");
        clients.must(bucket.swift("POST").header(header, plain));
      }
    }
  }

  private Map<String, String> acl(Bucket bucket) {
    String named =
        "id=\"" + dice.of(List.of(bucket.tenant().guest(), bucket.other().account())) + "\"";
    return switch (dice.between(0, 6)) {
      case 0 -> Map.of("x-amz-acl", "public-read");
      case 1 -> Map.of("x-amz-acl", "public-read-write");
      case 2 -> Map.of("x-amz-acl", "authenticated-read");
      case 3 -> Map.of("x-amz-grant-write", named);
      case 4 -> Map.of("x-amz-grant-write", named, "x-amz-grant-read", named);
      default -> Map.of();
    };
  }

  private void store(Bucket bucket, String key, boolean hasLock) {
    Request put = bucket.s3("PUT", key).document(dice.secret()).header("x-amz-meta-by", "setup");
    if (dice.oneIn(2)) {
      put = put.header("x-amz-tagging", "class=" + dice.of(List.of("red", "red", "blue")));
    }
    if (dice.oneIn(3)) {
      put =
          put.header("x-amz-acl", dice.of(List.of("private", "public-read", "authenticated-read")));
    } else if (dice.oneIn(6)) {
      put = put.header("x-amz-grant-read", "id=\"" + bucket.tenant().guest() + "\"");
    }
    if (hasLock && dice.oneIn(2)) {
      put = put.headers(Documents.retentionHeaders(mode(), Documents.inDays(2)));
    }
    if (hasLock && dice.oneIn(5)) {
      put = put.header("x-amz-object-lock-legal-hold", "ON");
    }
    clients.must(put);
  }

  private String mode() {
    return dice.of(Documents.MODES);
  }
}
