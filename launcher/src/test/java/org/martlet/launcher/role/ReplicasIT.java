package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Suppliers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Body;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.mirror.Replica;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.MemorySource;
import org.martlet.remote.Source;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Retention;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;

/// Replicas on three real devices, with encryption and erasure coding, as both APIs show them.
@Tag("sites")
class ReplicasIT extends MirrorCase {
  private static final List<Option> ALL = List.of(Option.EXISTING, Option.MARKERS, Option.REMOVALS);
  private static final String LARGE = BODY.repeat(160_000);

  private static String tags(String value) {
    return "<Tagging><TagSet><Tag><Key>k</Key><Value>"
        + value
        + "</Value></Tag></TagSet></Tagging>";
  }

  @Test
  void versionsArriveWithAllThatClientsSee() throws Exception {
    pair(ALL);
    String first = put("o", "one", "X-Object-Meta-Color", "red");
    assertThat(status("o", first)).isEqualTo(ReplicationStatus.PENDING);
    assertThat(copy("o", first)).isEqualTo(Sent.changed(3));
    assertThat(copy("o", first)).isEqualTo(Sent.NOTHING);
    assertThat(messages).hasSize(1);
    assertThat(status("o", first)).isEqualTo(ReplicationStatus.COMPLETED);
    assertThat(Replica.of(look(target, "o", first))).isPresent();

    send("POST", source + "/o", "", "X-Object-Meta-Color", "blue", "Content-Type", "a/b");
    s3("PUT", "/o?tagging", tags("v"));
    s3("PUT", "/o?acl", "", "x-amz-acl", "public-read");
    assertThat(status("o", first)).isEqualTo(ReplicationStatus.PENDING);
    assertArrives("o", first);
    assertThat(there("GET", "/o?tagging").body()).contains("<Value>v<");
    assertThat(there("GET", "/o?acl").body()).contains("AllUsers");
    assertThat(header(there("HEAD", "/o"), "x-amz-meta-color")).isEqualTo("blue");

    String second = put("o", "");
    send("POST", source + "/o", "", "X-Object-Meta-Late", "yes");
    String marker = header(s3("DELETE", "/o", ""), "x-amz-version-id");
    assertArrives("o", second);
    assertThat(there("GET", "/o").statusCode()).isEqualTo(404);
    send("PUT", source + "/o?version-id=" + first, "");
    assertArrives("o", "");
    assertSameVersions();

    s3("DELETE", "/o?versionId=" + second, "");
    s3("DELETE", "/o?versionId=" + marker, "");
    assertThat(copy("o", second).reason()).contains("accept-removals");
    acceptRemovals();
    assertArrives("o", marker);
    assertSameVersions();

    var copied = there("PUT", "/p", "x-amz-copy-source", target.container() + "/o");
    assertThat(Replica.of(look(target, "p", header(copied, "x-amz-version-id")))).isEmpty();
  }

  @Test
  void aMarkerIsCurrentAgainWhenTheChosenVersionIsRemoved() throws Exception {
    pair(List.of(Option.MARKERS));
    String first = put("o", "one");
    String second = put("o", "two");
    assertArrives("o", header(s3("DELETE", "/o", ""), "x-amz-version-id"));
    send("PUT", source + "/o?version-id=" + first, "");
    copy("o", "");
    assertThat(get(target + "/o")).isEqualTo("one");
    send("PUT", source + "/o?version-id=" + second, "");
    s3("DELETE", "/o?versionId=" + second, "");
    assertArrives("o", "");
    assertThat(there("GET", "/o").statusCode()).isEqualTo(404);
    assertThat(get(target)).isEmpty();
  }

