package org.martlet.jobs.inventory;

import com.google.common.primitives.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.InventoryAttributes;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.jobs.Runner;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.ListedContent;
import org.martlet.storageservice.MemoryObjects;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.seal.Encryption;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A bucket with an inventory, and the bucket with its reports. A test hears of each step of the
/// work, and may end it there.
final class ReportWorld {
  static final ObjectPath BUCKET = ObjectPath.container("AUTH_a", "photos");

  /// So long that no heartbeat comes between the steps of a test.
  static final Duration BEAT = Duration.ofMinutes(10);

  private static final JsonMapper JSON = new JsonMapper();

  /// Hears of each write before and after it is carried out.
  interface Step {
    void taken();
  }

  final NavigableSet<String> keys = new TreeSet<>();
  final MemoryObjects reports = new MemoryObjects();
  final MemorySmallObjects states = new MemorySmallObjects();
  final Headers attributes = new Headers();
  Instant now = Instant.parse("2026-12-24T10:20:30Z");
  long listed;

  /// What the listing shows in place of true hashes, by key.
  final Map<String, String> withheld = new HashMap<>();

  /// What the writes of reports asked for.
  final Set<Encryption> encryptions = new HashSet<>();

  ReportWorld(String inventory) {
    inventory(inventory);
  }

  void inventory(String stored) {
    attributes.set(InventoryAttributes.of(Inventory.parse(stored).id()), stored);
  }

  /// Gives the bucket a policy.
  void deny(String policy) {
    BucketRules.fields(Optional.of(PolicyReader.read(policy, BUCKET))).forEach(attributes::set);
  }

  /// Gives the bucket object lock, and one of its objects a retention.
  void lock(String key, String retention) {
    new ObjectLockConfiguration(Optional.empty()).addTo(attributes);
    Headers stored = Headers.of(BackendHeaders.REGISTER_PREFIX + "Retention", retention);
    reports.all.put(
        ObjectPath.object("AUTH_a", "photos", key), new MemoryObjects.Kept(stored, new byte[1]));
  }

  long today() {
    return Days.of(now);
  }

  /// What a machine does that has just started, when the inventory's turn comes. If another one
  /// has the report, it waits until that counts as dead.
  ///
  /// @return false if the report needs another turn
  boolean write(String stored, Step step) throws InterruptedException {
    int[] steps = {0};
    Reports machine =
        machine(
            () -> {
              steps[0]++;
              step.taken();
            });
    boolean isDone = write(stored, machine);
    if (isDone || steps[0] > 0) {
      return isDone;
    }
    now = now.plus(BEAT.multipliedBy(Runner.SILENT_BEATS));
    return write(stored, machine);
  }

