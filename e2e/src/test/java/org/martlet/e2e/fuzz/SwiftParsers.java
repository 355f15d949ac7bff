package org.martlet.e2e.fuzz;

import static org.martlet.e2e.fuzz.ExtremeInputs.ofJsonContent;
import static org.martlet.e2e.fuzz.ExtremeInputs.ofJsonStructure;
import static org.martlet.e2e.fuzz.ExtremeInputs.repeated;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.e2e.fuzz.ExtremeInputs.Input;
import org.martlet.remote.sync.SyncSignature;
import tools.jackson.databind.JsonNode;

/// The parsers of requests that carry a token: Swift's API, the admin API and the console. The
/// container `plain` has the object `o`, and takes container sync with [#SYNC_KEY].
///
/// @param token of a user who may do everything
record SwiftParsers(String token) {
  static final String ACCOUNT = "/v1/AUTH_test";
  static final String SYNC_REALM = "REALM";
  static final String SYNC_KEY = "the key of realm and container";

  private static final int MANIFEST = 8 << 20;
  private static final int HEADER = 8192;

  Shot request(String line) {
    return new Shot(line).with("X-Auth-Token", token);
  }

  List<RequestParser> ofSwift() {
    List<RequestParser> all = new ArrayList<>();
    String end = S3Parsers.part("file\"; filename=\"f", "") + "--edge--\r\n";
    String signed = S3Parsers.part("max_file_count", "1") + S3Parsers.part("max_file_size", "1");
    all.add(
        new RequestParser(
            "form post",
            "FormPost",
            text -> S3Parsers.form(ACCOUNT + "/plain", text),
            signed + end,
            401,
            S3Parsers.ofForms(end)));
    all.add(manifest());
    all.add(syncedManifest());
    all.add(
        new RequestParser(
            "bulk delete",
            "BulkDelete",
            text -> request("POST " + ACCOUNT + "?bulk-delete").body(text),
            "plain/missing",
            200,
            List.of(
                repeated(MANIFEST, "", "\n", ""),
                repeated(MANIFEST, "", "a\n", ""),
                repeated(MANIFEST, "", "%", ""),
                repeated(MANIFEST, "", "#" + "%ff".repeat(2500) + "\n", ""))));
    all.add(
        archive("tar.gz", ExtremeArchives.gzip(ExtremeArchives.EXAMPLE), ExtremeArchives.ofGzip()));
    all.add(archive("tar.bz2", "", ExtremeArchives.ofBzip2()));
    all.addAll(headers());
    return all;
  }

  private RequestParser manifest() {
    String example = "[{\"path\":\"/plain/o\",\"etag\":\"e\",\"size_bytes\":1,\"range\":\"0-0\"}]";
    List<Input> inputs = new ArrayList<>(ofJsonContent(example, MANIFEST));
    inputs.add(repeated(MANIFEST, "[", "{\"data\":\"YQ==\"},", "{\"path\":\"/plain/o\"}]"));
    inputs.add(repeated(MANIFEST, "[{\"path\":\"/plain/o\"},{\"data\":\"", "YWJj", "\"}]"));
    inputs.add(repeated(MANIFEST, "[", "{\"path\":\"/plain/#\"},", "{}]"));
    inputs.add(repeated(MANIFEST, "[", "{\"#" + "k".repeat(8000) + "\":0},", "{}]"));
    return new RequestParser(
        "manifest",
        "ManifestUpload ManifestParser",
        text -> request("PUT " + ACCOUNT + "/plain/large?multipart-manifest=put").body(text),
        example,
        400,
        inputs);
  }

  /// Mirrors and imports use this reader of stored manifests, too.
  private static RequestParser syncedManifest() {
    String path = ACCOUNT + "/plain/synced";
    String start = "[{\"name\":\"/plain/o\",\"bytes\":1,\"hash\":";
    Function<String, Shot> request =
        text -> {
          String now = Instant.now().getEpochSecond() + ".00000";
          var signature =
              new SyncSignature.Signed("PUT", path, now, SYNC_KEY).by(SYNC_REALM, SYNC_KEY, "n");
          return new Shot("PUT " + path)
              .with(SyncSignature.HEADER, signature.header())
              .with("X-Timestamp", now)
              .with("X-Static-Large-Object", "true")
              .body(text);
        };
    List<Input> inputs = new ArrayList<>(ofJsonStructure(start, "}]", 3 * MANIFEST));
    inputs.add(repeated(3 * MANIFEST, "[", "{\"data\":\"YQ==\"},", "{}]"));
    inputs.add(repeated(3 * MANIFEST, start + "\"", "a", "\"}]"));
    inputs.add(repeated(2 * MANIFEST, start + "\"", "a", "\"}]"));
    inputs.add(repeated(2 * MANIFEST, "[{\"data\":\"", "YWJj", "\"}]"));
    return new RequestParser(
        "manifest of container sync",
        "SyncReceiver ManifestFormat",
        request,
        start + "\"e\"}]",
        201,
        inputs);
  }

