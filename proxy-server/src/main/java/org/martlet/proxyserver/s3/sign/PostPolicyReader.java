package org.martlet.proxyserver.s3.sign;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.JsonFaults;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/// Reads a POST policy: JSON in Base64.
///
/// - Errors: `InvalidPolicyDocument`, also for unknown conditions, since none may be ignored.
/// - Threads: any.
final class PostPolicyReader {
  private static final DateTimeFormatter IN_GMT =
      new DateTimeFormatterBuilder()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .appendLiteral('Z')
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  /// Amazon's own examples have commas before closing brackets, and write `\$` for a dollar sign.
  private final ObjectReader json =
      Json.MAPPER
          .reader()
          .with(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .with(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
          .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

  PostPolicy read(String base64) {
    JsonNode policy = parse(base64);
    Instant expiry = expiry(policy.path("expiration"));
    for (String name : policy.propertyNames()) {
      if (!name.equals("expiration") && !name.equals("conditions")) {
        throw invalid("it has '" + name + "' besides 'expiration' and 'conditions'.");
      }
    }
    JsonNode list = policy.path("conditions");
    if (!list.isArray()) {
      throw invalid("it needs a list 'conditions'.");
    }
    Draft draft = new Draft();
    for (JsonNode condition : list) {
      if (condition.isObject()) {
        if (condition.size() != 1) {
          throw invalid("a condition in braces names one field and its value.");
        }
        for (Map.Entry<String, JsonNode> field : condition.properties()) {
          draft.add("eq", "$" + field.getKey(), field.getValue());
        }
      } else if (condition.isArray() && condition.size() == 3 && condition.get(0).isString()) {
        draft.add(condition.get(0).stringValue(), condition.get(1), condition.get(2));
      } else {
        throw invalid("a condition is neither an object nor a list of three.");
      }
    }
    return new PostPolicy(expiry, draft.conditions, draft.min, draft.max);
  }

  private static Instant expiry(JsonNode expiration) {
    String text = expiration.isString() ? expiration.stringValue() : "";
    try {
      return LocalDateTime.parse(text, IN_GMT).toInstant(ZoneOffset.UTC);
    } catch (DateTimeParseException e) {
      throw invalid("it needs an 'expiration' in GMT, such as 2030-12-01T12:00:00.000Z.");
    }
  }

  private JsonNode parse(String base64) {
    try {
      String text = PercentCoding.utf8(Base64.getDecoder().decode(base64.replaceAll("\\s", "")));
      if (text == null) {
        throw invalid("it is not UTF-8.");
      }
      return json.readTree(text);
    } catch (IllegalArgumentException e) {
      throw invalid("it is not Base64.");
    } catch (JacksonException e) {
      throw invalid("it is not JSON, or an object has a name twice: " + JsonFaults.inWords(e));
    }
  }

  private static S3Exception invalid(String why) {
    return new S3Exception(ErrorCode.INVALID_POLICY_DOCUMENT, "Invalid Policy: " + why);
  }

  /// The limits and conditions read so far.
  private static final class Draft {
    private final List<PostPolicy.Condition> conditions = new ArrayList<>();
    private long min;
    private long max = Long.MAX_VALUE;

    void add(String kind, JsonNode first, JsonNode second) {
      if (FieldName.lower(kind).equals("content-length-range")) {
        min = Math.max(min, length(first));
        max = Math.min(max, length(second));
      } else if (first.isString()) {
        add(kind, first.stringValue(), second);
      } else {
        throw invalid("a condition names no field.");
      }
    }

    void add(String kind, String field, JsonNode value) {
      if (!field.startsWith("$")
          || field.length() == 1
          || !(value.isString() || value.isNumber())) {
        throw invalid("a condition is not a field, such as \"$key\", and a text.");
      }
      boolean prefix =
          switch (FieldName.lower(kind)) {
            case "eq" -> false;
            case "starts-with" -> true;
            default -> throw invalid("a condition is not eq, starts-with or content-length-range.");
          };
      conditions.add(
          new PostPolicy.Condition(FieldName.lower(field.substring(1)), value.asString(), prefix));
    }

    private static long length(JsonNode node) {
      String text = node.isString() || node.isIntegralNumber() ? node.asString() : "";
      boolean digits = !text.isEmpty() && text.length() <= 18;
      if (!digits || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
        throw invalid("content-length-range needs two numbers of bytes.");
      }
      return Long.parseLong(text);
    }
  }
}
