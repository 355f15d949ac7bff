package org.martlet.storageservice.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.object.BodyPolicies;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects.NewObject;

class StorageClassesTest {
  private static final ObjectPath BUCKET = ObjectPath.container("a", "c");

  private final FixedInfo info = new FixedInfo().account("a").container("a", "c");
  private final StoragePolicies policies =
      new StoragePolicies(
          List.of(
              new StoragePolicy(0, "own", false, true).withStorageClass("OWN"),
              new StoragePolicy(1, "cold", true, false).withStorageClass("COLD"),
              new StoragePolicy(2, "old", false, true).withStorageClass("OLD"),
              new StoragePolicy(3, "wide", false, false).withStorageClass("WIDE")));
  private final StorageClasses classes =
      new StorageClasses(
          policies,
          new ObjectAccess(info),
          (records, policy) -> Optional.of("too few replicas").filter(any -> policy.index() == 3));

  @ParameterizedTest
  @CsvSource({
    "OLD, is deprecated",
    "WIDE, too few replicas",
    "cold, 'has STANDARD, COLD, WIDE.'",
    "'', not valid"
  })
  void aRefusalSaysWhy(String name, String reason) {
    assertThatThrownBy(() -> classes.admit(BUCKET, name)).hasMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Bytes", "Count"})
  void aClassIsNoWayRoundTheQuotaOfAPolicy(String kind) {
    String quota = "X-Account-Sysmeta-Quota-" + kind + "-Policy-";
    info.account("a", quota + 0, "5");
    assertThat(classes.admit(BUCKET, "OWN")).contains("OWN");
    assertThat(classes.admit(BUCKET, "COLD")).contains("COLD");

    info.account("a", quota + 1, "5");
    assertThatThrownBy(() -> classes.admit(BUCKET, "COLD")).hasMessageContaining("has a quota");
  }

  @ParameterizedTest
  @CsvSource({"OWN, OWN", "COLD, COLD", "OLD,", "WIDE,"})
  void anArchivedCopyKeepsOnlyAClassThatItsBucketTakes(String name, String kept) {
    var copy = new NewObject(Headers.of(Attributes.STORAGE_CLASS, name), Optional.empty());

    assertThat(classes.fitted(BUCKET, copy).attributes().get(Attributes.STORAGE_CLASS))
        .isEqualTo(kept);
  }

  @Test
  void aBodyFollowsItsClassAndElseItsBucketAlsoAsAPart() {
    info.container("a", "c", ListingAttributes.BODY_POLICY, "1");
    BodyPolicies bodies = new BodyPolicies(policies, new ObjectAccess(info));
    ObjectPath part = ObjectPath.object(".uploads_a", "c~parts-0", "p");

    assertThat(bodies.of(part, 0, new Headers())).isEqualTo(policies.find(1));
    assertThat(bodies.of(part, 0, Headers.of(Attributes.STORAGE_CLASS, "WIDE")))
        .isEqualTo(policies.find(3));
    assertThat(bodies.of(part, 0, Headers.of(Attributes.STORAGE_CLASS, "OWN"))).isEmpty();
  }
}
