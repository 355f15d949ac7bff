package org.martlet.proxyserver.remote;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.remote.RemoteRequests.Named;
import org.martlet.remote.BucketSetting;
import org.martlet.remote.MinioExport;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.Source;
import org.martlet.remote.SourceBucket;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.wiring.StorageService;

/// Lets operators read a remote's buckets and settings without having its secret. What can show
/// other secrets, such as TempURL keys, is audited.
public record SourceRequests(StorageService services) {
  public static final Operation<Named, None, RemoteAccounts> ACCOUNTS =
      Operation.read(
              "listRemoteAccounts",
              "GET /remotes/{remote}/accounts",
              Right.OPERATOR,
              "Tells a remote's kind, and the accounts of Swift that it is known to reach.")
          .with(Named.class)
          .returns(RemoteAccounts.class);
  public static final Operation<BucketsAfter, None, RemoteBuckets> BUCKETS =
      Operation.read(
              "listRemoteBuckets",
              "GET /remotes/{remote}/buckets",
              Right.OPERATOR,
              "Lists a remote's buckets.")
          .with(BucketsAfter.class)
          .returns(RemoteBuckets.class);
  public static final Operation<Place, None, RemoteSettings> SETTINGS =
      Operation.change(
              "readRemoteSettings",
              "POST /remotes/{remote}/settings",
              Right.OPERATOR,
              "remote:ReadSettings",
              "Reads the settings of a remote's bucket, or of an account of Swift.")
          .with(Place.class)
          .returns(RemoteSettings.class);
  public static final Operation<Exporting, None, RemoteExport> EXPORT =
      Operation.change(
              "exportRemote",
              "POST /remotes/{remote}/export",
              Right.OPERATOR,
              "remote:Export",
              "Fetches one of MinIO's archives, without the remote's own secret.")
          .with(Exporting.class)
          .returns(RemoteExport.class);
  public static final Operation<Place, MetadataNames, None> COPY_METADATA =
      Operation.change(
              "copyRemoteMetadata",
              "POST /remotes/{remote}/copy-metadata",
              Right.OPERATOR,
              "remote:CopyMetadata",
              "Copies metadata of Swift's account or container to this cluster, byte for byte.")
          .with(Place.class)
          .takes(MetadataNames.class);

  private static final Pattern SETTING =
      Pattern.compile("x-(account|container|versions|history|storage)-.+");

  public record RemoteAccounts(RemoteKind kind, String login, List<String> accounts) {}

  public record BucketsAfter(String remote, @OrEmpty String account, @OrEmpty String after) {}

  public record RemoteBuckets(List<String> buckets, Optional<String> next) {}

  public record Place(
      String remote,
      @JsonPropertyDescription("Swift's account at the remote; default: that of its user.") @OrEmpty
          String account,
      @JsonPropertyDescription("Without it, the account itself is meant.") @OrEmpty String bucket,
      @JsonPropertyDescription("The account here, as in Swift's URLs.") String into) {}

  /// How the bucket of the same name here relates to the remote's.
  public enum Relation {
    @JsonProperty("none")
    NONE,
    /// Its import from there is finished or cancelled.
    @JsonProperty("ended")
    ENDED,
    /// It has an open import from there.
    @JsonProperty("imported")
    IMPORTED,
    /// It has an open import from elsewhere.
    @JsonProperty("busy")
    BUSY;

    public boolean isFromThere() {
      return this == IMPORTED || this == ENDED;
    }
  }

  public record RemoteSettings(
      @JsonPropertyDescription(
              "Swift's headers in lower case, or S3's documents by their subresources.")
          Map<String, String> settings,
      @JsonPropertyDescription("The subresources that the remote refuses, with the reasons.")
          Map<String, String> refused,
      @JsonPropertyDescription(
              "Whether a request without credentials could read some objects, by their names. The empty name stands for the listing.")
          Map<String, Boolean> anonymous,
      @JsonPropertyDescription(
              "Whether the bucket here is or was imported from this one, or busy with another import.")
          Relation here) {}

  public record Exporting(String remote, MinioExport archive) {}

  public record RemoteExport(
      @JsonPropertyDescription("In Base64.") Optional<String> zip, Optional<String> refusal) {}

  public record MetadataNames(List<String> headers) {}