  @Test
  void aSubstituteIsYoungerThanItsIdAndStandsWhereItsMarkerStood() throws Exception {
    pair(ALL);
    acceptRemovals();
    String first = put("o", "one");
    String marker = header(s3("DELETE", "/o", ""), "x-amz-version-id");

    assertArrives("o", marker);
    there("DELETE", "/o?versionId=" + marker);

    Supplier<String> meanwhile = Suppliers.memoize(() -> put("o", "two"));
    forger =
        text -> {
          assertThat(meanwhile.get()).isNotEqualTo(first);
          return text;
        };
    copy("o", first);
    String second = meanwhile.get();
    ObjectHead substitute =
        service.layers().foreign().look(caller(), in(target, "o"), Optional.empty());
    assertThat(substitute.isMarker()).isTrue();
    assertThat(substitute.data().ticks()).isGreaterThan(VersionId.parse(second).moment().ticks());
    assertThat(get(target)).isEmpty();

    s3("DELETE", "/o?versionId=" + marker, "");
    assertArrives("o", second);
    assertThat(get(target + "/o")).isEqualTo("two");
    assertThat(get(target)).isEqualTo("o\n");
    copy("o", marker);
    assertSameVersions();
  }

  @Test
  void theRemovalOfAMarkerGoesBackWithItsSubstitute() throws Exception {
    pair(ALL);
    String version = put("o", "one");
    String marker = header(s3("DELETE", "/o", ""), "x-amz-version-id");
    assertArrives("o", marker);
    there("DELETE", "/o?versionId=" + marker);
    assertArrives("o", version);

    turnAround(ALL);
    acceptRemovals();
    assertArrives("o", marker);
    assertThat(get(target)).isEmpty();
    assertSameVersions();
  }

  @Test
  void noStoredFormTravels() throws Exception {
    pair(ALL);
    String id = put("o", LARGE);
    assertArrives("o", id);
    assertThat(get(target + "/o")).isEqualTo(LARGE);
    for (String form : List.of(Attributes.CODED, Attributes.CRYPTO)) {
      assertThat(look(target, "o", id).attributes().get(form))
          .isNotNull()
          .isNotEqualTo(look(source, "o", id).attributes().get(form));
    }
    for (String form : List.of(Attributes.CODED, Attributes.UPLOAD_ID, Attributes.LISTED_SIZE)) {
      forger = text -> text.replace("x-object-meta-a", FieldName.lower(form));
      assertThat(copy("p", put("p", BODY, "X-Object-Meta-A", "1")).reason())
          .contains("does not accept the version's metadata");
    }
  }

  private String upload(String name, String... parts) throws Exception {
    var upload =
        service
            .uploads()
            .begin(
                caller(),
                in(source, name),
                Headers.of("X-Object-Meta-A", "b"),
                Encryption.BY_DEFAULT);
    Map<Integer, String> etags = new TreeMap<>();
    for (String part : parts) {
      etags.put(
          etags.size() + 1,
          service
              .uploads()
              .put(
                  caller(),
                  upload,
                  etags.size() + 1,
                  Body.of(part.getBytes(UTF_8)),
                  Optional.empty(),
                  () -> Headers.of(Attributes.CHECKSUM, "CRC32 FULL_OBJECT AAAAAA=="))
              .etag());
    }
    service.uploads().complete(caller(), upload, etags, 0, Optional.empty(), all -> new Headers());
    return header(s3("HEAD", "/" + name, ""), "x-amz-version-id");
  }

  @Test
  void partsArriveAfterABrokenAttemptAndLeaveNoUpload() throws Exception {
    pair(ALL);
    String id = upload("o", LARGE, BODY, "");
    forger = text -> text.replace("\"complete\"", "\"lost\"").replace("\"abort\"", "\"lost\"");
    assertThatThrownBy(() -> copy("o", id)).hasMessageContaining("does not understand");
    assertThat(there("GET", "/?uploads").body()).contains("<Upload>");
    forger = UnaryOperator.identity();
    assertArrives("o", id);
    assertSameVersions();
    assertThat(get(target + "/o")).isEqualTo(LARGE + BODY);
    assertThat(there("GET", "/o?partNumber=2").body()).isEqualTo(BODY);
    assertThat(there("GET", "/?uploads").body()).doesNotContain("<Upload>");
  }

