package org.martlet.ringbuilder.builder;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.json.StrictJson;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;

/// The content of a builder file: gzip of one JSON object, version 1.
///
/// - Shape: scalars under their own names; `devices` as in a ring, with `removed` if marked;
///   `assignment`, one base64 text for each replica row of big-endian 16-bit device ids (65535 =
///   none); `last_moved`, base64 of big-endian 32-bit seconds since 1970, one for each partition.
///   `docs/internals/ring-file.md` lists the keys.
/// - Units/range: at most 1 GiB of JSON is read.
public final class BuilderFormat {
  private static final String FORMAT = "martlet-ring-builder";
  private static final int VERSION = 1;
  private static final int NO_DEVICE = 0xffff;
  private static final long MAX_JSON_BYTES = 1L << 30;
  private static final int PICKLE = 0x80;

  private static final JsonFactory BOUNDED =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder().maxDocumentLength(MAX_JSON_BYTES).build())
          .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
          .build();

  private BuilderFormat() {}

  private record Head(int version) {}

  /// Early builders lack the fields that may be missing; [#restore] says what that means.
  @JsonInclude(NON_NULL)
  private record Stored(
      String format,
      int version,
      String id,
      int partPower,
      double replicas,
      int minPartHours,
      double overload,
      @OrEmpty long buildVersion,
      int nextDeviceId,
      @OrEmpty boolean devicesChanged,
      @Nullable Boolean rebalanceDue,
      @Nullable Long ringVersion,
      @OrEmpty String ringDigest,
      @Nullable Integer nextPartPower,
      List<StoredDevice> devices,
      List<String> assignment,
      String lastMoved) {}

  @JsonInclude(NON_NULL)
  private record StoredDevice(
      int id,
      int region,
      int zone,
      String ip,
      int port,
      String replicationIp,
      int replicationPort,
      String device,
      double weight,
      String meta,
      @Nullable Boolean removed) {
    static StoredDevice of(RingDevice one, boolean removed) {
      return new StoredDevice(
          one.id().value(),
          one.region(),
          one.zone(),
          one.ip(),
          one.port(),
          one.replicationIp(),
          one.replicationPort(),
          one.device(),
          one.weight(),
          one.meta(),
          removed ? true : null);
    }

    RingDevice toDevice() {
      return new RingDevice(
          new DeviceId(id),
          region,
          zone,
          ip,
          port,
          replicationIp,
          replicationPort,
          device,
          weight,
          meta);
    }
  }

  /// Writes a builder; the stream is left open.
  public static void write(RingBuilder builder, OutputStream out) throws IOException {
    Stored stored =
        new Stored(
            FORMAT,
            VERSION,
            builder.id,
            builder.partPower,
            builder.replicas,
            builder.minPartHours,
            builder.overload,
            builder.version,
            builder.roster.nextId(),
            builder.devicesChanged,
            builder.rebalanceDue,
            builder.lastRing.version(),
            builder.lastRing.digest(),
            builder.nextPartPower.isPresent() ? builder.nextPartPower.getAsInt() : null,
            builder.roster.all().stream()
                .map(device -> StoredDevice.of(device, builder.roster.isRemoved(device.id())))
                .toList(),
            Arrays.stream(builder.rows).map(BuilderFormat::packRow).toList(),
            packSeconds(builder.lastMoves.seconds()));
    GZIPOutputStream zipped = new GZIPOutputStream(out, 1 << 16);
    zipped.write(Json.bytes(stored));
    zipped.finish();
  }

  /// Reads a builder.
  ///
  /// @throws RingBuilderException if the content is not a builder, or is damaged
  /// @throws EOFException if it ends too early
  /// @throws IOException if the stream cannot be read
  public static RingBuilder read(InputStream in) throws RingBuilderException, IOException {
    in.mark(1);
    int first = in.read();
    in.reset();
    if (first == PICKLE) {
      throw new RingBuilderException(
          "this is a builder of OpenStack Swift (a Python pickle): import it with"
              + " martlet ring-builder NEW.builder import THIS.builder");
    }
    try {
      InputStream unzipped = new GZIPInputStream(in, 1 << 16);
      JsonNode root;
      try (JsonParser parser = BOUNDED.createParser(ObjectReadContext.empty(), unzipped)) {
        root =
            Objects.requireNonNullElseGet(Json.MAPPER.readTree(parser), Json.MAPPER::missingNode);
      }
      // The checksum is at the end.
      unzipped.transferTo(OutputStream.nullOutputStream());
      return parse(root);
    } catch (ZipException e) {
      throw new RingBuilderException("not a builder file, or damaged: " + e.getMessage(), e);
    } catch (JacksonException e) {
      if (e.getCause() instanceof EOFException cut) {
        throw cut;
      }
      throw new RingBuilderException("not a builder file: " + e.getOriginalMessage(), e);
    } catch (StrictJson.WrongField e) {
      throw new RingBuilderException("damaged builder: " + e.withType(), e);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new RingBuilderException("damaged builder: " + e.getMessage(), e);
    }
  }

  private static RingBuilder parse(JsonNode root) throws RingBuilderException {
    if (!FORMAT.equals(root.path("format").asString(""))) {
      throw new RingBuilderException("not a builder file: its format is not " + FORMAT);
    }
    int version = StrictJson.read(root, Head.class).version();
    if (version != VERSION) {
      throw new RingBuilderException(
          "builder format version %d is not supported, only %d".formatted(version, VERSION));
    }
    return restore(StrictJson.read(root, Stored.class));
  }

  private static RingBuilder restore(Stored stored) throws RingBuilderException {
    RingBuilder builder =
        RingBuilder.restore(stored.id, stored.partPower, stored.replicas, stored.minPartHours);
    builder.setOverload(stored.overload);
    builder.version = stored.buildVersion;
    builder.devicesChanged = stored.devicesChanged;
    builder.rebalanceDue = requireNonNullElse(stored.rebalanceDue, builder.devicesChanged);
    builder.lastRing =
        stored.ringVersion == null
            ? RingMark.upTo(builder.version)
            : new RingMark(stored.ringVersion, stored.ringDigest);
    if (stored.nextPartPower != null) {
      builder.nextPartPower = OptionalInt.of(checked(stored.nextPartPower, builder.partPower));
    }
    for (StoredDevice device : stored.devices) {
      builder.roster.restore(device.toDevice(), requireNonNullElse(device.removed, false));
    }
    builder.roster.restoreNextId(stored.nextDeviceId);
    readAssignment(stored, builder);
    return builder;
  }

  private static int checked(int next, int now) {
    if (next != now && next != now + 1) {
      throw new IllegalArgumentException("next_part_power is " + next + " where it is " + now);
    }
    return next;
  }

  private static void readAssignment(Stored stored, RingBuilder builder)
      throws RingBuilderException {
    builder.rows = stored.assignment.stream().map(BuilderFormat::unpackRow).toArray(int[][]::new);
    long[] seconds = unpackSeconds(stored.lastMoved);
    builder.lastMoves = new LastMoves(seconds);
    int expected = builder.everRebalanced() ? builder.partitionCount() : 0;
    if (seconds.length != expected) {
      throw new RingBuilderException("damaged builder: last_moved has the wrong length");
    }
    if (builder.everRebalanced()) {
      builder.validate();
    }
  }

  private static String packRow(int[] row) {
    ByteBuffer packed = ByteBuffer.allocate(2 * row.length);
    for (int device : row) {
      packed.putShort((short) (device == RowTable.NONE ? NO_DEVICE : device));
    }
    return Base64.getEncoder().encodeToString(packed.array());
  }

  private static int[] unpackRow(String packed) {
    ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(packed));
    int[] row = new int[in.remaining() / 2];
    Arrays.setAll(row, i -> Short.toUnsignedInt(in.getShort()));
    return Arrays.stream(row).map(id -> id == NO_DEVICE ? RowTable.NONE : id).toArray();
  }

  private static String packSeconds(long[] seconds) {
    ByteBuffer packed = ByteBuffer.allocate(4 * seconds.length);
    for (long second : seconds) {
      packed.putInt((int) second);
    }
    return Base64.getEncoder().encodeToString(packed.array());
  }

  private static long[] unpackSeconds(String packed) {
    ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(packed));
    long[] seconds = new long[in.remaining() / 4];
    Arrays.setAll(seconds, i -> Integer.toUnsignedLong(in.getInt()));
    return seconds;
  }
}
