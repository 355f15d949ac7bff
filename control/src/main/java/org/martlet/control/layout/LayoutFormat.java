package org.martlet.control.layout;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.ringbuilder.builder.BuilderFormat;
import org.martlet.ringbuilder.builder.RingBuilderException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The record as it is stored and sent: one JSON object. It has version 2 if it has erasure
/// coding, so that older releases refuse it instead of dropping that; else version 1.
/// `docs/internals/disk-format.md` lists the keys.
public final class LayoutFormat {
  /// Enough for rings of a million partitions.
  public static final int MAX_BYTES = 64 << 20;

  private static final String FORMAT = "martlet-layout";
  private static final int FIRST_VERSION = 1;
  private static final int VERSION = 2;

  private LayoutFormat() {}

  public static byte[] write(Layout layout) {
    ObjectNode root = JsonMapper.shared().createObjectNode();
    int version = layout.schemes().isEmpty() ? FIRST_VERSION : VERSION;
    root.put("format", FORMAT).put("version", version).put("revision", layout.revision());
    ArrayNode machines = root.putArray("machines");
    layout.members().forEach(member -> write(member, machines.addObject()));
    ArrayNode rings = root.putArray("rings");
    for (LayoutRing ring : layout.rings()) {
      ObjectNode node = rings.addObject().put("name", ring.name());
      ring.scheme().ifPresent(scheme -> node.put("erasure", scheme.toString()));
      node.put("wanted_replicas", ring.wantedReplicas())
          .put("bytes_per_weight", ring.bytesPerWeight())
          .put("builder", Base64.getEncoder().encodeToString(ring.builderFile()));
    }
    if (version > FIRST_VERSION) {
      ArrayNode policies = root.putArray("policies");
      layout.policies().forEach(policy -> write(policy, policies.addObject()));
    }
    return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsBytes(root);
  }

  /// Whether two records say the same.
  public static boolean same(Layout one, Layout other) {
    return Arrays.equals(write(one), write(other));
  }

  private static void write(Member member, ObjectNode to) {
    to.put("address", member.address());
    Ports ports = member.ports();
    to.putObject("ports")
        .put("object", ports.object())
        .put("container", ports.container())
        .put("account", ports.account());
    member.proxy().ifPresent(proxy -> to.put("proxy", (proxy.plain() ? "http://" : "") + proxy));
    Zone zone = member.zone();
    to.putObject("zone")
        .put("name", zone.name())
        .put("region", zone.region())
        .put("number", zone.number());
    to.put("presence", word(member.presence()));
    ArrayNode disks = to.putArray("disks");
    for (Disk disk : member.disks()) {
      ObjectNode node = disks.addObject().put("name", disk.name()).put("bytes", disk.bytes());
      disk.weights().forEach(node.put("presence", word(disk.presence())).putObject("weights")::put);
    }
  }

  private static void write(AddedPolicy policy, ObjectNode to) {
    to.put("index", policy.index())
        .put("name", policy.name())
        .put("erasure", policy.scheme().toString())
        .put("storage_class", policy.storageClass())
        .put("default", policy.isDefault())
        .put("open", policy.open());
  }

  private static String word(Presence presence) {
    return presence.name().toLowerCase(Locale.ROOT);
  }

  /// @throws IllegalArgumentException if it is damaged, or of a later version
  public static Layout read(byte[] content) {
    JsonNode root;
    try {
      root = JsonMapper.shared().readTree(content);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("it is not JSON: " + e.getOriginalMessage(), e);
    }
    if (!FORMAT.equals(text(root, "format"))) {
      throw new IllegalArgumentException("its format is not " + FORMAT);
    }
    int version = integer(root, "version");
    if (version < FIRST_VERSION || version > VERSION) {
      throw new IllegalArgumentException(
          "it has version %d, and this release reads version %d: upgrade Martlet here"
              .formatted(version, VERSION));
    }
    return new Layout(
        whole(root, "revision"),
        list(root, "machines", LayoutFormat::member),
        list(root, "rings", LayoutFormat::ring),
        version == FIRST_VERSION ? List.of() : list(root, "policies", LayoutFormat::policy));
  }

  private static AddedPolicy policy(JsonNode node) {
    return new AddedPolicy(
        integer(node, "index"),
        text(node, "name"),
        Scheme.parse(text(node, "erasure")),
        text(node, "storage_class"),
        field(node, "default", JsonNode::isBoolean).booleanValue(),
        field(node, "open", JsonNode::isBoolean).booleanValue());
  }

  private static Member member(JsonNode node) {
    JsonNode ports = node.path("ports");
    JsonNode zone = node.path("zone");
    return new Member(
        text(node, "address"),
        new Ports(integer(ports, "object"), integer(ports, "container"), integer(ports, "account")),
        node.has("proxy") ? Optional.of(Endpoint.parse(text(node, "proxy"))) : Optional.empty(),
        new Zone(text(zone, "name"), integer(zone, "region"), integer(zone, "number")),
        presence(node),
        list(node, "disks", LayoutFormat::disk));
  }

  private static Disk disk(JsonNode node) {
    JsonNode given = field(node, "weights", JsonNode::isObject);
    Map<String, Double> weights = new TreeMap<>();
    given.propertyNames().forEach(ring -> weights.put(ring, number(given, ring)));
    return new Disk(text(node, "name"), whole(node, "bytes"), presence(node), weights);
  }

  private static Presence presence(JsonNode node) {
    String word = text(node, "presence");
    return Arrays.stream(Presence.values())
        .filter(presence -> word(presence).equals(word))
        .findFirst()
        .orElseThrow(() -> wrong("presence"));
  }

  private static LayoutRing ring(JsonNode node) {
    String name = text(node, "name");
    byte[] builder = Base64.getDecoder().decode(text(node, "builder"));
    try {
      return new LayoutRing(
          name,
          BuilderFormat.read(new ByteArrayInputStream(builder)),
          number(node, "wanted_replicas"),
          number(node, "bytes_per_weight"),
          node.has("erasure")
              ? Optional.of(Scheme.parse(text(node, "erasure")))
              : Optional.empty());
    } catch (RingBuilderException | IOException e) {
      throw new IllegalArgumentException("the builder of " + name + ": " + e.getMessage(), e);
    }
  }

  private static <T> List<T> list(JsonNode of, String key, Function<JsonNode, T> reader) {
    return field(of, key, JsonNode::isArray).valueStream().map(reader).toList();
  }

  private static String text(JsonNode of, String key) {
    return field(of, key, JsonNode::isString).stringValue();
  }

  private static int integer(JsonNode of, String key) {
    return field(of, key, JsonNode::isInt).intValue();
  }

  private static long whole(JsonNode of, String key) {
    return field(of, key, node -> node.isInt() || node.isLong()).longValue();
  }

  private static double number(JsonNode of, String key) {
    return field(of, key, node -> node.isNumber() && !node.isBigInteger()).asDouble();
  }

  private static JsonNode field(JsonNode of, String key, Predicate<JsonNode> kind) {
    JsonNode node = of.path(key);
    if (!kind.test(node)) {
      throw wrong(key);
    }
    return node;
  }

  private static IllegalArgumentException wrong(String key) {
    return new IllegalArgumentException("\"" + key + "\" is missing or has a wrong value");
  }
}
