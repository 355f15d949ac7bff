package org.martlet.keymanager;

import static org.martlet.keymanager.Ttlv.enumeration;
import static org.martlet.keymanager.Ttlv.integer;
import static org.martlet.keymanager.Ttlv.structure;
import static org.martlet.keymanager.Ttlv.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Optional;
import org.martlet.keymanager.FetchingManager.Purpose;
import org.martlet.keymanager.KeyManagerException.Kind;

/// The operations Get Attributes and Get of KMIP 1.2, on one connection.
///
/// - Errors: an [IOException] if another server might do better.
record KmipDialogue(InputStream in, OutputStream out, Optional<KmipConfig.User> user) {
  static final int GET = 0x0A;
  static final int GET_ATTRIBUTES = 0x0B;

  static final int SUCCESS = 0;
  static final int ITEM_NOT_FOUND = 0x01;
  static final int AUTHENTICATION_NOT_SUCCESSFUL = 0x03;
  static final int PERMISSION_DENIED = 0x0C;

  private static final int RAW_FORMAT = 1;
  private static final int USERNAME_AND_PASSWORD = 1;

  /// In the order of their codes, from 1.
  enum State {
    PRE_ACTIVE,
    ACTIVE,
    DEACTIVATED,
    COMPROMISED,
    DESTROYED,
    DESTROYED_COMPROMISED
  }

  /// Servers hand out revoked keys, too, and leave the rule to their clients: such a key protects
  /// nothing new, but opens what it has protected. Otherwise nobody could rewrap after a leak.
  byte[] fetch(String key, Purpose purpose) throws IOException, KeyManagerException {
    State state = stateOf(key);
    if (state == State.DESTROYED || state == State.DESTROYED_COMPROMISED) {
      throw new KeyManagerException(Kind.NO_KEY, "the key " + key + " is destroyed");
    }
    if (purpose == Purpose.WRAP && state != State.ACTIVE) {
      throw new KeyManagerException(
          Kind.DENIED,
          state == State.PRE_ACTIVE
              ? "the key " + key + " is not active yet: activate it"
              : "the key " + key + " is revoked: configure another key, and rewrap");
    }
    Ttlv block =
        call(GET, key, enumeration(KmipTag.KEY_FORMAT_TYPE, RAW_FORMAT))
            .get(KmipTag.SYMMETRIC_KEY)
            .get(KmipTag.KEY_BLOCK);
    if (block.find(KmipTag.KEY_WRAPPING_DATA).isPresent()) {
      throw new KeyManagerException(
          Kind.DENIED, "the server hands out the key " + key + " only wrapped: allow its export");
    }
    return block.get(KmipTag.KEY_VALUE).get(KmipTag.KEY_MATERIAL).asBytes();
  }

  private State stateOf(String key) throws IOException, KeyManagerException {
    Ttlv attribute =
        call(GET_ATTRIBUTES, key, text(KmipTag.ATTRIBUTE_NAME, "State")).get(KmipTag.ATTRIBUTE);
    int code = attribute.get(KmipTag.ATTRIBUTE_VALUE).asEnumeration();
    if (!attribute.get(KmipTag.ATTRIBUTE_NAME).asText().equals("State")
        || code < 1
        || code > State.values().length) {
      throw new ProtocolException("it reports an unknown state for the key " + key);
    }
    return State.values()[code - 1];
  }

  /// @return the payload of the response
  private Ttlv call(int operation, String key, Ttlv argument)
      throws IOException, KeyManagerException {
    Ttlv payload =
        structure(KmipTag.REQUEST_PAYLOAD, text(KmipTag.UNIQUE_IDENTIFIER, key), argument);
    Ttlv item = structure(KmipTag.BATCH_ITEM, enumeration(KmipTag.OPERATION, operation), payload);
    out.write(structure(KmipTag.REQUEST_MESSAGE, header(), item).encoded());
    out.flush();
    Ttlv result = Ttlv.read(in, KmipTag.RESPONSE_MESSAGE).get(KmipTag.BATCH_ITEM);
    if (result.get(KmipTag.RESULT_STATUS).asEnumeration() != SUCCESS) {
      throw refusal(key, result);
    }
    return result.get(KmipTag.RESPONSE_PAYLOAD);
  }

  private Ttlv header() {
    Ttlv version =
        structure(
            KmipTag.PROTOCOL_VERSION,
            integer(KmipTag.PROTOCOL_VERSION_MAJOR, 1),
            integer(KmipTag.PROTOCOL_VERSION_MINOR, 2));
    Ttlv count = integer(KmipTag.BATCH_COUNT, 1);
    return user.isEmpty()
        ? structure(KmipTag.REQUEST_HEADER, version, count)
        : structure(KmipTag.REQUEST_HEADER, version, authentication(user.get()), count);
  }

  private static Ttlv authentication(KmipConfig.User user) {
    return structure(
        KmipTag.AUTHENTICATION,
        structure(
            KmipTag.CREDENTIAL,
            enumeration(KmipTag.CREDENTIAL_TYPE, USERNAME_AND_PASSWORD),
            structure(
                KmipTag.CREDENTIAL_VALUE,
                text(KmipTag.USERNAME, user.name()),
                text(KmipTag.PASSWORD, user.password().reveal()))));
  }

  private KeyManagerException refusal(String key, Ttlv result) throws IOException {
    Optional<Ttlv> message = result.find(KmipTag.RESULT_MESSAGE);
    String why =
        Servers.quoted(
            message.isPresent() ? message.get().asText() : "",
            user.stream().map(one -> one.password().reveal()).toList());
    int reason = result.get(KmipTag.RESULT_REASON).asEnumeration();
    return switch (reason) {
      case ITEM_NOT_FOUND ->
          new KeyManagerException(Kind.NO_KEY, "the server has no key " + key + why);
      case AUTHENTICATION_NOT_SUCCESSFUL ->
          new KeyManagerException(
              Kind.DENIED, "the server refuses Martlet's certificate or password" + why);
      case PERMISSION_DENIED ->
          new KeyManagerException(
              Kind.DENIED,
              "Martlet needs the rights Get and Get Attributes for the key " + key + why);
      default ->
          throw new ProtocolException(
              "it fails for the key " + key + " with Result Reason " + reason + why);
    };
  }
}
