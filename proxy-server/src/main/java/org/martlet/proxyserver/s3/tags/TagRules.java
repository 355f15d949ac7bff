package org.martlet.proxyserver.s3.tags;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.storageservice.container.Tags;

/// Reads tags as clients send them, and refuses what Amazon refuses.
///
/// - Errors: an [S3Exception]: `InvalidTag`, `InvalidArgument` for a header field that cannot be
///   read, `MalformedXML`.
/// - Threads: any.
public final class TagRules {
  /// The field with the tags of a new object.
  public static final String FIELD = "x-amz-tagging";

  /// A tag in any document.
  public static final XmlShape TAG = parent("Tag", leaf("Key"), leaf("Value"));

  static final int MAX_OF_OBJECT = 10;
  static final int MAX_OF_BUCKET = 50;

  private static final int MAX_KEY = 128;
  private static final int MAX_VALUE = 256;
  private static final Pattern TEXT = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*");

  private static final XmlShape SHAPE = parent("Tagging", parent("TagSet", TAG.repeated()));

  private TagRules() {}

  /// The tags of a new object, from the field `x-amz-tagging`: `key=value&...`.
  public static Tags ofNewObject(Headers request) {
    String field = request.getOr(FIELD, "");
    QueryString pairs = QueryString.parse(field);
    Map<String, String> values = new LinkedHashMap<>();
    for (String key : pairs.names()) {
      List<String> given = pairs.all(key);
      if (key.isEmpty() || given.size() > 1 || !pairs.malformed().isEmpty()) {
        throw S3Errors.invalidArgument(
            FIELD,
            field,
            "The header '"
                + FIELD
                + "' must be key=value&... in UTF-8, URL-encoded, with each"
                + " key once.");
      }
      values.put(key, given.getFirst());
    }
    return checked(values, MAX_OF_OBJECT);
  }

  /// Converts a `Tagging` document into the format of the field `x-amz-tagging`.
  public static String asField(byte[] document) {
    return asField(read(document, MAX_OF_OBJECT));
  }

  /// Converts tags into that format.
  public static String asField(Tags tags) {
    QueryString pairs = QueryString.empty();
    tags.values().forEach(pairs::add);
    return pairs.toString();
  }

  /// The tags of a `Tagging` document.
  ///
  /// @param most the most tags that are allowed
  static Tags read(byte[] document, int most) {
    return read(new XmlReader().read(document, SHAPE).required("TagSet"), most);
  }

  /// The tags of a bucket, from a `Tagging` document.
  public static Tags ofBucket(byte[] document) {
    return read(document, MAX_OF_BUCKET);
  }

  /// The tags of a new bucket, from the element `Tags` of a `CreateBucketConfiguration`.
  public static Tags ofNewBucket(XmlElement tags) {
    return read(tags, MAX_OF_BUCKET);
  }

  private static Tags read(XmlElement set, int most) {
    Map<String, String> values = new LinkedHashMap<>();
    for (XmlElement tag : set.all("Tag")) {
      String key = tag.required("Key").text();
      if (values.put(key, tag.required("Value").text()) != null) {
        throw invalid("There are several tags with this key.", key);
      }
    }
    return checked(values, most);
  }

  private static Tags checked(Map<String, String> values, int most) {
    if (values.size() > most) {
      throw new S3Exception(
          ErrorCode.INVALID_TAG,
          "There are " + values.size() + " tags; at most " + most + " are possible.");
    }
    values.forEach(TagRules::check);
    return new Tags(values);
  }

  private static void check(String key, String value) {
    if (key.isEmpty() || key.length() > MAX_KEY || !TEXT.matcher(key).matches()) {
      throw invalid(
          "The key of a tag has 1 to " + MAX_KEY + " letters, digits, spaces and + - = . _ : / @.",
          key);
    }
    if (value.length() > MAX_VALUE || !TEXT.matcher(value).matches()) {
      throw invalid(
              "The value of a tag has up to "
                  + MAX_VALUE
                  + " letters, digits, spaces and + - = . _ : / @.",
              key)
          .with("TagValue", value);
    }
    if (key.toLowerCase(Locale.ROOT).startsWith("aws:")) {
      throw invalid("Keys of tags that begin with aws: are Amazon's own.", key);
    }
  }

  private static S3Exception invalid(String text, String key) {
    return new S3Exception(ErrorCode.INVALID_TAG, text).with("TagKey", key);
  }
}
