package org.martlet.proxyserver.swift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.storageservice.MemoryUploads.photo;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.AnyCaller;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.MemoryUploads;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.seal.Encryption;

class CopiesOfUploadsTest {
  private final MemoryUploads memory = new MemoryUploads();
  private final ObjectController controller =
      new ObjectController(
          memory.objects(),
          new ObjectAccess(new FixedInfo().account("a").container("a", "photos")),
          Constraints.defaults(),
          (request, to, wanted, source, told) -> Response.empty(201));

  /// Clients ask for the manifest to copy a large object without its segments: here they would get
  /// an object without content, and might delete the source.
  @ParameterizedTest
  @ValueSource(strings = {"", "?multipart-manifest=get"})
  void whatWasUploadedInPartsIsCopiedWithItsContent(String query) throws Exception {
    AnyCaller caller = new AnyCaller();
    OpenUpload upload =
        memory.uploads().begin(caller, photo("a"), new Headers(), Encryption.BY_DEFAULT);
    Body body = Body.of("hello".getBytes(StandardCharsets.UTF_8));
    String etag =
        memory.uploads().put(caller, upload, 1, body, Optional.empty(), Headers::new).etag();
    memory
        .uploads()
        .complete(caller, upload, Map.of(1, etag), 1, Optional.empty(), parts -> new Headers());
    RequestContext copy = Requests.of("COPY", "/v1/a/photos/a" + query, "Destination", "photos/b");
    copy.route(photo("a"));
    assertThat(controller.handle(copy).status()).isEqualTo(201);
    assertThat(memory.content(photo("b"))).isEqualTo("hello");
  }
}
