package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Register;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.object.Audience.Readers;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.policy.PublicAccessBlock;

class AudienceTest {
  private static final ObjectPath BUCKET = ObjectPath.container("a", "b");
  private static final String FROM_OFFICE = "\"IpAddress\": {\"aws:SourceIp\": \"192.0.2.0/24\"}";

  private final Headers container = new Headers();

  private static String statement(String effect, String action, String keys, String condition) {
    return """
        {"Effect": "%s", "Principal": "*", "Action": "s3:%s", "Resource": "arn:aws:s3:::b/%s"%s}"""
        .formatted(
            effect,
            action,
            keys,
            condition.isEmpty() ? "" : ", \"Condition\": {" + condition + "}");
  }

  private void policy(String... statements) {
    String text = "{\"Statement\": [" + String.join(",", statements) + "]}";
    BucketRules.fields(Optional.of(PolicyReader.read(text, BUCKET))).forEach(container::set);
  }

  private Audience of(String key, Headers attributes) {
    return Audience.of(ContainerInfo.of(container), ObjectPath.object("a", "b", key), attributes);
  }

  private Audience of(String key) {
    return of(key, new Headers());
  }

  private Readers ofBucket() {
    return Audience.of(ContainerInfo.of(container), BUCKET).readers();
  }

  @Test
  void anObjectsAclReplacesThePublicPartOfItsContainers() {
    container.set("X-Container-Read", "a:guest,.r:*,.rlistings");
    assertThat(of("k").readers()).isEqualTo(Readers.EVERYBODY);
    Audience shut = of("k", Headers.of(Register.ACL.header(), ".r:-*"));
    Audience users = of("k", Headers.of(Register.ACL.header(), ".authenticated"));
    assertThat(shut.readers()).isEqualTo(Readers.PRIVATE);
    assertThat(users.readers()).isEqualTo(Readers.USERS);
    assertThat(users.exceeds(shut)).isTrue();
    assertThat(users.exceeds(of("k"))).isFalse();
    assertThat(of("k").exceeds(users)).isTrue();
    Audience everybody = of("k");
    container.set("X-Container-Read", ".r:*,.r:-example.com");
    assertThat(ofBucket()).isEqualTo(Readers.LIMITED);
    assertThat(everybody.exceeds(of("k"))).isTrue();
  }

  @Test
  void thePublicAccessBlockTakesAwayWhatAclAndPolicyGive() {
    container.set("X-Container-Read", ".r:*");
    policy(statement("Allow", "GetObject", "*", ""));
    BucketRules.blockField(Optional.of(new PublicAccessBlock(false, true, false, false)))
        .forEach(container::set);
    assertThat(ofBucket()).isEqualTo(Readers.EVERYBODY);
    BucketRules.blockField(Optional.of(new PublicAccessBlock(false, true, false, true)))
        .forEach(container::set);
    assertThat(ofBucket()).isEqualTo(Readers.PRIVATE);
  }

  @Test
  void aNameThatLeavesADenialIsMorePublic() {
    container.set("X-Container-Read", ".r:*");
    policy(
        statement("Deny", "GetObject", "secret/*", ""),
        statement("Deny", "GetObject", "away/*", FROM_OFFICE));
    assertThat(of("secret/k").readers()).isEqualTo(Readers.PRIVATE);
    assertThat(of("k").exceeds(of("secret/k"))).isTrue();
    assertThat(of("k").exceeds(of("away/k"))).isTrue();
    assertThat(of("away/k").exceeds(of("away/j"))).isFalse();
    assertThat(of("away/k").exceeds(of("k"))).isFalse();
  }

  @Test
  void conditionsOnTagsAreKnownAndOthersMayHold() {
    policy(
        statement("Allow", "GetObject", "office/*", FROM_OFFICE),
        statement("Allow", "GetObjectVersion", "old/*", ""),
        statement(
            "Allow", "GetObject", "*", "\"StringEquals\": {\"s3:ExistingObjectTag/p\": \"1\"}"));
    assertThat(of("k").readers()).isEqualTo(Readers.PRIVATE);
    assertThat(of("k", ObjectTags.add(new Tags(Map.of("p", "1")), new Headers())).readers())
        .isEqualTo(Readers.EVERYBODY);
    assertThat(of("office/k").exceeds(of("k"))).isTrue();
    assertThat(of("office/k").exceeds(of("office/j"))).isFalse();
    assertThat(of("old/k").exceeds(of("k"))).isTrue();
    assertThat(ofBucket()).isEqualTo(Readers.LIMITED);
  }
}