  @Test
  void simultaneousCopiesLeaveOneWholeVersion() throws Exception {
    pair(ALL);
    Map<String, String> ids =
        Map.of(
            "small",
            put("small", BODY, "X-Object-Meta-A", "b"),
            "coded",
            put("coded", LARGE, "X-Object-Meta-A", "b"),
            "parts",
            upload("parts", BODY, BODY));
    for (String name : ids.keySet()) {
      FewAtOnce.each(
          List.of(1, 2, 3),
          3,
          any -> {
            Throwable lost = catchThrowable(() -> copy(name, ids.get(name)));
            assertThat(lost == null || lost instanceof Failure).as("%s", lost).isTrue();
          });
      assertThat(compare(name, ids.get(name))).isEqualTo(Compared.EQUAL);
      assertThat(get(in(target, name))).isEqualTo(get(in(source, name)));
    }
    assertSameVersions();
  }

  @Test
  void aCustomersKeyMakesItFail() throws Exception {
    pair(ALL);
    var object =
        new NewObject(Headers.of("Content-Type", "a/b"), Optional.empty())
            .encrypted(Encryption.customer(new CustomerKey(new byte[CustomerKey.LENGTH])));
    String id =
        service
            .layers()
            .objects()
            .write(caller(), in(source, "o"), object, Body.empty())
            .at()
            .internal();
    assertThat(copy("o", id).reason()).contains("SSE-C");
    assertThat(status("o", id)).isEqualTo(ReplicationStatus.FAILED);
  }

  @Test
  void locksOnlyGetStrongerWithoutConsent() throws Exception {
    pair(ALL, ListingAttributes.OBJECT_LOCK, "GOVERNANCE 1 DAYS");
    String id = put("o", BODY);
    var locks = service.layers().locks();
    var longer = Optional.of(new Retention(false, 5_000_000_000L));
    assertArrives("o", id);
    locks.retain(caller(), in(source, "o"), Optional.of(id), longer, false);
    assertArrives("o", id);
    locks.hold(caller(), in(source, "o"), Optional.of(id), true);
    assertArrives("o", id);

    locks.retain(caller(), in(source, "o"), Optional.of(id), Optional.empty(), true);
    assertThat(copy("o", id).reason()).contains("accept-removals");
    assertThat(status("o", id)).isEqualTo(ReplicationStatus.FAILED);
    assertThat(ObjectLockConfiguration.retentionIn(look(target, "o", id).attributes()))
        .isEqualTo(longer);
    acceptRemovals();
    assertArrives("o", id);
    assertThat(status("o", id)).isEqualTo(ReplicationStatus.COMPLETED);

    locks.hold(caller(), in(source, "o"), Optional.of(id), false);
    s3("DELETE", "/o?versionId=" + id, "");
    assertArrives("o", id);

    String held = put("p", BODY);
    assertArrives("p", held);
    locks.hold(caller(), in(target, "p"), Optional.of(held), true);
    service.layers().versions().delete(caller(), in(source, "p"), held, true);
    assertThat(copy("p", held).reason()).contains("object lock");
  }

  @Test
  void manifestsAndLinksLeadToTheReplicas() throws Exception {
    pair(ALL);
    String segment = put("s/1", BODY);
    String own = source.container() + "/s/";
    assertArrives("slo", put("slo?multipart-manifest=put", "[{\"path\": \"/" + own + "1\"}]"));
    assertArrives("dlo", put("dlo", "", "X-Object-Manifest", own));
    assertArrives("link", put("link", "", "X-Symlink-Target", own + "1"));
    assertArrives(
        "fixed", put("fixed", "", "X-Symlink-Target", own + "1", "X-Symlink-Target-Etag", MD5));
    assertThat(status("s/1", segment)).isEqualTo(ReplicationStatus.COMPLETED);
    put("s/1", "only at the source");
    assertThat(Stream.of("slo", "dlo", "link", "fixed").map(name -> get(target + "/" + name)))
        .containsOnly(BODY);
  }

