package org.martlet.cli.declare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.declare.Setting.Target;
import org.martlet.cli.minio.Archive;
import org.martlet.cli.minio.BucketDocuments;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.remote.SourceRequests.RemoteSettings;
import org.martlet.proxyserver.s3.BucketName;
import org.martlet.remote.MinioExport;
import org.martlet.remote.RemoteKind;

/// Plans the buckets of a remote with the S3 API.
///
/// - Threads: one.
final class ImportFromS3 {
  private final Import run;
  private final RemoteApi remote;
  private final RemoteKind kind;
  private final Account account;
  private final ImportedBuckets buckets;
  private final Optional<Archive> quotas;

  ImportFromS3(Import run, RemoteApi remote, RemoteKind kind) throws Refused {
    this.run = run;
    this.remote = remote;
    this.kind = kind;
    this.account = run.plan().account(run.account());
    this.buckets = new ImportedBuckets(run);
    this.quotas =
        kind == RemoteKind.MINIO
            ? remote.export(
                MinioExport.BUCKET_METADATA,
                why -> run.warn("remote " + remote.name(), "quotas are left out: " + why))
            : Optional.empty();
  }

  /// @return the buckets whose objects are to be copied
  List<String> plan(List<String> names) throws Refused {
    Destination whole = Destination.find(run, "");
    whole.announce(whole.ownRules(List.of()));
    List<String> admitted = new ArrayList<>();
    for (String name : names) {
      if (!BucketName.isValid(name)) {
        run.refuse(
            run.bucketSubject(name),
            "its name is not possible here (" + BucketName.RULE + "). Copy it with rclone");
        continue;
      }
      RemoteSettings there = remote.settings(name, account);
      if (Destination.plan(run, name, there.here(), here -> plan(name, there, here))) {
        admitted.add(name);
      }
    }
    return admitted;
  }

  private boolean plan(String name, RemoteSettings there, Destination here) throws Refused {
    Target target = here.target();
    var documents =
        new BucketDocuments(
            name,
            kind,
            there.settings(),
            there.refused(),
            note -> run.warn(target.subject(), note));
    boolean isPrepared =
        there.here().isFromThere() || (here.exists() && run.options().adoptBuckets());
    if (!documents.tellsHistory() && !isPrepared) {
      run.refuse(
          target.subject(),
          "its versioning or Object Lock cannot be read. Allow the remote's key s3:GetBucketVersioning and s3:GetBucketObjectLockConfiguration, or prepare the bucket here and say --adopt-buckets");
      return false;
    }
    List<Setting.Whole> settings = settings(documents, there);
    if (!(here.exists() ? here.admits(there.here(), settings) : create(target, name))) {
      return false;
    }
    for (Setting.Whole setting : buckets.fitting(target, settings)) {
      Optional<Step> step = buckets.step(target, setting);
      if (step.isPresent() && here.takes(setting)) {
        run.add(ImportedBuckets.fact(target, setting), here.guarded(step.get(), List.of(setting)));
      }
    }
    return true;
  }

  private boolean create(Target target, String name) throws Refused {
    if (Buckets.isTaken(account, name)) {
      run.refuse(target.subject(), "another account has a bucket of that name. Remove that");
      return false;
    }
    return buckets.create(
        target, Optional.empty(), () -> Buckets.create(account, name, new Headers()));
  }

  /// The policy is last, because it may deny the rest.
  private List<Setting.Whole> settings(BucketDocuments documents, RemoteSettings there) {
    List<Setting.Whole> all = new ArrayList<>(buckets.settings(documents.export(quotas)));
    ImportedBuckets.document("website", "website", documents.website(), ImportFromS3::pages)
        .ifPresent(all::add);
    ImportedBuckets.document(
            "ownership",
            "ownershipControls",
            documents.ownership(),
            found -> Xml.texts(found, "ObjectOwnership"))
        .ifPresent(all::add);
    BucketDocuments.Grants grants = documents.grants(there.anonymous());
    if (!grants.block().isEmpty()) {
      all.add(
          new Setting.InDocument(
              "block_public_access",
              Plan.NO_LINE,
              "publicAccessBlock",
              grants.block(),
              BucketSettings::blocked));
    }
    if (!grants.readers().isEmpty()) {
      all.add(SwiftSettings.header(SwiftSettings.READ, grants.readers()));
    }
    all.add(ImportedBuckets.policy(grants.policy()));
    return all;
  }

  private static List<String> pages(String website) {
    return Stream.of("Suffix", "Key")
        .map(page -> Xml.text(website, page))
        .filter(page -> !page.isEmpty())
        .toList();
  }
}
