package org.martlet.proxyserver.auth.session;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.martlet.common.json.Json;
import org.martlet.identity.ExternalUser;
import org.martlet.storageservice.policy.IdentityPolicy;
import tools.jackson.databind.JsonNode;

/// Sessions as bytes: a JSON object, deflated, since tokens travel in headers and cookies. It reads
/// only what a seal has proved to be its own.
final class SessionCodec {

  private static final String BY_NUMBER = "limits_by_number";

  private SessionCodec() {}

  static byte[] write(Session session) {
    Map<String, Object> fields =
        new TreeMap<>(
            Map.of(
                "generation", session.generation(),
                "issued", session.issued().getEpochSecond(),
                "expires", session.expires().getEpochSecond(),
                "limits", session.policies(),
                "secret", session.secret()));
    if (session.policies().stream()
        .map(IdentityPolicy::stored)
        .anyMatch(IdentityPolicy::restrictsByNumber)) {
      // Earlier releases would miss the restriction. They refuse a policy that they cannot read.
      fields.put("limits", List.of("{}"));
      fields.put(BY_NUMBER, session.policies());
    }
    fields.putAll(
        switch (session.origin()) {
          case Session.OfKey key ->
              Map.of(
                  "subject", key.subject(), "key", key.keyId(), "fingerprint", key.fingerprint());
          case Session.OfProvider external -> fields(external.user());
        });
    return packed(fields);
  }

  static byte[] writeFacts(Map<String, List<String>> facts) {
    return packed(new TreeMap<>(facts));
  }

  private static byte[] packed(Map<String, ?> fields) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    Json.MAPPER.writeValue(new DeflaterOutputStream(packed), fields);
    return packed.toByteArray();
  }

  private static Map<String, Object> fields(ExternalUser user) {
    return Map.of(
        "provider", user.provider(),
        "subject", user.subject(),
        "account", user.account(),
        "groups", user.groups(),
        "policies", user.policies(),
        "facts", user.facts());
  }

  static Session read(byte[] packed) {
    JsonNode fields = unpacked(packed);
    return new Session(
        fields.has("key")
            ? new Session.OfKey(
                text(fields, "subject"), text(fields, "key"), text(fields, "fingerprint"))
            : new Session.OfProvider(user(fields)),
        text(fields, "generation"),
        Instant.ofEpochSecond(fields.required("issued").asLong()),
        Instant.ofEpochSecond(fields.required("expires").asLong()),
        texts(fields.required(fields.has(BY_NUMBER) ? BY_NUMBER : "limits")),
        text(fields, "secret"));
  }

  static Map<String, List<String>> readFacts(byte[] packed) {
    return facts(unpacked(packed));
  }

  private static JsonNode unpacked(byte[] packed) {
    return Json.MAPPER.readTree(new InflaterInputStream(new ByteArrayInputStream(packed)));
  }

  private static Map<String, List<String>> facts(JsonNode fields) {
    Map<String, List<String>> facts = new HashMap<>();
    fields.forEachEntry((key, values) -> facts.put(key, texts(values)));
    return facts;
  }

  private static ExternalUser user(JsonNode fields) {
    return new ExternalUser(
        text(fields, "provider"),
        text(fields, "subject"),
        text(fields, "account"),
        texts(fields.required("groups")),
        texts(fields.required("policies")),
        facts(fields.required("facts")));
  }

  private static String text(JsonNode fields, String name) {
    return fields.required(name).stringValue();
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::stringValue).toList();
  }
}