  private RequestParser archive(String format, String example, List<Input> inputs) {
    return new RequestParser(
        format,
        "ArchiveUpload",
        text -> request("PUT " + ACCOUNT + "/plain?extract-archive=" + format).body(text),
        example,
        200,
        inputs);
  }

  private List<RequestParser> headers() {
    String object = ACCOUNT + "/plain/o";
    String container = ACCOUNT + "/made";
    String acl = "{\"read-only\":[\"a\"]}";
    return List.of(
        header("GET " + object, "Range", "bytes=0-0", 206, ",0-0", ",-#", "0"),
        header("GET " + ACCOUNT, "Accept", "text/plain", 200, ",a/b", ";q=1", "\"", " "),
        header("PUT " + container, "X-Container-Read", "a", 202, ",#", ",.r:#", ",", ":"),
        header("PUT " + object + "2", "X-Object-Manifest", "plain/x", 201, "/", "%", "%ff"),
        header("PUT " + object + "2", "X-Symlink-Target", "plain/o", 201, "/", "%"),
        header("PUT " + object + "2", "Content-Type", "a/b", 201, ";a=b", "\u00c3\u00a9", "\u00e9"),
        new RequestParser(
            "account ACL",
            "AccountAcl",
            text -> request("POST " + ACCOUNT).with("X-Account-Access-Control", text),
            acl,
            204,
            ofJsonContent(acl, HEADER)),
        new RequestParser(
            "TempURL",
            "",
            text -> new Shot("GET " + object + text + "?temp_url_sig=0&temp_url_expires=1"),
            "",
            401,
            List.of(repeated(8000, "", "/", "a"))));
  }

  private RequestParser header(
      String line, String name, String example, int status, String... pieces) {
    return new RequestParser(
        name + " in Swift",
        "",
        text -> request(line).with(name, text),
        example,
        status,
        Stream.of(pieces).map(piece -> repeated(HEADER, example, piece, "0")).toList());
  }

  /// Every operation that has a body by the API's description. All of them share one reader.
  RequestParser ofAdminApi(byte[] openApi, Dice dice) {
    int size = 64 << 10;
    JsonNode description = Json.MAPPER.readTree(openApi);
    List<Input> inputs = new ArrayList<>();
    for (var path : description.path("paths").properties()) {
      for (var operation : path.getValue().properties()) {
        for (JsonNode content : operation.getValue().at("/requestBody/content")) {
          String line = operation.getKey() + " " + path.getKey().replaceAll("\\{\\w+}", "none");
          String schema = content.at("/schema/$ref").asString("#/none").substring(1);
          List<Input> bodies = new ArrayList<>(ofJsonStructure("", "", size));
          for (String field : description.at(schema + "/properties").propertyNames()) {
            // A number could be a valid order to the cluster.
            bodies.add(dice.of(ofJsonStructure("{\"" + field + "\":", "}", size).subList(0, 5)));
          }
          bodies.forEach(
              body ->
                  inputs.add(
                      new Input(line + " " + body.name(), () -> line + "\n" + body.text().get())));
        }
      }
    }
    Function<String, Shot> request =
        text -> {
          String[] words = text.split("[ \n]", 3);
          return request(words[0].equals("put") ? "PUT " + words[1] : "POST " + words[1])
              .body(words[2]);
        };
    return new RequestParser(
        "admin API",
        "AdminCall Bodies JsonApi SignedByKey SignedByCluster",
        request,
        "post /api/v1/users\n[]",
        400,
        inputs);
  }

  List<RequestParser> ofConsole() {
    String names = "{\"path\":\"" + ACCOUNT + "/plain\",\"names\":[\"o\"]}";
    String ticket = "{\"path\":\"" + ACCOUNT + "/plain/o\"}";
    return List.of(console("expiries", names, 616 << 10), console("tickets", ticket, 16 << 10));
  }

  Shot ticketForZip() {
    return request("POST /api/tickets")
        .with("X-Martlet-Console", "1")
        .body("{\"path\":\"" + ACCOUNT + "/plain/\",\"zip\":true}");
  }

  /// @param url from the response to [#ticketForZip]
  static RequestParser ofZipForm(String url) {
    Stream<Input> wide =
        Stream.of("&", "%26", "%2525", "o", "%26only%3Do")
            .map(piece -> repeated(2 << 20, "query=only%3Do", piece, ""));
    Stream<Input> longFolders =
        Stream.of("o", "%25C3%25A4").map(piece -> repeated(8000, "query=only%3D", piece, "/"));
    return new RequestParser(
        "console's form for a ZIP",
        "Downloads",
        text -> new Shot("POST /" + url).body(text),
        "query=only%3Do",
        200,
        Stream.concat(wide, longFolders).toList());
  }

  private RequestParser console(String action, String example, int size) {
    return new RequestParser(
        "console's " + action,
        "Console Given",
        text -> request("POST /api/" + action).with("X-Martlet-Console", "1").body(text),
        example,
        200,
        ofJsonContent(example, size));
  }
}
