package org.martlet.cli.declare;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.martlet.cli.minio.Archive;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.remote.SourceRequests;
import org.martlet.remote.MinioExport;

/// Reads one account of a remote through the cluster.
///
/// @param account Swift's; empty for S3
record RemoteApi(UserApi api, String name, String account) {
  /// The plan is kept in memory.
  private static final int MAX_BUCKETS = 100_000;

  List<String> buckets(Predicate<String> wanted) throws Refused {
    List<String> all = new ArrayList<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      var page =
          api.call(
              SourceRequests.BUCKETS, new SourceRequests.BucketsAfter(name, account, after.get()));
      page.buckets().stream().filter(wanted).forEach(all::add);
      if (all.size() > MAX_BUCKETS) {
        throw new UserMistake(
            "an import takes up to %d buckets of an account: name some with --bucket"
                .formatted(MAX_BUCKETS));
      }
      after = page.next();
    }
    return all;
  }

  /// @param bucket empty for the account
  SourceRequests.RemoteSettings settings(String bucket, Account into) throws Refused {
    return api.call(SourceRequests.SETTINGS, place(bucket, into));
  }

  void copyMetadata(String bucket, Account into, List<String> headers) throws Refused {
    api.call(
        SourceRequests.COPY_METADATA,
        place(bucket, into),
        new SourceRequests.MetadataNames(headers));
  }

  private SourceRequests.Place place(String bucket, Account into) {
    return new SourceRequests.Place(name, account, bucket, into.storageName());
  }

  /// @param refusal is told why there is none
  Optional<Archive> export(MinioExport which, Consumer<String> refusal) throws Refused {
    var export = api.call(SourceRequests.EXPORT, new SourceRequests.Exporting(name, which));
    export.refusal().ifPresent(refusal);
    return export
        .zip()
        .map(zip -> Archive.of("the export of " + name, Base64.getDecoder().decode(zip)));
  }
}
