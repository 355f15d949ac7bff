package org.martlet.cli.declare;

import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.policy.BucketPolicy;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// `public_read`: one statement of a bucket's policy. All others stay.
///
/// @param block what the file says of the public access block
/// @param acls the headers of the bucket's ACLs that the file leaves as they are
record PublicRead(int line, String bucket, boolean isOn, Optional<Boolean> block, List<String> acls)
    implements Setting {
  private static final String SID = "PublicRead";
  private static final String POLICY = "policy";
  private static final String STATEMENT = "Statement";

  @Override
  public String name() {
    return POLICY;
  }

  @Override
  public Optional<Step> step(Plan plan, Target target) throws Refused {
    String before = target.head().isEmpty() ? "" : target.document(POLICY);
    String after = changed(before);
    boolean isPublic = !after.isEmpty() && checked(after).isPublic();
    if (!isOn && target.head().isPresent()) {
      warnIfOpen(plan, target, isPublic);
    }
    if (after.equals(before)) {
      return Optional.empty();
    }
    if (!isOn && isPublic && isBlocked(target, "BlockPublicPolicy")) {
      throw new Refused(
          409,
          "other statements keep its policy public, which the public access block forbids: set the whole policy");
    }
    return Optional.of(
        new Step(target.subject(), POLICY, line, lines(before), lines(after), () -> write(target)));
  }

  private void warnIfOpen(Plan plan, Target target, boolean byPolicy) throws Refused {
    String stays = target.subject() + " stays public in spite of public_read = false, by ";
    if (byPolicy && !isBlocked(target, "RestrictPublicBuckets")) {
      plan.warn(line, stays + "other statements: set the whole policy, or block_public_access");
    }
    HttpHeaders head = target.head().orElseThrow();
    if (acls.stream().flatMap(acl -> head.firstValue(acl).stream()).anyMatch(PublicAcl::isOpen)
        && !isBlocked(target, "IgnorePublicAcls")) {
      plan.warn(line, stays + "its ACL: set readers and writers, or block_public_access");
    }
  }

  private boolean isBlocked(Target target, String element) throws Refused {
    return block.isPresent()
        ? block.get()
        : Xml.text(target.document("publicAccessBlock"), element).equals("true");
  }

  private BucketPolicy checked(String policy) throws Refused {
    try {
      return BucketSettings.storable(policy, bucket);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "public_read cannot change its policy: " + e.getMessage());
    }
  }

  /// Reads the policy again: somebody may have added a `Deny` since the plan was made.
  private void write(Target target) throws Refused {
    target.store(POLICY, changed(target.document(POLICY)));
  }

  private static List<String> lines(String policy) {
    return policy.isEmpty() ? List.of() : BucketSettings.statements(policy);
  }

  /// @param policy empty for none, as in the result
  private String changed(String policy) {
    List<JsonNode> all = new ArrayList<>(statements(policy));
    if (all.stream().anyMatch(this::isOwn) == isOn) {
      return policy;
    }
    if (isOn) {
      all.add(statement(freeSid(all)));
    } else {
      all.removeIf(this::isOwn);
    }
    ObjectNode document =
        policy.isEmpty()
            ? Json.MAPPER.createObjectNode().put("Version", "2012-10-17")
            : (ObjectNode) Json.MAPPER.readTree(policy);
    document.putArray(STATEMENT).addAll(all);
    return all.isEmpty() ? "" : document.toString();
  }

  private static List<JsonNode> statements(String policy) {
    JsonNode all = Json.MAPPER.readTree(policy).path(STATEMENT);
    return all.isObject() ? List.of(all) : all.valueStream().toList();
  }

  private static String freeSid(List<JsonNode> others) {
    return Stream.concat(
            Stream.of(SID), IntStream.range(2, others.size() + 2).mapToObj(n -> SID + n))
        .filter(sid -> others.stream().noneMatch(other -> sidOf(other).equals(sid)))
        .findFirst()
        .orElseThrow();
  }

  private static String sidOf(JsonNode statement) {
    return statement.path("Sid").asString("");
  }

  private boolean isOwn(JsonNode statement) {
    String sid = sidOf(statement);
    return sid.matches(SID + "[0-9]*") && statement.equals(statement(sid));
  }

  private JsonNode statement(String sid) {
    return Json.MAPPER
        .createObjectNode()
        .put("Sid", sid)
        .put("Effect", "Allow")
        .put("Principal", "*")
        .put("Action", "s3:GetObject")
        .put("Resource", "arn:aws:s3:::" + bucket + "/*");
  }
}