  Reports machine(Step step) {
    StoragePolicies policies =
        new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false)));
    FixedInfo cache = new FixedInfo().account("AUTH_a");
    Listing servers = new Listing();
    Accounts accounts =
        new Accounts(servers, cache, new TimestampSource(() -> now), policies, false);
    Containers containers = new Containers(servers, accounts, cache, policies, AccountLimits.NONE);
    return new Reports(
        new Reports.Services(
            containers,
            new Watched(step),
            new ListedContent(new Watched(step), containers),
            states(step),
            () -> now,
            1,
            Budget.unlimited()),
        new Runner(() -> now, BEAT));
  }

  boolean write(String stored, Reports machine) throws InterruptedException {
    return machine.write(BUCKET, stored, today(), objects -> listed += objects);
  }

  private SmallObjects states(Step step) {
    return new SmallObjects() {
      @Override
      public String mark(String name) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void changeMarks(Collection<String> names) {
        throw new UnsupportedOperationException();
      }

      @Override
      public Optional<byte[]> read(String name) {
        return states.read(name);
      }

      @Override
      public void write(String name, byte[] content, Optional<Instant> until) {
        states.write(name, content, until);
      }

      @Override
      public boolean replace(
          String name, Optional<byte[]> known, byte[] content, Optional<Instant> until) {
        step.taken();
        boolean isReplaced = states.replace(name, known, content, until);
        step.taken();
        return isReplaced;
      }

      @Override
      public boolean delete(String name) {
        return states.delete(name);
      }

      @Override
      public List<String> list(String prefix, String after, int limit) {
        return states.list(prefix, after, limit);
      }
    };
  }

  /// The report objects besides lists.
  List<String> manifests() {
    return reports.all.keySet().stream()
        .map(path -> String.valueOf(path.object()))
        .filter(key -> key.endsWith("/manifest.json"))
        .toList();
  }

  /// The lines of a report whose manifest, checksums and files fit together.
  ///
  /// @param files hears of the keys of its files
  List<String> lines(String manifest, List<String> files) {
    byte[] text = content(manifest);
    String checksum =
        new String(content(manifest.replace(".json", ".checksum")), StandardCharsets.US_ASCII);
    if (!checksum.equals(Md5.hex(text))) {
      throw new AssertionError("another checksum: " + checksum);
    }
    List<String> lines = new ArrayList<>();
    for (JsonNode file : JSON.readTree(text).path("files")) {
      byte[] packed = content(file.path("key").asString());
      files.add(file.path("key").asString());
      if (packed.length != file.path("size").asLong()
          || !Md5.hex(packed).equals(file.path("MD5checksum").asString())) {
        throw new AssertionError("another file: " + file);
      }
      try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
        lines.addAll(new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return lines;
  }

  private byte[] content(String key) {
    MemoryObjects.Kept kept = reports.all.get(ObjectPath.object("AUTH_a", "reports", key));
    if (kept == null) {
      throw new AssertionError("there is no " + key);
    }
    return kept.bytes();
  }

  /// The servers with the listing of the bucket.
  private final class Listing implements ListingServers {
    @Override
    public Response read(Ask ask, boolean newest) {
      QueryString query = QueryString.parse(ask.query());
      List<S3Row> rows = new ArrayList<>();
      if (ask.method().equals("GET")) {
        int limit = Integer.parseInt(query.getOr("limit", ""));
        String prefix = query.getOr("prefix", "");
        long modified = Instant.parse("2026-12-24T01:02:03Z").getEpochSecond();
        for (String key : keys.tailSet(query.getOr("marker", ""), false)) {
          if (key.startsWith(prefix) && rows.size() < limit) {
            String etag = withheld.getOrDefault(key, Md5.hex(key.getBytes(StandardCharsets.UTF_8)));
            rows.add(
                new S3Row(key, false, key.length(), '"' + etag + '"', modified, "", false, false));
          }
        }
      }
      byte[] page = rows.isEmpty() ? S3Rows.end() : Bytes.concat(S3Rows.group(rows), S3Rows.end());
      return new Response(200, attributes.copy().set("Content-Type", S3Rows.TYPE), Body.of(page));
    }

    @Override
    public List<Response> readAll(Ask ask) {
      return List.of(read(ask, true));
    }

    @Override
    public Response change(Ask ask) {
      return Response.empty(204);
    }
  }

  /// The bucket with the reports.
  private final class Watched implements Objects {
    private final Step step;

    Watched(Step step) {
      this.step = step;
    }

    @Override
    public Found read(Caller caller, ObjectPath path, Reading how) {
      return reports.read(caller, path, how);
    }

    @Override
    public Stored write(Caller caller, ObjectPath path, NewObject object, Body body) {
      step.taken();
      encryptions.add(object.encryption());
      Stored stored = reports.write(caller, path, object, body);
      step.taken();
      return stored;
    }

    @Override
    public Changed updateMetadata(Caller caller, ObjectPath path, Headers changes) {
      return reports.updateMetadata(caller, path, changes);
    }

    @Override
    public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition) {
      step.taken();
      return reports.delete(caller, path, condition);
    }
  }
}
