package org.martlet.cli.user;

import com.google.common.base.Splitter;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.martlet.common.config.TextFile;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Failures;
import org.martlet.common.runtime.JsonFaults;
import org.martlet.control.operator.UserMistake;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.minio.MinioPolicy;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/// The policies that MinIO's tools have written: the archive of `mc admin cluster iam export`, its
/// `policies.json`, or the output of `mc admin policy info`.
///
/// - Errors: a [UserMistake] that names the place.
///
/// @param users by the name of a policy, the users to whom it is attached
/// @param groups the same for groups
/// @param disabled the users and groups that MinIO gives no rights, in words; they get no `Allow`
record MinioExport(
    Map<String, IdentityPolicy> policies,
    SetMultimap<String, String> users,
    SetMultimap<String, String> groups,
    List<String> disabled) {
  private static final int MAX_BYTES = 16 << 20;
  private static final ObjectReader JSON =
      Json.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

  static MinioExport read(String file) {
    String source = GivenFile.name(file);
    if (!file.toLowerCase(Locale.ROOT).endsWith(".zip")) {
      return new MinioExport(
          policies(GivenFile.text(file, source), source),
          TreeMultimap.create(),
          TreeMultimap.create(),
          List.of());
    }
    try (ZipFile zip = new ZipFile(file)) {
      return ofArchive(zip, source);
    } catch (IOException e) {
      throw new UserMistake(source + ": " + Failures.reason(e), e);
    }
  }

  /// Reads a file with one policy: a document in Amazon's language, or MinIO's wrapper around one.
  static IdentityPolicy one(String file) {
    String source = GivenFile.name(file);
    String text = GivenFile.text(file, source);
    List<JsonNode> values = values(text, source);
    return checked(
        source,
        () ->
            values.size() == 1 && info(values.getFirst()).has("Policy")
                ? MinioPolicy.read(info(values.getFirst()).path("Policy"))
                : IdentityPolicy.read(text));
  }

  static Map<String, IdentityPolicy> policies(String text, String source) {
    Map<String, JsonNode> documents = new TreeMap<>();
    for (JsonNode value : values(text, source)) {
      if (info(value).has("PolicyName")) {
        documents.put(info(value).path("PolicyName").asString(""), info(value).path("Policy"));
      } else if (value.has("Statement")) {
        documents.put(source.replaceAll("^.*/|\\.json$", ""), value);
      } else {
        value
            .properties()
            .forEach(
                one ->
                    documents.put(
                        one.getKey(), one.getValue().optional("Policy").orElse(one.getValue())));
      }
    }
    if (documents.isEmpty()) {
      throw new UserMistake(source + " has no policy");
    }
    Map<String, IdentityPolicy> policies = new TreeMap<>();
    documents.forEach(
        (name, document) ->
            policies.put(
                PolicyApi.checkedName(name),
                checked(source + ", policy " + name, () -> MinioPolicy.read(document))));
    return policies;
  }

  static IdentityPolicy checked(String place, Supplier<IdentityPolicy> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw new UserMistake(place + ": " + e.getMessage(), e);
    }
  }

  private static JsonNode info(JsonNode value) {
    return value.optional("policyInfo").orElse(value);
  }

  private static MinioExport ofArchive(ZipFile zip, String source) throws IOException {
    MinioExport export =
        new MinioExport(
            policies(entry(zip, "policies.json"), source),
            holders(entry(zip, "user_mappings.json"), source),
            holders(entry(zip, "group_mappings.json"), source),
            new ArrayList<>());
    Map<String, JsonNode> groups = turnedOff(entry(zip, "groups.json"), source);
    Set<String> users = new TreeSet<>(turnedOff(entry(zip, "users.json"), source).keySet());
    // MinIO refuses the members of a disabled group everything.
    groups
        .values()
        .forEach(
            group ->
                users.addAll(
                    group.path("members").valueStream().map(name -> name.asString("")).toList()));
    export.withhold("user", export.users, users);
    export.withhold("group", export.groups, groups.keySet());
    return export;
  }

  /// By name, the users or groups that are not enabled.
  private static Map<String, JsonNode> turnedOff(String text, String source) {
    Map<String, JsonNode> off = new TreeMap<>();
    values(text, source).forEach(all -> all.forEachEntry(off::put));
    off.values()
        .removeIf(
            one ->
                !one.has("status")
                    || Set.of("enabled", "on").contains(one.path("status").asString("")));
    return off;
  }

  /// A policy that only denies stays: its holders may get rights in other ways here.
  private void withhold(String kind, SetMultimap<String, String> holders, Set<String> off) {
    Set<String> named = new HashSet<>(holders.values());
    off.stream().filter(named::contains).forEach(name -> disabled.add(kind + " " + name));
    holders.entries().removeIf(one -> off.contains(one.getValue()) && mayAllow(one.getKey()));
  }

  private boolean mayAllow(String name) {
    IdentityPolicy policy = policies.get(name);
    return policy == null
        || JSON.readTree(policy.text()).findValuesAsString("Effect").contains("Allow");
  }

  private static SetMultimap<String, String> holders(String text, String source) {
    SetMultimap<String, String> holders = TreeMultimap.create();
    for (JsonNode value : values(text, source)) {
      for (Map.Entry<String, JsonNode> one : value.properties()) {
        Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .split(one.getValue().path("policy").asString(""))
            .forEach(policy -> holders.put(policy, one.getKey()));
      }
    }
    return holders;
  }

  private static String entry(ZipFile zip, String name) throws IOException {
    ZipEntry entry = zip.getEntry("iam-assets/" + name);
    if (entry == null) {
      return "";
    }
    try (InputStream in = zip.getInputStream(entry)) {
      return TextFile.read(in, MAX_BYTES);
    }
  }

  private static List<JsonNode> values(String text, String source) {
    try {
      return JSON.forType(JsonNode.class).<JsonNode>readValues(text).readAll();
    } catch (JacksonException e) {
      throw new UserMistake(source + " is no JSON: " + JsonFaults.inWords(e), e);
    }
  }
}
