package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Destination;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.martlet.MartletDestination;

/// Two buckets on real devices, and a mirror between them that only the test drives: its setting is
/// not stored, so no queue and no walk know it.
abstract class MirrorCase extends CopyCase {
  ObjectPath source;
  ObjectPath target;
  Mirror mirror;
  Destination destination;
  final List<String> messages = new CopyOnWriteArrayList<>();

  /// Changes messages on their way.
  UnaryOperator<String> forger;

  /// The key of the source at the destination.
  Supplier<Caller> key;

  private int pairs;

  void pair(List<Option> options, String... settings) throws Exception {
    source = create("source" + pairs, settings);
    target = create("target" + pairs, settings);
    connect(options);
  }

  /// From now on, the test drives a mirror from the target to the source.
  void turnAround(List<Option> options) throws Exception {
    ObjectPath former = source;
    source = target;
    target = former;
    connect(options);
  }

  private void connect(List<Option> options) throws Exception {
    pairs++;
    bucket = source;
    forger = UnaryOperator.identity();
    key = CopyCase::caller;
    destination =
        new MartletDestination(
            service.receiver(),
            (from, where) ->
                (message, body) -> {
                  String text = forger.apply(new String(message, UTF_8));
                  messages.add(text);
                  return service.receiver().receive(key.get(), target, text.getBytes(UTF_8), body);
                });
    var planned =
        new Mirror(
            "%016x".formatted(pairs),
            0,
            to("far", target),
            "",
            List.of(MirrorRule.forAll(options.toArray(Option[]::new))),
            now(),
            now(),
            0,
            false,
            Timestamp.ZERO);
    mirror = planned.withTargetId(destination.open(caller(), source, planned));
    messages.clear();
  }

  static MirrorTarget to(String remote, ObjectPath bucket) {
    return new MirrorTarget(MirrorTarget.Kind.MARTLET, remote, "", "", bucket.container());
  }

  ObjectPath create(String name, String... settings) throws Exception {
    ObjectPath made = ObjectPath.container("AUTH_test", name);
    service
        .containers()
        .put(
            caller(),
            made,
            Headers.of(settings).set(ListingAttributes.VERSIONING, "true"),
            Optional.empty());
    return made;
  }

  static ObjectPath in(ObjectPath bucket, String name) {
    return ObjectPath.object(bucket.account(), bucket.container(), name);
  }

  /// @return the version's id
  String put(String name, String body, String... fields) {
    return header(send("PUT", source + "/" + name, body, fields), "X-Object-Version-Id");
  }

  /// @param version empty for the choice
  Subject subject(String name, String version) {
    return new Subject(
        mirror,
        in(source, name),
        Optional.of(version).filter(id -> !id.isEmpty()).map(VersionId::parse),
        false);
  }

  Sent copy(String name, String version) throws Exception {
    return destination.send(caller(), subject(name, version));
  }

  Compared compare(String name, String version) throws Exception {
    return destination.compare(caller(), subject(name, version));
  }

  void assertArrives(String name, String version) throws Exception {
    assertThat(compare(name, version)).isNotEqualTo(Compared.EQUAL);
    Sent sent = copy(name, version);
    assertThat(sent.kind()).as(sent.reason()).isEqualTo(Sent.Kind.CHANGED);
    assertThat(compare(name, version)).isEqualTo(Compared.EQUAL);
  }

  ObjectHead look(ObjectPath bucket, String name, String version) throws Exception {
    return service
        .layers()
        .foreign()
        .look(caller(), in(bucket, name), Optional.of(VersionId.parse(version)));
  }

  ReplicationStatus status(String name, String version) throws Exception {
    return ReplicationStatus.of(List.of(mirror), name, look(source, name, version)).orElseThrow();
  }

  /// A request of the S3 API to the destination.
  HttpResponse<String> there(String method, String path, String... amz) throws Exception {
    bucket = target;
    try {
      return s3(method, path, "", amz);
    } finally {
      bucket = source;
    }
  }

  void assertSameVersions() throws Exception {
    assertThat(there("GET", "/?versions").body().replace(target.container(), source.container()))
        .isEqualTo(s3("/?versions"));
  }

  void acceptRemovals() throws Exception {
    service.inflows().acceptRemovals(caller(), target, true);
  }
}
