package org.martlet.common.http;

import java.util.Locale;
import java.util.Set;

/// A request's target in a safe form for logs: it cannot end a line or a quoted field, and
/// signatures, tokens and keys are hidden.
public final class LoggedTarget {
  private static final String PRINTABLE = "!#$%&'()*+,/:;<=>?@[]^`{|}";

  private static final Set<String> SECRET =
      Set.of(
          "temp_url_sig",
          "swiftinfo_sig",
          "signature",
          "x-amz-signature",
          "x-amz-security-token",
          "x-amz-server-side-encryption-customer-key",
          "x-amz-copy-source-server-side-encryption-customer-key",
          "x-auth-token",
          "x-auth-key",
          "x-storage-token",
          "x-service-token",
          "x-subject-token",
          "securitytoken",
          "ldapusername",
          "ldappassword",
          "webidentitytoken",
          "webidentityaccesstoken",
          "access_token",
          "id_token",
          "client_secret",
          "code",
          "state",
          "token",
          "key",
          "password",
          "oldpassword",
          "newpassword",
          "secret",
          "secretkey",
          "secret_key",
          "secretaccesskey",
          "secret_access_key",
          "sessiontoken",
          "samlassertion",
          "authorization",
          "x-storage-pass");

  /// Downloads from the console have a ticket in their path, which is valid for hours.
  private static final String TICKETS = "/get/";

  private LoggedTarget() {}

  /// @param target a path with or without a query, or a whole URL, as received
  public static String of(String target) {
    String visible = withoutTicket(visible(target));
    int question = visible.indexOf('?');
    if (question < 0) {
      return visible;
    }
    StringBuilder shown = new StringBuilder(visible.length());
    shown.append(visible, 0, question + 1);
    int from = question + 1;
    while (from <= visible.length()) {
      int end = visible.indexOf('&', from);
      int to = end < 0 ? visible.length() : end;
      appendParameter(shown, visible.substring(from, to));
      if (end >= 0) {
        shown.append('&');
      }
      from = to + 1;
    }
    return shown.toString();
  }

  private static String withoutTicket(String target) {
    int end = target.startsWith(TICKETS) ? target.indexOf("/v1/", TICKETS.length()) : -1;
    return end < 0 ? target : TICKETS + "..." + target.substring(end);
  }

  private static void appendParameter(StringBuilder shown, String parameter) {
    int equals = parameter.indexOf('=');
    String name = equals < 0 ? parameter : parameter.substring(0, equals);
    String plain = PercentCoding.decodeLeniently(name).strip().toLowerCase(Locale.ROOT);
    // A link that was copied from HTML has "&amp;" before each name.
    if (equals < 0 || !SECRET.contains(plain.substring(plain.lastIndexOf(';') + 1))) {
      shown.append(parameter);
    } else {
      shown.append(name).append("=...");
    }
  }

  private static String visible(String target) {
    for (int i = 0; i < target.length(); i++) {
      char c = target.charAt(i);
      if (c <= ' ' || c >= 0x7f || c == '"' || c == '\\') {
        return PercentCoding.encodeLatin1(target, PRINTABLE);
      }
    }
    return target;
  }
}