  @Test
  void noReferenceLeadsBeyondTheRightsOfTheKey() throws Exception {
    pair(ALL);
    send("PUT", create("private") + "/o", BODY);
    key = () -> new OneBucket(target.container(), "limited", Instant.now());
    assertThat(
            List.of(
                put("o?multipart-manifest=put", "[{\"path\": \"/private/o\"}]"),
                put("o", "", "X-Object-Manifest", "private/o"),
                put("o", "", "X-Symlink-Target", "private/o")))
        .allSatisfy(id -> assertThat(copy("o", id).reason()).contains("may not replicate"));
    key = CopyCase::caller;
    assertThat(
            copy(
                    "o",
                    put(
                        "o",
                        "",
                        "X-Symlink-Target",
                        "c/o",
                        "X-Symlink-Target-Account",
                        "AUTH_other"))
                .reason())
        .contains("another account");
  }

  @Test
  void aTenantInASharedAccountRefersOnlyToItsOwnReplicas() throws Exception {
    pair(ALL);
    ObjectPath links = target;
    ObjectPath other = create("shared");
    forger = text -> text.replace("AUTH_test", "AUTH_shop");
    String id = put("o", "", "X-Symlink-Target", "shared/o");
    assertThat(copy("o", id).reason()).contains("container shared");
    target = other;
    destination.open(caller(), source, mirror.withTargetId(""));
    target = links;
    assertThat(copy("o", id).reason()).contains("in the container shared are not replicated");
    assertThat(look(links, "o", id).isLive()).isTrue();
  }

  private record OneBucket(String bucket, String transactionId, Instant at) implements Caller {
    @Override
    public void must(Effect effect, ContainerInfo container) {
      if (effect.action() != Action.REPLICATE_OBJECT || !bucket.equals(effect.path().container())) {
        throw new Failure(Failure.Plain.DENIED);
      }
    }

    @Override
    public void concerns(int policyIndex) {}
  }

  @Test
  void importedVersionsKeepTheirOldIdsAndNullArrivesOnce() throws Exception {
    pair(ALL);
    var old = new MemorySource(Source.Api.S3);
    var from = old.bucket("old");
    Instant then = Instant.parse("2020-01-02T03:04:05Z");
    from.put("o", "null", then, "zero".getBytes(UTF_8));
    from.put("o", "id-1", then.plusSeconds(1), "one".getBytes(UTF_8));
    from.putMarker("o", "id-2", then.plusSeconds(2));
    from.put("p", "null", then.plusSeconds(3), "other".getBytes(UTF_8));
    from.put("p", "id-1", then.plusSeconds(4), "other".getBytes(UTF_8));
    service.imports().begin(caller(), source, "remote", "", "old", BucketImport.State.COPYING);
    service.copies().into(caller(), source, old).copy("o");
    for (String id : List.of("id-2", "id-1", "null")) {
      assertArrives("o", service.foreignIds().resolve(in(source, "o"), id));
    }
    assertSameVersions();

    service.copies().into(caller(), source, old).copy("p");
    forger = text -> text.replace("\"name\":\"p\"", "\"name\":\"o\"");
    assertThat(copy("p", "null").reason()).contains("another version with this id");
    assertThat(copy("p", service.foreignIds().resolve(in(source, "p"), "id-1")).reason())
        .contains("another version with this id");
    assertThat(there("GET", "/o?versionId=id-1").body()).isEqualTo("one");
    assertThat(there("GET", "/o?versionId=null").body()).isEqualTo("zero");
  }

  @Test
  void quotasHoldAtTheDestination() throws Exception {
    pair(ALL);
    service.containers().update(caller(), target, Headers.of("X-Container-Meta-Quota-Bytes", "3"));
    String id = put("o", BODY);
    assertThatThrownBy(() -> copy("o", id)).hasMessageContaining("quota");
    assertThat(status("o", id)).isEqualTo(ReplicationStatus.PENDING);
  }

  @Test
  void aBucketThatIsMadeAgainTakesNothing() throws Exception {
    pair(ALL);
    service.containers().delete(caller(), target);
    create(target.container());
    assertThatThrownBy(() -> copy("o", put("o", BODY))).hasMessageContaining("resync");
    assertThatThrownBy(() -> destination.open(caller(), source, mirror))
        .hasMessageContaining("resync");
    assertThat(destination.open(caller(), source, mirror.withTargetId("")))
        .isNotEqualTo(mirror.targetId());
  }
}
