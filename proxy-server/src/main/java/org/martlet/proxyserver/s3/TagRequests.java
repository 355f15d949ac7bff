package org.martlet.proxyserver.s3;

import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.tags.Tagging;
import org.martlet.storageservice.container.ContainerTags;
import org.martlet.storageservice.object.ObjectTags;

/// Handles requests about tags.
final class TagRequests {
  private final ObjectTags objects;
  private final Tagging tagging;

  TagRequests(S3Api.Services services) {
    this.objects = services.layers().tags();
    this.tagging = new Tagging(objects, new ContainerTags(services.containers()));
  }

  Response ofObject(S3Request request) throws InterruptedException {
    S3Caller caller = request.caller();
    ObjectPath object = request.object();
    return switch (request.operation().method()) {
      case PUT -> {
        objects.mustBeSettable(caller, object, request.versionId());
        yield tagging.setOfObject(caller, object, request.versionId(), request.document());
      }
      case DELETE -> tagging.removeOfObject(caller, object, request.versionId());
      default -> tagging.ofObject(caller, object, request.versionId());
    };
  }

  Response ofBucket(S3Request request) throws InterruptedException {
    return switch (request.operation().method()) {
      case PUT -> {
        Response done = tagging.setOfBucket(request.caller(), request.bucket(), request.document());
        // Amazon answers 204, and MinIO 200. Its SDK for JavaScript takes nothing else.
        yield request.headers().getOr("User-Agent", "").contains(" minio-js/")
            ? Response.empty(200)
            : done;
      }
      case DELETE -> tagging.removeOfBucket(request.caller(), request.bucket());
      default -> tagging.ofBucket(request.caller(), request.bucket());
    };
  }
}
