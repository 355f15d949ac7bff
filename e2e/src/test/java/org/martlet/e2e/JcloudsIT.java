package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.ByteSource;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.jclouds.ContextBuilder;
import org.jclouds.blobstore.BlobStore;
import org.jclouds.blobstore.BlobStoreContext;
import org.jclouds.blobstore.domain.Blob;
import org.jclouds.blobstore.domain.MultipartPart;
import org.jclouds.blobstore.domain.MultipartUpload;
import org.jclouds.blobstore.domain.StorageMetadata;
import org.jclouds.blobstore.options.ListContainerOptions;
import org.jclouds.blobstore.options.PutOptions;
import org.jclouds.io.Payload;
import org.jclouds.io.Payloads;
import org.jclouds.openstack.keystone.config.KeystoneProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Apache jclouds' `openstack-swift`, with its version 1 authentication.
@ExtendWith(SharedCluster.class)
class JcloudsIT {
  @Test
  void storesListsReadsAndDeletesBlobs(Tenant tenant) throws IOException {
    try (BlobStoreContext context = context(tenant)) {
      BlobStore store = context.getBlobStore();
      assertThat(store.createContainerInLocation(null, "clouds")).isTrue();
      byte[] bytes = new byte[300_000];
      new Random(5).nextBytes(bytes);
      for (String name : List.of("a/one", "a/two words", "b/ümlaut")) {
        Blob blob =
            store
                .blobBuilder(name)
                .payload(ByteSource.wrap(bytes))
                .contentLength(bytes.length)
                .contentType("application/x-test")
                .userMetadata(Map.of("kind", "cumulus"))
                .build();
        assertThat(store.putBlob("clouds", blob)).isNotEmpty();
      }
      Blob read = store.getBlob("clouds", "b/ümlaut");
      assertThat(read.getPayload().openStream().readAllBytes()).isEqualTo(bytes);
      assertThat(read.getMetadata().getUserMetadata()).containsEntry("kind", "cumulus");
      assertThat(read.getMetadata().getContentMetadata().getContentType())
          .isEqualTo("application/x-test");
      assertThat(store.list("clouds", ListContainerOptions.Builder.recursive()))
          .extracting(StorageMetadata::getName)
          .containsExactly("a/one", "a/two words", "b/ümlaut");
      store.removeBlob("clouds", "a/one");
      assertThat(store.blobExists("clouds", "a/one")).isFalse();
      assertThat(store.blobExists("clouds", "a/two words")).isTrue();
      putInParts(store, bytes);
      Blob large = store.getBlob("clouds", "large");
      assertThat(large.getPayload().openStream().readAllBytes())
          .isEqualTo(Bytes.concat(bytes, bytes));
      store.removeBlob("clouds", "large");
      assertThat(store.blobExists("clouds", "large")).isFalse();
    }
  }

  private static void putInParts(BlobStore store, byte[] bytes) {
    MultipartUpload upload =
        store.initiateMultipartUpload(
            "clouds", store.blobBuilder("large").build().getMetadata(), new PutOptions());
    List<MultipartPart> parts = new ArrayList<>();
    for (int number = 1; number <= 2; number++) {
      Payload part = Payloads.newByteArrayPayload(bytes);
      part.getContentMetadata().setContentLength((long) bytes.length);
      parts.add(store.uploadMultipartPart(upload, number, part));
    }
    store.completeMultipartUpload(upload, parts);
  }

  private static BlobStoreContext context(Tenant tenant) {
    Properties overrides = new Properties();
    overrides.put(KeystoneProperties.CREDENTIAL_TYPE, "tempAuthCredentials");
    overrides.put("jclouds.max-retries", "0");
    return ContextBuilder.newBuilder("openstack-swift")
        .endpoint(tenant.url() + "/auth/v1.0")
        .credentials(tenant.owner(), Tenant.KEY)
        .overrides(overrides)
        .buildView(BlobStoreContext.class);
  }
}
