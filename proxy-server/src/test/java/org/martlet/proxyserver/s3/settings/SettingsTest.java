package org.martlet.proxyserver.s3.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.clusterclient.backend.FakeListingServers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.storageservice.AnyCaller;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;

class SettingsTest {
  private static final ObjectPath BUCKET = ObjectPath.container("AUTH_a", "b");

  private final FakeListingServers servers = new FakeListingServers();
  private final FixedInfo cache = new FixedInfo().account("AUTH_a");

  private Settings settings(String region) {
    StoragePolicies policies =
        new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false)));
    Accounts accounts =
        new Accounts(servers, cache, new TimestampSource(() -> Instant.EPOCH), policies, false);
    return new Settings(
        new Containers(servers, accounts, cache, policies, AccountLimits.NONE), region);
  }

  private String ofBucket(S3Operation operation, String... headers) throws Exception {
    servers.answer("HEAD", "/AUTH_a/b", 204, "", headers);
    return text(settings("us-east-1").ofBucket(new AnyCaller(), BUCKET, operation));
  }

  private static String text(Response answer) {
    assertThat(answer.status()).isEqualTo(200);
    String document =
        new String(Bodies.readAll(answer.body(), 1 << 20).join(), StandardCharsets.UTF_8);
    String head = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    String space = " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"";
    assertThat(document).startsWith(head).contains(space);
    return document.substring(head.length()).replace(space, "");
  }

  @ParameterizedTest
  @CsvSource({
    "GET_BUCKET_LOCATION, <LocationConstraint></LocationConstraint>",
    "GET_BUCKET_VERSIONING, <VersioningConfiguration></VersioningConfiguration>",
    "GET_BUCKET_ACCELERATE_CONFIGURATION, <AccelerateConfiguration></AccelerateConfiguration>",
    "GET_BUCKET_LOGGING, <BucketLoggingStatus></BucketLoggingStatus>",
    "GET_BUCKET_REQUEST_PAYMENT, <RequestPaymentConfiguration><Payer>BucketOwner</Payer>"
        + "</RequestPaymentConfiguration>",
  })
  void someSettingsAreEmptyWhereTheyWereNeverSet(S3Operation operation, String document)
      throws Exception {
    assertThat(ofBucket(operation)).isEqualTo(document);
  }

  @ParameterizedTest
  @CsvSource({
    "PUT_BUCKET_LOGGING, <BucketLoggingStatus/>, 200",
    "PUT_BUCKET_REQUEST_PAYMENT, <RequestPaymentConfiguration><Payer>BucketOwner</Payer>"
        + "</RequestPaymentConfiguration>, 200",
    "PUT_BUCKET_LOGGING, <BucketLoggingStatus><LoggingEnabled/></BucketLoggingStatus>, 501",
    "PUT_BUCKET_REQUEST_PAYMENT, <RequestPaymentConfiguration><Payer>Requester</Payer>"
        + "</RequestPaymentConfiguration>, 501",
  })
  void onlyWhatIsAlwaysSoCanBeAskedFor(S3Operation operation, String document, int status)
      throws Exception {
    servers.answer("HEAD", "/AUTH_a/b", 204);
    int answer;
    try {
      answer =
          settings("us-east-1")
              .change(
                  new AnyCaller(),
                  BUCKET,
                  operation,
                  () -> document.getBytes(StandardCharsets.UTF_8))
              .status();
    } catch (S3Exception refusal) {
      answer = refusal.code().status();
    }
    assertThat(answer).isEqualTo(status);
  }

  @Test
  void aBucketThatIsNotThereHasNoSettings() {
    assertThatThrownBy(
            () -> settings("x").ofBucket(new AnyCaller(), BUCKET, S3Operation.GET_BUCKET_LOGGING))
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.MISSING));
  }

  @Test
  void otherRegionsHaveNames() throws Exception {
    servers.answer("HEAD", "/AUTH_a/b", 204);
    assertThat(
            text(
                settings("eu-west-1")
                    .ofBucket(new AnyCaller(), BUCKET, S3Operation.GET_BUCKET_LOCATION)))
        .isEqualTo("<LocationConstraint>eu-west-1</LocationConstraint>");
  }

  @ParameterizedTest
  @CsvSource({"true, Enabled", "false, Suspended"})
  void versioningIsWhatItIs(String stored, String status) throws Exception {
    assertThat(
            ofBucket(
                S3Operation.GET_BUCKET_VERSIONING, "X-Container-Sysmeta-Versions-Enabled", stored))
        .contains("<Status>" + status + "</Status>");
  }
}
