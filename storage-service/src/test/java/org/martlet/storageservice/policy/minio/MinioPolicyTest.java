package org.martlet.storageservice.policy.minio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Seeds;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Ruling;
import org.martlet.storageservice.policy.minio.MinioModel.Request;
import org.martlet.storageservice.policy.minio.MinioModel.Statement;
import org.martlet.storageservice.rights.OwnUsers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class MinioPolicyTest {
  private static final List<String> ACTIONS =
      words(
          """
          * * * Get* Put* Delete* List* *Object GetObject* PutObject* *Version *Version* *Tagging G?tObject
          *Bucket *Policy *Cors *Attributes GetObject PutObject DeleteObject GetObjectVersion DeleteObjectVersion
          ListBucket ListBucketVersions ListAllMyBuckets GetObjectTagging PutObjectVersionTagging PutBucketPolicy
          GetBucketPolicy GetObjectVersionAttributes DeleteBucketCors PutBucketCors CreateBucket""");
  private static final List<String> RESOURCES =
      words(
          """
          * * */* */ box box/ box/* box/* box* bo? box? box?* b*/* *x *x/ *x*/* b*x box/** box/?* box/d/* */d/*
          *.x box/d/k.x ${aws:username} ${aws:userid}/* box/${aws:username}/* ???/*""");
  private static final List<List<String>> CONDITIONS =
      Stream.of(
              "aws:userid=ann",
              "aws:username=bob",
              "s3:versionid=",
              "s3:versionid=1",
              "s3:ExistingObjectTag/t=red",
              "s3:RequestObjectTag/t=red")
          .map(pair -> pair.split("=", -1))
          .flatMap(
              pair ->
                  Stream.of("StringEquals", "StringNotEquals")
                      .map(how -> List.of(how, pair[0], pair[1])))
          .toList();
  private static final Statement ALL = statement("Allow * *");

  private static List<String> words(String text) {
    return List.of(text.strip().split("\\s+"));
  }

  /// @param text an effect, actions and resources; lists have `+`
  private static Statement statement(String text) {
    List<String> parts = words(text);
    return new Statement(
        parts.get(0).equals("Allow"),
        false,
        List.of(parts.get(1).split("\\+")),
        false,
        List.of(parts.get(2).split("\\+")),
        List.of());
  }

  private static JsonNode document(List<Statement> statements) {
    return JsonMapper.shared()
        .readTree(
            statements.stream()
                .map(Statement::json)
                .collect(Collectors.joining(", ", "{\"Statement\": [", "]}")));
  }

  private static boolean allows(List<IdentityPolicy> policies, Request r, boolean inUpload) {
    ObjectPath path =
        switch (r.action().on()) {
          case OBJECT -> ObjectPath.object("AUTH_a", r.bucket(), r.key());
          case BUCKET -> ObjectPath.container("AUTH_a", r.bucket());
          default -> ObjectPath.account("AUTH_a");
        };
    Map<String, String> facts = new HashMap<>();
    if (r.namesVersion()) {
      facts.put("s3:versionid", "1");
    }
    if (inUpload) {
      facts.put("s3:objectcreationoperation", "true");
    }
    if (r.showsTag()) {
      facts.put(r.action().reads() ? "s3:existingobjecttag/t" : "s3:requestobjecttag/t", r.tag());
    }
    PolicyRequest request =
        new PolicyRequest(
            r.action(), path, Optional.of(OwnUsers.owner("a:ann", "AUTH_a")), false, facts::get);
    List<Ruling> rulings = policies.stream().flatMap(one -> one.judge(request).stream()).toList();
    return !rulings.isEmpty() && rulings.stream().noneMatch(Ruling::denies);
  }

  private static <T> T any(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static Statement generated(Random random) {
    return new Statement(
        random.nextBoolean(),
        random.nextInt(6) == 0,
        Stream.generate(() -> any(random, ACTIONS)).limit(random.nextInt(1, 4)).toList(),
        random.nextInt(6) == 0,
        Stream.generate(() -> any(random, RESOURCES)).limit(random.nextInt(1, 3)).toList(),
        random.nextInt(4) == 0 ? any(random, CONDITIONS) : List.of());
  }

  private static Request generated(Random random, Action action) {
    return new Request(
        action,
        action.on() == Action.On.ACCOUNT
            ? ""
            : any(random, List.of("box", "box", "boxy", "ann", "b.x")),
        action.on() == Action.On.OBJECT ? any(random, List.of("d/k.x", "ann/k", "x", "k")) : "",
        any(random, List.of("", "red")));
  }

  /// Each statement is a policy of its own, or all are one: the user's rights are the same.
  @Test
  @Tag("slow")
  void aTranslationAllowsNothingThatMinioDeniesAndKeepsTheCommonRights() {
    int allowed = 0;
    for (long seed : Seeds.from(1, 400, 400)) {
      Random random = new Random(seed * 7919);
      List<Statement> statements = new ArrayList<>(random.nextBoolean() ? List.of(ALL) : List.of());
      Stream.generate(() -> generated(random)).limit(random.nextInt(1, 4)).forEach(statements::add);
      List<IdentityPolicy> policies =
          (random.nextBoolean() ? Stream.of(statements) : statements.stream().map(List::of))
              .map(some -> MinioPolicy.read(document(some)))
              .toList();
      boolean isPlain =
          statements.stream().allMatch(one -> one.condition().isEmpty())
              && policies.stream()
                  .noneMatch(one -> one.warnings().toString().contains("but is kept"));
      MinioModel minio = new MinioModel(statements);
      for (Action action : MinioActions.ALL) {
        Request request = generated(random, action);
        boolean isAllowed =
            allows(policies, request, false)
                && (!action.text().endsWith("Attributes")
                    || allows(
                        policies,
                        new Request(
                            Action.GET_OBJECT, request.bucket(), request.key(), request.tag()),
                        false));
        boolean isCommon =
            action.text().matches("s3:((Get|Put|Delete)Object|ListBucket|CreateBucket)");
        if (isAllowed != minio.allows(request) && (isAllowed || (isPlain && isCommon))) {
          throw new AssertionError(
              "-Dsim.seed=%d: allowed only %s: %s\n%s\n%s"
                  .formatted(
                      seed,
                      isAllowed ? "here" : "at MinIO",
                      request,
                      document(statements),
                      policies));
        }
        allowed += isAllowed ? 1 : 0;
      }
    }
    assertThat(allowed).isPositive();
  }

  @ParameterizedTest
  @CsvSource({
    "Allow * *;Deny *Object box/*, GetObjectVersion, false",
    "Allow * *;Deny *Object box/*, DeleteObjectVersion, false",
    "Allow * *;Deny GetObjectVersion box/*, GetObject, false",
    "Allow * *;Deny ListBucket box/, ListBucket, false",
    "Allow * *;Deny List* */*, ListBucketVersions, false",
    "Allow * *;Deny PutBucketPolicy box, PutBucketAcl, false",
    "Allow * *;Deny PutBucketPolicy box, PutObjectAcl, false",
    "Allow * box/d/*, PutObjectAcl, false",
    "Allow DeleteObjectVersion box/*, DeleteObjectVersion, false",
    "Allow ListBucket *x, ListBucket, false",
    "Allow PutObject box/*, PutObjectTagging, false",
    "Allow * box/*, PutObjectAcl, true",
    "Allow *Object box/*, GetObjectVersion, true",
    "Allow ListBucket b*/*, ListBucketVersions, true"
  })
  void minioMeans(String policy, String action, boolean isAllowed) {
    List<Statement> statements = Stream.of(policy.split(";")).map(one -> statement(one)).toList();
    Action asked = Action.named("s3:" + action).orElseThrow();
    Request request = new Request(asked, "box", asked.on() == Action.On.OBJECT ? "d/k" : "", "");

    assertThat(allows(List.of(MinioPolicy.read(document(statements))), request, false))
        .isEqualTo(isAllowed);
    assertThat(new MinioModel(statements).allows(request)).isEqualTo(isAllowed);
  }

  @Test
  void uploadsAndCopiesKeepTheirTags() {
    IdentityPolicy policy =
        MinioPolicy.read(document(List.of(statement("Allow GetObject+PutObject box/*"))));

    for (Action action : List.of(Action.PUT_OBJECT_TAGGING, Action.GET_OBJECT_TAGGING)) {
      assertThat(allows(List.of(policy), new Request(action, "box", "k", ""), true)).isTrue();
      assertThat(allows(List.of(policy), new Request(action, "boxy", "k", ""), true)).isFalse();
    }
    assertThat(policy.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Allow * box+box/*, only owners",
    "Allow GetObject+DeleteObjectVersion box/*, s3:DeleteObjectVersion is left out",
    "Deny ListBucket box, s3:ListBucketVersions",
    "Deny * *, no list of buckets",
    "Deny PutObjectTagging box/*, uploads and copies with tags",
    "Deny GetObjectVersionTagging box/*, no effect at MinIO"
  })
  void whatOnlyMinioAllowsIsNamed(String text, String warning) {
    assertThat(MinioPolicy.read(document(List.of(statement(text)))).warnings())
        .singleElement()
        .asString()
        .contains(warning);
  }

  @ParameterizedTest
  @CsvSource({"aws:groups, a", "aws:principaltype, User"})
  void aKeyWithOtherValuesAtMinioGivesNothingAndWeakensNoDeny(String key, String value) {
    List<String> condition = List.of("ForAnyValue:StringEquals", key, value);
    List<String> get = List.of("GetObject");
    List<String> all = List.of("*");
    Statement allow = new Statement(true, false, get, false, all, condition);
    Statement deny = new Statement(false, false, get, false, all, condition);

    for (List<Statement> statements : List.of(List.of(allow), List.of(ALL, deny))) {
      IdentityPolicy policy = MinioPolicy.read(document(statements));
      assertThat(policy.text()).doesNotContain(key);
      assertThat(policy.warnings()).anyMatch(warning -> warning.contains(key));
      assertThat(allows(List.of(policy), new Request(Action.GET_OBJECT, "box", "k", ""), false))
          .isFalse();
    }
  }

  @Test
  void theCommonestPolicyStaysAsItIs() {
    JsonNode document = document(List.of(statement("Allow * box+box/*")));

    assertThat(MinioPolicy.read(document).text()).isEqualTo(document.toString());
  }

  @Test
  @Tag("slow")
  void aDocumentWithAnyValueInAnyPlaceIsReadOrRefusedInWords() {
    List<JsonNode> values =
        JsonMapper.shared()
            .readTree(
                """
                [null, [], {}, "", "*", 1, true, [[]], [null], {"a": {}}, "s3:*", "admin:*", "${", "Deny",
                 "arn:aws:s3:::?", "arn:aws:s3:::${*}/", "arn:aws:kms:::k", {"Null": {}}]""")
            .valueStream()
            .toList();
    Random random = new Random(3);
    int read = 0;
    for (int i = 0; i < 1500; i++) {
      JsonNode document = document(List.of(generated(random), generated(random)));
      JsonNode place = document;
      for (int depth = random.nextInt(5); depth > 0; depth--) {
        List<JsonNode> inner = place.valueStream().filter(JsonNode::isContainer).toList();
        place = inner.isEmpty() ? place : any(random, inner);
      }
      if (place instanceof ObjectNode parts) {
        parts.set(
            any(
                random,
                words("Statement Sid Effect Action NotAction Resource NotResource Condition")),
            any(random, values));
      } else {
        ((ArrayNode) place).add(any(random, values));
      }
      try {
        IdentityPolicy policy = MinioPolicy.read(document);
        assertThat(IdentityPolicy.read(policy.text())).isEqualTo(policy);
        read++;
      } catch (IllegalArgumentException refusal) {
        assertThat(refusal)
            .isExactlyInstanceOf(IllegalArgumentException.class)
            .message()
            .isNotBlank();
      }
    }
    assertThat(read).isPositive();
  }
}
