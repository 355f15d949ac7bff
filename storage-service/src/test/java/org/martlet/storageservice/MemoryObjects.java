package org.martlet.storageservice;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.CurrentObject;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.policy.Action;

/// Objects in memory: a lowest layer for tests of those above.
public final class MemoryObjects implements Objects {
  /// What is kept.
  public record Kept(Headers attributes, byte[] bytes) {}

  public final Map<ObjectPath, Kept> all = new ConcurrentHashMap<>();

  /// Versions by their names; they are not in [#all].
  public final Map<String, Kept> versions = new ConcurrentHashMap<>();

  public final Queue<ObjectPath> read = new ConcurrentLinkedQueue<>();
  public final Map<ObjectPath, Failure.Kind> refused = new ConcurrentHashMap<>();

  public void keep(ObjectPath path, String content) {
    byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
    all.put(path, new Kept(Headers.of("Content-Type", "text/plain"), bytes));
  }

  private Kept at(ObjectPath path) {
    if (refused.containsKey(path)) {
      throw new Failure(refused.get(path), "refused by the test");
    }
    Kept kept = all.get(path);
    if (kept == null) {
      throw new Failure(Failure.Plain.MISSING);
    }
    return kept;
  }

  @Override
  public Found read(Caller caller, ObjectPath path, Reading how) {
    read.add(path);
    Kept kept = how.version().map(VersionId::toString).map(versions::get).orElseGet(() -> at(path));
    Headers attributes = kept.attributes().copy().set("ETag", Md5.hex(kept.bytes()));
    ByteRange range = new ByteRange(0, kept.bytes().length);
    boolean isPart = false;
    if (how.range().isPresent() && !attributes.contains(Attributes.SLO_FLAG)
        || !how.resolves(Reference.MANIFEST) && how.range().isPresent()) {
      RangeSelection selected = RangeRequest.select(how.range(), kept.bytes().length);
      if (selected instanceof RangeSelection.Parts parts) {
        range = parts.ranges().getFirst();
        isPart = true;
        attributes.set("Content-Range", range.contentRange(kept.bytes().length));
      }
    }
    attributes.set("Content-Length", range.length());
    byte[] bytes = Arrays.copyOfRange(kept.bytes(), (int) range.start(), (int) range.end());
    return new Found(
        isPart ? Found.Result.PART : Found.Result.WHOLE,
        attributes,
        how.withBody() ? Body.of(bytes) : Body.empty(),
        path,
        false);
  }

  private boolean holds(WriteCondition condition, ObjectPath path) {
    try {
      condition.mustHold(
          Optional.ofNullable(all.get(path))
              .flatMap(kept -> CurrentObject.in(Headers.of("ETag", Md5.hex(kept.bytes())))));
      return true;
    } catch (Failure failure) {
      return false;
    }
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body) {
    if (object.condition().filter(condition -> !holds(condition, path)).isPresent()) {
      throw new Failure(Failure.Plain.CONDITION);
    }
    try {
      byte[] bytes = new BlockingBody(body).readAll(100 << 20);
      all.put(path, new Kept(object.attributes(), bytes));
      return new Stored(Md5.hex(bytes), Timestamp.ofTicks(1));
    } catch (HttpFault e) {
      throw new Failure(Failure.Plain.CLIENT_GONE);
    }
  }

  @Override
  public Changed updateMetadata(Caller caller, ObjectPath path, Headers attributes) {
    return new Changed(at(path).attributes());
  }

  @Override
  public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition) {
    caller.must(Effect.of(Action.DELETE_OBJECT, path), ContainerInfo.missing());
    at(path);
    if (refused.containsKey(path)) {
      throw new Failure(refused.get(path), "refused by the test");
    }
    all.remove(path);
    return Deleted.WITHOUT_MARKER;
  }
}
