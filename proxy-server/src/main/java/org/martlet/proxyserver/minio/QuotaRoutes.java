package org.martlet.proxyserver.minio;

import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.http.Response;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.usage.QuotaService;
import org.martlet.storageservice.container.Failure;

/// `mc quota`.
record QuotaRoutes(QuotaService quotas) {
  private static final String HARD = "hard";

  /// In bytes, where 0 is no limit. Clients set one of the two numbers.
  record BucketQuota(@OrEmpty long quota, @OrEmpty long size, @OrEmpty String quotatype) {}

  List<MinioRoute> routes() {
    return List.of(
        MinioRoute.forManagers("PUT set-bucket-quota", this::set),
        MinioRoute.forManagers("GET get-bucket-quota", this::get));
  }

  private Response set(MinioCall call) throws InterruptedException {
    ObjectPath bucket = bucket(call);
    call.request().audit().changes("quota:SetBucket", bucket.toString());
    BucketQuota wanted = call.message(BucketQuota.class);
    if (!wanted.quotatype.isEmpty() && !wanted.quotatype.equals(HARD)) {
      throw ApiException.badRequest("The type of a quota must be hard.");
    }
    try {
      quotas.setBytesOfBucket(
          call.request(),
          bucket,
          Stream.of(wanted.size, wanted.quota).filter(bytes -> bytes != 0).findFirst());
      return MinioCall.done(200);
    } catch (Failure failure) {
      throw named(failure);
    }
  }

  private Response get(MinioCall call) throws InterruptedException {
    try {
      return MinioJson.answer(
          200,
          quotas
              .ofBucket(call.request(), bucket(call))
              .bytes()
              .map(bytes -> new BucketQuota(bytes, bytes, HARD))
              .orElse(new BucketQuota(0, 0, "")));
    } catch (Failure failure) {
      throw named(failure);
    }
  }

  private static ObjectPath bucket(MinioCall call) {
    String name = call.parameter("bucket");
    if (!name.matches("[^/\\p{Cc}]{1,255}")) {
      throw ApiException.badRequest("The parameter bucket must be the name of a bucket.");
    }
    return ObjectPath.container(call.storageAccount(), name);
  }

  private static RuntimeException named(Failure failure) {
    return failure.kind() == Failure.Kind.MISSING
        ? new ApiException(ApiCode.NO_SUCH_BUCKET, ApiCode.NO_SUCH_BUCKET.meaning())
        : failure;
  }
}