  @FunctionalInterface
  private interface Handler<P extends Record, B, R> {
    R handle(AdminCall<P, B> call) throws SourceFault, IOException, InterruptedException;
  }

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        route(ACCOUNTS, this::accounts),
        route(BUCKETS, this::buckets),
        route(SETTINGS, this::settings),
        route(EXPORT, this::export),
        route(COPY_METADATA, this::copyMetadata));
  }

  private static <P extends Record, B, R> Route<P, B, R> route(
      Operation<P, B, R> operation, Handler<P, B, R> handler) {
    return operation.to(
        call -> {
          try {
            return handler.handle(call);
          } catch (SourceFault e) {
            throw RemoteRequests.failed(e);
          }
        });
  }

  private Source source(String remote, String account) throws SourceFault, InterruptedException {
    // A remote that is missing gets 404.
    services.remotes().get(remote);
    Source source = services.remotes().source(remote);
    return account.isEmpty() ? source : source.account(account);
  }

  private RemoteAccounts accounts(AdminCall<Named, None> call)
      throws SourceFault, InterruptedException {
    var remote = services.remotes().get(call.parameters().remote());
    List<String> accounts = services.remotes().source(remote.name()).accounts();
    return new RemoteAccounts(remote.kind().orElseThrow(), remote.login().orElse(""), accounts);
  }

  private RemoteBuckets buckets(AdminCall<BucketsAfter, None> call)
      throws SourceFault, InterruptedException {
    BucketsAfter asked = call.parameters();
    Source source = source(asked.remote, asked.account);
    try {
      List<String> names = source.buckets(asked.after).stream().map(SourceBucket::name).toList();
      return new RemoteBuckets(names, names.reversed().stream().findFirst());
    } catch (SourceFault e) {
      if (e.kind() != SourceFault.Kind.NO_SUCH_BUCKET) {
        throw e;
      }
      throw new ApiException(ApiCode.NOT_FOUND, "The remote lacks it: " + e.getMessage());
    }
  }

  private RemoteSettings settings(AdminCall<Place, None> call)
      throws SourceFault, InterruptedException {
    Place place = audited(call);
    Source source = source(place.remote, place.account);
    Relation relation = place.bucket.isEmpty() ? Relation.NONE : relation(place);
    AnonymousProbe probe = new AnonymousProbe(source, place.bucket);
    if (source.api() == Source.Api.SWIFT || place.bucket.isEmpty()) {
      Map<String, String> headers = headers(source, place);
      return new RemoteSettings(headers, Map.of(), probe.ofSwift(headers), relation);
    }
    Map<String, String> documents = new TreeMap<>();
    Map<String, String> refused = new TreeMap<>();
    for (BucketSetting setting : BucketSetting.values()) {
      try {
        source
            .setting(place.bucket, setting)
            .ifPresent(text -> documents.put(setting.parameter(), text));
      } catch (SourceFault e) {
        if (e.kind() != SourceFault.Kind.REFUSED) {
          throw e;
        }
        refused.put(setting.parameter(), String.valueOf(e.getMessage()));
      }
    }
    return new RemoteSettings(documents, refused, probe.ofS3(documents), relation);
  }

  private static Place audited(AdminCall<Place, ?> call) {
    Place place = call.parameters();
    call.changes(place.remote)
        .detail("source", place.account + "/" + place.bucket)
        .detail("into", place.into);
    return place;
  }

  private static Map<String, String> headers(Source source, Place place) throws SourceFault {
    Map<String, String> found = new TreeMap<>();
    (place.bucket.isEmpty() ? source.accountHeaders() : source.bucketHeaders(place.bucket))
        .forEach((name, value) -> found.put(FieldName.lower(name), value));
    found.keySet().removeIf(SETTING.asMatchPredicate().negate());
    return found;
  }

  private Relation relation(Place place) {
    Optional<BucketImport> known = services.imports().of(here(place));
    if (known
        .filter(
            from ->
                from.remote().equals(place.remote)
                    && from.account().equals(place.account)
                    && from.bucket().equals(place.bucket))
        .isPresent()) {
      return known.get().isOpen() ? Relation.IMPORTED : Relation.ENDED;
    }
    return known.filter(BucketImport::isOpen).isPresent() ? Relation.BUSY : Relation.NONE;
  }

  private static ObjectPath here(Place place) {
    if (place.into.startsWith(".")) {
      throw ApiException.badRequest("into cannot be one of the cluster's own accounts.");
    }
    try {
      return place.bucket.isEmpty()
          ? ObjectPath.account(place.into)
          : ObjectPath.container(place.into, place.bucket);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(
          "into and bucket must name an account and a bucket: " + e.getMessage());
    }
  }

  private RemoteExport export(AdminCall<Exporting, None> call)
      throws SourceFault, InterruptedException {
    Exporting asked = call.parameters();
    call.changes(asked.remote).detail("archive", asked.archive.name());
    Source source = source(asked.remote, "");
    try {
      byte[] zip =
          source
              .export(asked.archive)
              .orElseThrow(() -> ApiException.badRequest("The remote is no MinIO."));
      return new RemoteExport(
          Optional.of(Base64.getEncoder().encodeToString(zip)), Optional.empty());
    } catch (SourceFault e) {
      if (e.kind() != SourceFault.Kind.REFUSED) {
        throw e;
      }
      return new RemoteExport(Optional.empty(), Optional.ofNullable(e.getMessage()));
    }
  }

  /// Java's HTTP client, which the commands use, can send only ASCII in a header.
  private None copyMetadata(AdminCall<Place, MetadataNames> call)
      throws SourceFault, IOException, InterruptedException {
    Place place = audited(call);
    ObjectPath path = here(place);
    String prefix = place.bucket.isEmpty() ? "x-account-meta-" : "x-container-meta-";
    Map<String, String> there = headers(source(place.remote, place.account), place);
    Headers metadata = new Headers();
    for (String name : call.body().headers) {
      String value = there.get(name);
      if (value == null || !name.startsWith(prefix) || name.startsWith(prefix + "quota-")) {
        throw ApiException.badRequest(
            "headers must name metadata that the remote has, in lower case, and no quota.");
      }
      metadata.set(name, value);
    }
    var caller = new ClusterCaller(call.request().transactionId(), call.request().start());
    if (place.bucket.isEmpty()) {
      services.accounts().update(caller, path.account(), metadata);
    } else {
      services.containers().update(caller, path, metadata);
    }
    return None.NONE;
  }
}
