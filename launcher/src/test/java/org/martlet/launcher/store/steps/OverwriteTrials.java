package org.martlet.launcher.store.steps;

import java.util.List;
import java.util.Map;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.world.Call;

/// Trials that try to overwrite or delete an object with a request that must be refused.
record OverwriteTrials(TrialClient client) {
  private static final String LONG_AGO = "Sat, 01 Jan 2000 00:00:00 GMT";
  private static final String OTHER_MD5 = "0123456789abcdef0123456789abcdef";

  /// The false conditions are true of the object's predecessor, which one replica may still have.
  void conditions() {
    String path = client.path(anyBucket(), "guarded");
    TrialObject source = client.put(path + "-source");
    String stale = client.put(path).etag();
    TrialObject object = client.without("stale", () -> client.store(path, Map.of()));
    Call swiftPut = Call.swift("PUT", path).body(client.content().bytes());
    Call swiftDelete = Call.swift("DELETE", path);
    Call copy = Call.s3("PUT", path).with("x-amz-copy-source", source.path());
    TrialClient.OpenUpload upload = client.beginUpload(path, Map.of());
    client.atEnd(Call.s3("DELETE", upload.target()));
    for (Call write :
        List.of(
            Call.s3("PUT", path).body(client.content().bytes()).checked(),
            Call.s3("PUT", path).body(new byte[100_000]).checked(),
            copy,
            upload.completion(),
            swiftPut)) {
      client.refused(Safeguard.IF_MATCH_REFUSES_AN_OVERWRITE, write.with("If-Match", stale), 412);
      client.refused(
          Safeguard.IF_NONE_MATCH_REFUSES_AN_OVERWRITE, write.with("If-None-Match", "*"), 412);
    }
    for (Call deletion :
        List.of(
            Call.s3("DELETE", path).with("If-Match", stale),
            object.deleteInList("<ETag>" + stale + "</ETag>"),
            swiftDelete.with("If-Match", stale))) {
      client.refused(Safeguard.IF_MATCH_REFUSES_A_DELETION, deletion, 412);
    }
    for (Call call :
        List.of(
            swiftPut.with("If-Unmodified-Since", LONG_AGO),
            swiftDelete.with("If-Unmodified-Since", LONG_AGO),
            swiftDelete.with("If-None-Match", "*"),
            swiftDelete.with("X-If-Delete-At", 4_000_000_000L),
            copy.with("x-amz-copy-source-if-match", stale),
            copy.with("x-amz-copy-source-if-none-match", source.etag()),
            copy.with("x-amz-copy-source-if-unmodified-since", LONG_AGO))) {
      client.refused(Safeguard.OTHER_CONDITIONS_REFUSE_A_CHANGE, call, 412);
    }
    for (Call call :
        List.of(
            Call.swift("POST", path).with("If-Match", stale),
            Call.s3("DELETE", path + "?version-id=" + object.id()),
            Call.s3("DELETE", path + "?versionId="))) {
      client.refused(Safeguard.A_CONDITION_IS_NEVER_IGNORED, call, 400);
    }
    client.refused(Safeguard.A_RENAME_OVERWRITES_NOTHING, Copies.rename(source.path(), path), 409);
    client.stay(Safeguard.A_RENAME_OVERWRITES_NOTHING, source, object);
    client.isCurrent(Safeguard.IF_MATCH_REFUSES_AN_OVERWRITE, object);
  }

  /// Sends bodies and lists of parts that are not what their requests announce.
  void digests() {
    TrialObject object = client.store(client.path(anyBucket(), "sound"), Map.of());
    String path = object.path();
    Safeguard rule = Safeguard.A_WRONG_DIGEST_REFUSES_A_CHANGE;
    TrialClient.OpenUpload upload = client.beginUpload(path, Map.of());
    client.atEnd(Call.s3("DELETE", upload.target()));
    for (byte[] bytes : List.of(new byte[1000], new byte[300_000])) {
      client.refused(rule, Call.s3("PUT", path).checked().body(bytes), 400);
      client.refused(
          rule, Call.s3("PUT", path).with("x-amz-checksum-crc32", "AAAAAA==").body(bytes), 400);
      client.refused(rule, Call.swift("PUT", path).with("ETag", OTHER_MD5).body(bytes), 422);
    }
    Call part = Call.s3("PUT", upload.target() + "&partNumber=1");
    client.refused(rule, part.checked().body(new byte[1000]), 400);
    Call deletion = object.deleteInList("");
    client.refused(rule, deletion.body(new byte[0]).checked().body(deletion.body()), 400);
    client.refused(Safeguard.A_COMPLETION_NEEDS_ITS_PARTS, upload.completion(1, OTHER_MD5), 400);
    client.refused(
        Safeguard.A_COMPLETION_NEEDS_ITS_PARTS, upload.completion(2, upload.etag()), 400);
    client.must(Call.s3("DELETE", upload.target()));
    client.refused(Safeguard.A_COMPLETION_NEEDS_ITS_PARTS, upload.completion(), 404);
    client.isCurrent(rule, object);
  }

  /// Tries the routes that delete an object, or let it expire, against a bucket policy.
  void denial() {
    TrialObject object = client.store(client.path(TrialBucket.VERSIONED, "denied"), Map.of());
    String path = object.path();
    deny(client, object, "'s3:DeleteObject', 's3:DeleteObjectVersion'");
    Safeguard rule = Safeguard.A_POLICY_THAT_DENIES_DELETIONS_BINDS_EVERY_ROUTE;
    for (Call call :
        List.of(
            Call.s3("DELETE", path),
            Call.s3("DELETE", object.version()),
            object.deleteInList(""),
            object.deleteInList("<VersionId>" + object.id() + "</VersionId>"),
            Call.swift("DELETE", path),
            Call.swift("DELETE", path + "?version-id=" + object.id()),
            Call.swift("POST", path).with("X-Delete-After", 1),
            Copies.rename(path, path + "-renamed"))) {
      client.refused(rule, call, 403);
    }
    client.refused(rule, Writes.bulkDeletion(path), 400);
    client.isCurrent(rule, object);
  }

  /// Replaces the bucket's policy by one that denies actions on a key, until the trial ends.
  ///
  /// @param actions quoted, with commas between them
  static void deny(TrialClient client, TrialObject object, String actions) {
    client.atEnd(Call.s3("DELETE", object.bucket() + "?policy"));
    client.must(
        Call.s3("PUT", object.bucket() + "?policy")
            .document(
                "{'Version': '2012-10-17', 'Statement': [{'Effect': 'Deny', 'Principal': '*', 'Action': ["
                    + actions
                    + "], 'Resource': 'arn:aws:s3:::%s'}]}",
                object.path().substring(1)));
  }

  private TrialBucket anyBucket() {
    return Step.constant(
        TrialBucket.class, client.step.pick("in", "plain", "plain", "versioned", "lockable"));
  }
}
