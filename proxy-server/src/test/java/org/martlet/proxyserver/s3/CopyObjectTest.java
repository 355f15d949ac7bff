package org.martlet.proxyserver.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.proxyserver.front.Requests;
import org.martlet.proxyserver.s3.encryption.EncryptionOffer;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.proxyserver.s3.sign.Signed;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.scope.ScopeKeys;

class CopyObjectTest {
  private static final String MD5 = "5d41402abc4b2a76b9719d911017c592";

  private final List<Objects.NewObject> written = new ArrayList<>();
  private boolean isJoined;
  private boolean isDamaged;

  private String copy(String... headers) throws Exception {
    Objects objects = new Source();
    ObjectAccess access = new ObjectAccess(new FixedInfo().account("a").container("a", "photos"));
    AclRequests acls = new AclRequests(null, null, null);
    LifecycleHeaders lifecycle = new LifecycleHeaders(bucket -> ContainerInfo.of(new Headers()));
    ObjectWrites writes =
        new ObjectWrites(
            objects,
            access,
            null,
            acls,
            new EncryptionOffer(ScopeKeys.NONE, false),
            lifecycle,
            1024);
    CopyObject copyObject = new CopyObject(objects, writes, acls, lifecycle, name -> name);
    List<String> all = new ArrayList<>(List.of("x-amz-copy-source", "photos/a"));
    all.addAll(List.of(headers));
    Response answer =
        copyObject.copy(
            new S3Request(
                Requests.of("PUT", "/photos/b", all.toArray(String[]::new)),
                new Address(Optional.of("photos"), Optional.of("b"), false),
                S3Arguments.parse(
                    S3Operation.COPY_OBJECT,
                    QueryString.parse(""),
                    Headers.of(all.toArray(String[]::new))),
                new Signed(Optional.empty(), BodyForm.UNSIGNED, "", Optional.empty(), false, false),
                "a",
                bucket -> "a",
                path -> ContainerInfo.missing()));
    return new String(new BlockingBody(answer.body()).readAll(10_000), StandardCharsets.UTF_8);
  }

  @Test
  void aCopyHasAChecksumOfTheWantedKindOrOfTheSources() throws Exception {
    assertThat(copy()).contains("<ChecksumCRC64NVME>", "<ChecksumType>FULL_OBJECT</ChecksumType>");
    assertThat(copy("x-amz-metadata-directive", "REPLACE")).contains("<ChecksumCRC64NVME>");
    assertThat(copy("x-amz-checksum-algorithm", "SHA1"))
        .contains("<ChecksumSHA1>2jmj7l5rSw0yVb/vlWAYkK/YBwk=</ChecksumSHA1>");
    assertThat(written.getLast().later().get().get(Attributes.CHECKSUM)).startsWith("SHA1 FULL_");
    assertThatThrownBy(() -> copy("x-amz-checksum-algorithm", "SHA0"))
        .isInstanceOf(S3Exception.class);
  }

  @Test
  void aCopyHasTheContentOfItsSource() throws Exception {
    copy();
    assertThat(written.getLast().etag()).contains(MD5);
    isJoined = true;
    copy();
    assertThat(written.getLast().etag()).isEmpty();
  }

  @Test
  void aDamagedSourceIsNotTheClientsFault() {
    isDamaged = true;
    assertThatThrownBy(this::copy)
        .isInstanceOfSatisfying(
            Failure.class,
            failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.UNAVAILABLE));
  }

  private final class Source implements Objects {
    @Override
    public Found read(Caller caller, ObjectPath path, Reading how) {
      Headers attributes = Headers.of("ETag", '"' + MD5 + '"');
      return new Found(Found.Result.WHOLE, attributes, Body.empty(), path, isJoined);
    }

    @Override
    public Stored write(Caller caller, ObjectPath path, NewObject object, Body body) {
      written.add(object);
      try {
        new BlockingBody(body).readAll(100);
      } catch (HttpFault e) {
        throw new AssertionError(e);
      }
      if (isDamaged) {
        throw new Failure(Failure.Plain.WRONG_DIGEST);
      }
      return new Stored(MD5, Timestamp.ZERO);
    }

    @Override
    public Changed updateMetadata(Caller caller, ObjectPath path, Headers attributes) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition) {
      throw new UnsupportedOperationException();
    }
  }
}
