package org.martlet.containerserver.server;

import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.S3Etags;
import org.martlet.containerserver.listing.row.ListedSize;
import tools.jackson.core.JsonGenerator;

/// An ETag in a listing. Rows of links and large objects have more in that field:
/// `d41d8cd98f00b204e9800998ecf8427e; symlink_target=c/o`; JSON has fields for it.
///
/// @param hash the ETag, with parameters that are not known here
/// @param known the parameters that this class knows
/// @param storageClass empty for `STANDARD`
record ListedEtag(String hash, Map<String, String> known, String storageClass) {
  /// The ETag of an empty body.
  static final String OF_NOTHING = "d41d8cd98f00b204e9800998ecf8427e";

  private static final String TARGET = "symlink_target";
  private static final String ACCOUNT = "symlink_target_account";
  private static final String ETAG = "symlink_target_etag";
  private static final String BYTES = "symlink_target_bytes";
  private static final String LARGE = "slo_etag";
  private static final String S3 = "s3_etag";

  static ListedEtag of(String field) {
    ListedForm form = ListedForm.parse(field);
    String etag = form.etag();
    int end = etag.indexOf(';');
    if (end < 0) {
      return new ListedEtag(etag, Map.of(), form.storageClass());
    }
    StringBuilder hash = new StringBuilder(etag.substring(0, end));
    Map<String, String> known = new TreeMap<>();
    for (String parameter : etag.substring(end + 1).split(";")) {
      String[] pair = parameter.strip().split("=", 2);
      if (pair.length == 2 && isKnown(pair[0])) {
        known.put(pair[0], pair[1]);
      } else {
        hash.append("; ").append(parameter.strip());
      }
    }
    return new ListedEtag(hash.toString(), known, form.storageClass());
  }

  private static boolean isKnown(String name) {
    return switch (name) {
      case TARGET, ACCOUNT, ETAG, BYTES, LARGE, S3 -> true;
      default -> false;
    };
  }

  /// @param account that of the listed container
  /// @param withTarget false for a current version, whose `symlink_path` leads to that version
  void write(JsonGenerator out, String account, boolean withTarget) {
    out.writeStringProperty("hash", hash);
    if (!storageClass.isEmpty()) {
      out.writeStringProperty("storage_class", storageClass);
    }
    if (known.isEmpty()) {
      return;
    }
    known.forEach(
        (name, value) -> {
          switch (name) {
            case TARGET -> {
              if (withTarget) {
                out.writeStringProperty("symlink_path", path(account, value));
              }
            }
            case ETAG -> out.writeStringProperty("symlink_etag", value);
            case BYTES -> out.writeNumberProperty("symlink_bytes", ListedSize.number(value, 0));
            case LARGE, S3 -> out.writeStringProperty(name, '"' + value + '"');
            default -> {}
          }
        });
  }

  /// What a GET through the S3 API shows, without quotes.
  String inS3() {
    int end = hash.indexOf(';');
    return S3Etags.of(
        Conditions.unquoted(end < 0 ? hash : hash.substring(0, end)),
        known.getOrDefault(S3, known.getOrDefault(LARGE, "")),
        Conditions.unquoted(known.getOrDefault(ETAG, "")),
        isLink());
  }

  boolean isLink() {
    return known.containsKey(TARGET);
  }

  /// The length of a static link's target.
  OptionalLong linkedBytes() {
    String bytes = known.get(BYTES);
    return bytes == null ? OptionalLong.empty() : OptionalLong.of(ListedSize.number(bytes, 0));
  }

  private String path(String account, String target) {
    String of = known.getOrDefault(ACCOUNT, PercentCoding.encodePath(account));
    return "/v1/" + of + "/" + target;
  }
}
