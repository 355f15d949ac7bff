package org.martlet.common.http;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The header or trailer fields of a message, in order; names are compared by [FieldName].
///
/// - Shape: values are Latin-1, one char per byte. Line breaks are refused, because they would turn
///   a part of a value into a separate header.
/// - Threads: one at a time; a message's headers must not be changed after it was sent.
public final class Headers {
  private static final String[] NO_FIELDS = {};
  private static final byte[] NO_SHAPES = {};

  /// For how many further fields there is room after a copy, and at least after growing.
  private static final int ROOM = 8;

  /// Names and values in turn.
  private String[] fields = NO_FIELDS;

  /// The [#shape] of each name: a lookup only reads names with the right one.
  private byte[] shapes = NO_SHAPES;

  private int size;

  /// A bit for the shape of every name, and perhaps of removed ones. Most lookups are for fields
  /// that are not there, and end here.
  private long present;

  /// Fields from alternating names and values.
  public static Headers of(String... namesAndValues) {
    if (namesAndValues.length % 2 != 0) {
      throw new IllegalArgumentException("a header name without a value");
    }
    Headers headers = new Headers();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      headers.add(namesAndValues[i], namesAndValues[i + 1]);
    }
    return headers;
  }

  public Headers copy() {
    Headers copy = new Headers();
    copy.fields = Arrays.copyOf(fields, 2 * (size + ROOM));
    copy.shapes = Arrays.copyOf(shapes, size + ROOM);
    copy.size = size;
    copy.present = present;
    return copy;
  }

  /// The first value of that name, null if there is none.
  public @Nullable String get(String name) {
    int i = indexOf(name, 0);
    return i < 0 ? null : valueAt(i);
  }

  public String getOr(String name, String otherwise) {
    String value = get(name);
    return value == null ? otherwise : value;
  }

  public List<String> all(String name) {
    List<String> found = new ArrayList<>(1);
    for (int i = indexOf(name, 0); i >= 0; i = indexOf(name, i + 1)) {
      found.add(valueAt(i));
    }
    return found;
  }

  public boolean contains(String name) {
    return indexOf(name, 0) >= 0;
  }

  public Headers add(String name, String value) {
    addParsed(checkName(name), checkValue(name, value));
    return this;
  }

  /// Adds a field whose name is known to be valid.
  public void addValue(String name, String value) {
    addParsed(name, checkValue(name, value));
  }

  /// Adds a field that a parser has checked.
  public void addParsed(String name, String value) {
    if (size == shapes.length) {
      shapes = Arrays.copyOf(shapes, size + Math.max(size, ROOM));
      fields = Arrays.copyOf(fields, 2 * shapes.length);
    }
    fields[2 * size] = name;
    fields[2 * size + 1] = value;
    shapes[size] = shape(name);
    present |= 1L << shapes[size];
    size++;
  }

  public Headers addAll(Headers other) {
    int count = other.size;
    for (int i = 0; i < count; i++) {
      addParsed(other.nameAt(i), other.valueAt(i));
    }
    return this;
  }

  /// The same fields, each once. The values of a repeated field are joined by commas in their
  /// order, as if the sender had written them so.
  ///
  /// @param single the names of fields with only one value, in lower case. This value may have
  ///     commas itself; the first one counts
  public Headers joined(Set<String> single) {
    Headers joined = new Headers();
    for (int i = 0; i < size; i++) {
      int first = joined.indexOf(nameAt(i), 0);
      if (first < 0) {
        joined.addParsed(nameAt(i), valueAt(i));
      } else if (!single.contains(FieldName.lower(nameAt(i)))) {
        joined.fields[2 * first + 1] += "," + valueAt(i);
      }
    }
    return joined;
  }

  /// Replaces all values with that name by one.
  public Headers set(String name, String value) {
    int first = indexOf(name, 0);
    if (first < 0) {
      return add(name, value);
    }
    fields[2 * first + 1] = checkValue(name, value);
    for (int i = indexOf(name, first + 1); i >= 0; i = indexOf(name, i)) {
      removeAt(i);
    }
    return this;
  }

  public Headers set(String name, long value) {
    return set(name, Long.toString(value));
  }

  public Headers setIfAbsent(String name, String value) {
    return contains(name) ? this : add(name, value);
  }

  /// Removes every field of that name.
  public Headers remove(String name) {
    for (int i = indexOf(name, 0); i >= 0; i = indexOf(name, i)) {
      removeAt(i);
    }
    return this;
  }

  /// Removes the fields whose names pass a test.
  public Headers removeIf(Predicate<String> unwanted) {
    for (int i = size - 1; i >= 0; i--) {
      if (unwanted.test(nameAt(i))) {
        removeAt(i);
      }
    }
    return this;
  }

  /// The name of the i-th field.
  public String nameAt(int i) {
    return fields[2 * Objects.checkIndex(i, size)];
  }

  /// The value of the i-th field.
  public String valueAt(int i) {
    return fields[2 * Objects.checkIndex(i, size) + 1];
  }

  public void forEach(BiConsumer<String, String> action) {
    for (int i = 0; i < size; i++) {
      action.accept(nameAt(i), valueAt(i));
    }
  }

  /// The distinct names in their original spelling, in order.
  public Set<String> names() {
    Set<String> seen = new LinkedHashSet<>();
    Set<String> distinct = new LinkedHashSet<>();
    for (int i = 0; i < size; i++) {
      String name = nameAt(i);
      if (seen.add(FieldName.lower(name))) {
        distinct.add(name);
      }
    }
    return Collections.unmodifiableSet(distinct);
  }

  public int size() {
    return size;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  private void removeAt(int i) {
    size--;
    System.arraycopy(fields, 2 * (i + 1), fields, 2 * i, 2 * (size - i));
    System.arraycopy(shapes, i + 1, shapes, i, size - i);
  }

  /// A number below 64 that is the same for all spellings of a name.
  private static byte shape(String name) {
    int length = name.length();
    return length == 0 ? 0 : (byte) ((length + 11 * (name.charAt(length - 1) | 0x20)) & 63);
  }

  private int indexOf(String name, int from) {
    byte shape = shape(name);
    if ((present & (1L << shape)) == 0) {
      return -1;
    }
    for (int i = from; i < size; i++) {
      if (shapes[i] == shape && (name.equals(nameAt(i)) || FieldName.same(nameAt(i), name))) {
        return i;
      }
    }
    return -1;
  }

  private static String checkName(String name) {
    if (name.isEmpty()) {
      throw new IllegalArgumentException("a header name is empty");
    }
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c <= ' ' || c == ':' || c == 0x7f || c > 0xff) {
        throw new IllegalArgumentException("a header name holds a forbidden character");
      }
    }
    return name;
  }

  private static String checkValue(String name, String value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c == '\r' || c == '\n' || c == 0 || c > 0xff) {
        throw new IllegalArgumentException(
            "the value of header " + name + " holds a forbidden character");
      }
    }
    return value;
  }

  @Override
  public String toString() {
    return size + " header fields";
  }
}
