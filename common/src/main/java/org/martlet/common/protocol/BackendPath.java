package org.martlet.common.protocol;

import com.google.common.base.CharMatcher;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;

/// The parts of the path in a request to a storage server:
/// `/<device>/<partition>/<account>[/<container>[/<object>]]`.
///
/// Only the form of the partition is checked: the stored data is keyed by the hash.
///
/// @param device the device's name, as in the ring
public record BackendPath(String device, ObjectPath path) {
  private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');
  private static final CharMatcher IN_DEVICE =
      CharMatcher.inRange('A', 'Z')
          .or(CharMatcher.inRange('a', 'z'))
          .or(DIGITS)
          .or(CharMatcher.anyOf("._~-"))
          .precomputed();

  private static final int MAX_DIGITS = 10;
  private static final int MAX_PARTS = 6;

  /// @param rawPath as on the wire, without the query
  /// @param allowReserved whether names may begin with NUL
  /// @throws Refused 400 or 412 if the path is not of that form
  public static BackendPath parse(String rawPath, boolean allowReserved) {
    String[] parts = rawPath.split("/", MAX_PARTS);
    if (parts.length < 4 || !parts[0].isEmpty()) {
      throw new Refused(400, "Invalid path: not /device/partition/account[/container[/object]]");
    }
    checkDevice(parts[1]);
    if (parts[2].isEmpty() || parts[2].length() > MAX_DIGITS || !DIGITS.matchesAllOf(parts[2])) {
      throw new Refused(400, "Invalid path: the partition is not a number");
    }
    String account = name(parts[3], allowReserved);
    try {
      if (parts.length == 4) {
        return new BackendPath(parts[1], ObjectPath.account(account));
      }
      String container = name(parts[4], allowReserved);
      if (parts.length == 5) {
        return new BackendPath(parts[1], ObjectPath.container(account, container));
      }
      String object = name(parts[5], allowReserved);
      checkNamespaces(account, container, object);
      return new BackendPath(parts[1], ObjectPath.object(account, container, object));
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "Invalid path: " + e.getMessage());
    }
  }

  /// The same for requests that can only mean an object.
  ///
  /// @throws Refused 400 or 412 if the path is not that of an object
  public static BackendPath parseObject(String rawPath, boolean allowReserved) {
    BackendPath parsed = parse(rawPath, allowReserved);
    if (parsed.path().object() == null) {
      throw new Refused(400, "Invalid path: not /device/partition/account/container/object");
    }
    return parsed;
  }

  /// The device of `/<device>`.
  ///
  /// @throws Refused 400 if the path is not of that form
  public static String parseDevice(String rawPath) {
    if (!rawPath.startsWith("/")) {
      throw new Refused(400, "Invalid path: not /device");
    }
    checkDevice(rawPath.substring(1));
    return rawPath.substring(1);
  }

  /// @throws Refused 400 unless a path can contain the name without encoding
  public static void checkDevice(String device) {
    boolean isFolder = device.isEmpty() || device.equals(".") || device.equals("..");
    if (isFolder || !IN_DEVICE.matchesAllOf(device)) {
      throw new Refused(400, "Invalid device: " + device.length() + " characters");
    }
  }

  private static String name(String raw, boolean allowReserved) {
    String name = PercentCoding.decode(raw);
    if (name == null || (name.indexOf('\0') >= 0 && !isReserved(name))) {
      throw new Refused(412, "Invalid UTF8 or contains NULL");
    }
    if (isReserved(name) && !allowReserved) {
      throw new Refused(400, "Invalid reserved-namespace name");
    }
    return name;
  }

  private static void checkNamespaces(String account, String container, String object) {
    if (!account.startsWith(".") && isReserved(container) != isReserved(object)) {
      throw new Refused(
          400,
          isReserved(container)
              ? "Invalid user-namespace object in reserved-namespace container"
              : "Invalid reserved-namespace object in user-namespace container");
    }
  }

  private static boolean isReserved(String name) {
    return !name.isEmpty() && name.charAt(0) == '\0';
  }
}
