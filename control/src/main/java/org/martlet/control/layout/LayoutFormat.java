package org.martlet.control.layout;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.json.StrictJson;
import org.martlet.ringbuilder.builder.BuilderFormat;
import org.martlet.ringbuilder.builder.RingBuilderException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The record as it is stored and sent: one JSON object. It has version 4 if it has settings, 3 if
/// it names regions, or 2 if it has erasure coding, and else version 1. [Ports], [Zone] and [Disk]
/// are stored with the names of their components. `docs/internals/disk-format.md` lists the keys.
public final class LayoutFormat {
  /// [PartPowers] keeps the rings within it.
  public static final int MAX_BYTES = 64 << 20;

  public static final int REGIONS_VERSION = 3;
  public static final int SETTINGS_VERSION = 4;

  /// The newest that this release reads.
  public static final int VERSION = SETTINGS_VERSION;

  private static final String FORMAT = "martlet-layout";
  private static final int FIRST_VERSION = 1;
  private static final int ERASURE_VERSION = 2;

  private LayoutFormat() {}

  private record Format(String format) {}

  private record Version(int version) {}

  /// @param policies from version 2 on
  /// @param settings in version 4
  @JsonInclude(NON_ABSENT)
  private record Stored(
      String format,
      int version,
      long revision,
      List<StoredMember> machines,
      List<StoredRing> rings,
      Optional<List<StoredPolicy>> policies,
      Optional<String> settings) {}

  @JsonInclude(NON_ABSENT)
  private record StoredMember(
      String address,
      Ports ports,
      Optional<String> proxy,
      Zone zone,
      Presence presence,
      List<Disk> disks) {
    static StoredMember of(Member member) {
      return new StoredMember(
          member.address(),
          member.ports(),
          member.proxy().map(proxy -> (proxy.plain() ? "http://" : "") + proxy),
          member.zone(),
          member.presence(),
          member.disks());
    }

    Member member() {
      return new Member(address, ports, proxy.map(Endpoint::parse), zone, presence, disks);
    }
  }

  /// @param wantedPartPower only while it is above that of the builder
  /// @param builder its file: see [BuilderText]
  @JsonInclude(NON_ABSENT)
  private record StoredRing(
      String name,
      Optional<String> erasure,
      double wantedReplicas,
      Optional<Integer> wantedPartPower,
      double bytesPerWeight,
      String builder) {
    static StoredRing of(LayoutRing ring, BuilderText form) {
      return new StoredRing(
          ring.name(),
          ring.scheme().map(Scheme::toString),
          ring.wantedReplicas(),
          ring.awaitsSplit() ? Optional.of(ring.wantedPartPower()) : Optional.empty(),
          ring.bytesPerWeight(),
          form.of(ring.builderFile()));
    }

    LayoutRing ring(BuilderText form) {
      try {
        return new LayoutRing(
            name,
            BuilderFormat.read(new ByteArrayInputStream(form.file(builder))),
            wantedReplicas,
            bytesPerWeight,
            erasure.map(Scheme::parse),
            wantedPartPower.orElse(0));
      } catch (RingBuilderException | IOException e) {
        throw new IllegalArgumentException("the builder of " + name + ": " + e.getMessage(), e);
      }
    }
  }

  private record StoredPolicy(
      int index,
      String name,
      String erasure,
      String storageClass,
      @JsonProperty("default") boolean isDefault,
      boolean open) {
    static StoredPolicy of(AddedPolicy one) {
      String erasure = one.scheme().toString();
      return new StoredPolicy(
          one.index(), one.name(), erasure, one.storageClass(), one.isDefault(), one.open());
    }

    AddedPolicy policy() {
      return new AddedPolicy(index, name, Scheme.parse(erasure), storageClass, isDefault, open);
    }
  }

  public static byte[] write(Layout layout) {
    return write(layout, BuilderText.BASE64);
  }

  public static byte[] write(Layout layout, BuilderText form) {
    int version = versionOf(layout);
    Stored stored =
        new Stored(
            FORMAT,
            version,
            layout.revision(),
            layout.members().stream().map(StoredMember::of).toList(),
            layout.rings().stream().map(ring -> StoredRing.of(ring, form)).toList(),
            version > FIRST_VERSION
                ? Optional.of(layout.policies().stream().map(StoredPolicy::of).toList())
                : Optional.empty(),
            Optional.of(layout.settings()).filter(text -> !text.isEmpty()));
    return Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(stored);
  }

  private static int versionOf(Layout layout) {
    if (!layout.settings().isEmpty()) {
      return SETTINGS_VERSION;
    }
    if (layout.namesRegions()) {
      return REGIONS_VERSION;
    }
    return layout.schemes().isEmpty() ? FIRST_VERSION : ERASURE_VERSION;
  }

  /// Whether two records say the same.
  public static boolean same(Layout one, Layout other) {
    return Arrays.equals(write(one), write(other));
  }

  /// @throws IllegalArgumentException if it is damaged, or of a later version
  public static Layout read(byte[] content) {
    return read(content, BuilderText.BASE64);
  }

  public static Layout read(byte[] content, BuilderText form) {
    JsonNode root;
    try {
      root = Json.MAPPER.readTree(content);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("it is not JSON: " + e.getOriginalMessage(), e);
    }
    if (!FORMAT.equals(StrictJson.read(root, Format.class).format())) {
      throw new IllegalArgumentException("its format is not " + FORMAT);
    }
    int version = StrictJson.read(root, Version.class).version();
    if (version < FIRST_VERSION || version > VERSION) {
      throw new IllegalArgumentException(
          "it has version %d, and this release reads version %d: upgrade Martlet here"
              .formatted(version, VERSION));
    }
    Stored stored = StrictJson.read(root, Stored.class);
    List<StoredPolicy> policies =
        version == FIRST_VERSION
            ? List.of()
            : stored
                .policies()
                .orElseThrow(() -> new StrictJson.WrongField("policies", List.class));
    return new Layout(
        stored.revision(),
        stored.machines().stream().map(StoredMember::member).toList(),
        stored.rings().stream().map(ring -> ring.ring(form)).toList(),
        policies.stream().map(StoredPolicy::policy).toList(),
        version < SETTINGS_VERSION
            ? ""
            : stored
                .settings()
                .orElseThrow(() -> new StrictJson.WrongField("settings", String.class)));
  }
}
