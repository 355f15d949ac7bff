package org.martlet.e2e.rights;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Reads the [State] of a bucket as its owner, whom the generated policies exempt.
record Observer(Clients clients, Bucket bucket) {
  private static final Set<String> OF_RESPONSE =
      Set.of("date", "x-trans-id", "x-openstack-request-id", "connection", "content-location");

  private static final Map<String, String> GROUPS =
      Map.of(".r:*", "AllUsers", ".authenticated", "AuthenticatedUsers");

  State all() {
    return new State(settings(), versions("", (key, id) -> Optional.empty()));
  }

  /// Costs less: of one key, it reads the list of versions, the current and the new ones, and the
  /// one that a step has named.
  State ofKey(State before, String key, Optional<String> named) {
    BiFunction<String, Boolean, Optional<Version>> known =
        (id, isLatest) ->
            before
                .find(key, id)
                .filter(old -> !isLatest && !old.isLatest() && !named.equals(Optional.of(id)));
    List<Version> versions = new ArrayList<>();
    for (String each : Bucket.KEYS) {
      versions.addAll(each.equals(key) ? versions(key, known) : before.of(each).toList());
    }
    return new State(before.settings(), versions);
  }

  /// Reads the objects only if the bucket's ACL, which they show, has changed.
  State ofSettings(State before) {
    State.Settings settings = settings();
    return settings.grants().equals(before.settings().grants())
        ? new State(settings, before.versions())
        : all();
  }

  /// Whether the bucket's archive, the lobby, has the content of a version.
  boolean isArchived(Version version) {
    String prefix = "%03x%s/".formatted(version.key().length(), version.key());
    return clients
        .must(bucket.lobby().swift("GET").query("format", "json").query("prefix", prefix))
        .body()
        .contains(version.headers().getOrDefault("etag", "no ETag"));
  }

  private State.Settings settings() {
    Map<String, String> metadata = new TreeMap<>(clients.must(bucket.swift("HEAD")).headers());
    String archive = metadata.getOrDefault("x-history-location", "");
    Set<String> swiftGrants = new TreeSet<>();
    for (String permission : List.of("READ", "WRITE")) {
      String header = "x-container-" + permission.toLowerCase(Locale.ROOT);
      Stream.of(metadata.getOrDefault(header, "").split(","))
          .filter(element -> !element.isEmpty() && !element.startsWith(".s3:"))
          .forEach(name -> swiftGrants.add(permission + " " + GROUPS.getOrDefault(name, name)));
    }
    metadata.keySet().removeIf(name -> !name.startsWith("x-container-meta-"));
    return new State.Settings(
        grants(bucket.s3("GET")),
        swiftGrants,
        Response.element(setting("versioning"), "Status"),
        setting("object-lock"),
        new TreeSet<>(Response.all(setting("publicAccessBlock"), "<(\\w+)>true<")),
        metadata,
        archive);
  }

  private String setting(String name) {
    Response response = clients.observe(bucket.s3("GET").query(name));
    return response.status() == 404 ? "" : response.body();
  }

  /// @param known by id and whether it is the latest, a version that need not be read again
  private List<Version> versions(
      String prefix, BiFunction<String, Boolean, Optional<Version>> known) {
    String listing =
        clients.must(bucket.s3("GET").query("versions").query("prefix", prefix)).body();
    List<Version> versions = new ArrayList<>();
    for (String entry : Response.all(listing, "(<(Version|DeleteMarker)>.*?</\\2>)")) {
      String key = Response.element(entry, "Key");
      String id = Response.element(entry, "VersionId");
      boolean isLatest = Response.element(entry, "IsLatest").equals("true");
      versions.add(
          entry.startsWith("<Version>")
              ? known.apply(id, isLatest).orElseGet(() -> version(key, id, isLatest))
              : Version.marker(key, id, isLatest));
    }
    return versions;
  }

  private Version version(String key, String id, boolean isLatest) {
    Response stored =
        clients.must(
            bucket
                .swift("GET", key)
                .query("version-id", Optional.of(id).filter(any -> !isLatest))
                .query("symlink", "get")
                .query("multipart-manifest", "get"));
    Map<String, String> headers = new TreeMap<>(stored.headers());
    headers.keySet().removeAll(OF_RESPONSE);
    headers.remove("x-object-version-id"); // appears when versioning is enabled
    if (headers.containsKey("x-symlink-target")) { // can have no tags, ACL or lock
      return new Version(
          key, id, isLatest, false, "", headers, "", Set.of(), "", Instant.EPOCH, false);
    }
    Request get = bucket.s3("GET", key).query("versionId", id);
    Response head = clients.must(bucket.s3("HEAD", key).query("versionId", id));
    boolean showsNoTags = head.header("x-amz-tagging-count").isEmpty();
    String until = head.header("x-amz-object-lock-retain-until-date");
    return new Version(
        key,
        id,
        isLatest,
        false,
        headers.containsKey("x-static-large-object") ? clients.must(get).body() : stored.body(),
        headers,
        showsNoTags ? "" : Response.element(clients.must(get.query("tagging")).body(), "Value"),
        grants(get),
        head.header("x-amz-object-lock-mode"),
        until.isEmpty() ? Instant.EPOCH : Instant.parse(until),
        head.header("x-amz-object-lock-legal-hold").equals("ON"));
  }

  private Set<String> grants(Request get) {
    Set<String> grants = new TreeSet<>();
    for (String grant :
        Response.all(clients.must(get.query("acl")).body(), "<Grant>(.*?)</Grant>")) {
      String grantee =
          Response.element(grant, "ID") + Response.element(grant, "URI").replaceAll(".*/", "");
      grants.add(Response.element(grant, "Permission") + " " + grantee);
    }
    grants.remove("FULL_CONTROL AUTH_" + bucket.tenant().account());
    return grants;
  }
}
