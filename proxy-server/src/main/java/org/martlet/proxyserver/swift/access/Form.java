package org.martlet.proxyserver.swift.access;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.FormProblem;
import org.martlet.proxyserver.swift.Failures;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Limit.KeyScope;

/// The fields of a form read so far. Since fields may follow files, the signature is checked again
/// for each file.
final class Form {
  /// The known fields; all others are the page's own.
  private static final List<String> KNOWN =
      List.of(
          "redirect",
          "max_file_size",
          "max_file_count",
          "expires",
          "signature",
          "x_delete_at",
          "x_delete_after",
          "content-type",
          "content-encoding");

  private final String path;
  private final ObjectPath container;
  private final TempUrlKeys keys;
  private final List<SignatureDigest> digests;
  private final Map<String, String> fields = new HashMap<>();

  /// @param path decoded, as in the signed text
  /// @param container the destination of the files
  Form(String path, ObjectPath container, TempUrlKeys keys, List<SignatureDigest> digests) {
    this.path = path;
    this.container = container;
    this.keys = keys;
    this.digests = digests;
  }

  void put(String name, String value) {
    if (KNOWN.contains(name)) {
      fields.put(name, value);
    }
  }

  private String field(String name) {
    return fields.getOrDefault(name, "");
  }

  String redirect() {
    return field("redirect");
  }

  /// The most files that the form may have; none if the field is not a number.
  long maxFiles() {
    return number("max_file_count").orElse(0L);
  }

  long maxFileSize() throws FormProblem {
    return number("max_file_size")
        .orElseThrow(() -> FormProblem.invalid("max_file_size not an integer"));
  }

  private Optional<Long> number(String name) {
    String text = field(name).strip();
    return text.matches("-?[0-9]{1,18}") ? Optional.of(Long.parseLong(text)) : Optional.empty();
  }

  /// The headers that the form sets for every file.
  Headers ofFiles() throws FormProblem {
    Headers headers = new Headers();
    if (fields.containsKey("x_delete_at")) {
      headers.set("X-Delete-At", ending("x_delete_at", "Unix timestamp required."));
    }
    if (fields.containsKey("x_delete_after")) {
      headers.set("X-Delete-After", ending("x_delete_after", "Number of seconds required."));
    }
    setPrintable(headers, "Content-Type", field("content-type"));
    setPrintable(headers, "Content-Encoding", field("content-encoding"));
    return headers;
  }

  private long ending(String name, String wanted) throws FormProblem {
    return number(name).orElseThrow(() -> FormProblem.invalid(name + " not an integer: " + wanted));
  }

  /// Sets a header, unless the value has line breaks.
  static void setPrintable(Headers headers, String name, String value) {
    if (!value.isEmpty() && value.chars().noneMatch(Character::isISOControl)) {
      headers.set(name, value);
    }
  }

  /// The rights that the signature gives.
  ///
  /// @throws FormProblem if the form has expired, or no key has signed these fields
  KeyScope verify(long now) throws FormProblem {
    Optional<Long> expires = field("expires").isBlank() ? Optional.of(0L) : number("expires");
    if (expires.isEmpty()) {
      throw FormProblem.invalid("expired not an integer");
    }
    if (expires.get() < now) {
      throw FormProblem.unauthorized("Form Expired");
    }
    Optional<GivenSignature> given =
        GivenSignature.parse(field("signature"))
            .filter(signature -> digests.contains(signature.digest()));
    try {
      return given
          .flatMap(signature -> keys.scope(container, signature, List.of(message())))
          .orElseThrow(() -> FormProblem.unauthorized("Invalid Signature"));
    } catch (Failure failure) {
      throw Failures.answer(failure);
    }
  }

  private byte[] message() {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.writeBytes(path.getBytes(StandardCharsets.UTF_8));
    for (String name : List.of("redirect", "max_file_size", "max_file_count", "expires")) {
      message.write('\n');
      message.writeBytes(field(name).getBytes(StandardCharsets.ISO_8859_1));
    }
    return message.toByteArray();
  }
}
