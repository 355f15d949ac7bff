package org.martlet.proxyserver.s3.acl;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.listing.Owner;

/// Reads the access that a request's header fields ask for: by one word in `x-amz-acl`, or by
/// grants, as in `x-amz-grant-read: id="test:reader", uri="http://..."`.
///
/// - Errors: `NotImplemented` for rights that cannot be given here; `InvalidArgument` for an
///   unknown word or a malformed list of grantees; `InvalidRequest` for both at once.
public final class AclFields {
  private static final String GRANT = "x-amz-grant-";
  private static final Map<String, String> PERMISSIONS =
      Map.of(
          "read", "READ",
          "write", "WRITE",
          "read-acp", "READ_ACP",
          "write-acp", "WRITE_ACP",
          "full-control", "FULL_CONTROL");

  /// One grantee of a list. SDKs pass on what their users write, with or without quotes.
  private static final Pattern GRANTEE =
      Pattern.compile("\\s*+([A-Za-z]++)\\s*+=\\s*+(?:\"([^\"]*+)\"\\s*+|([^\",]++))(?:,|$)");

  private AclFields() {}

  /// For a bucket; empty if the request says nothing.
  public static Optional<Access> ofBucket(Headers request, Owner owner) {
    return one(CannedAcl.in(request, true), grants(request, owner, true));
  }

  /// For an object, in the form of [org.martlet.storageservice.object.ObjectAcls]; empty
  /// if the request says nothing.
  public static Optional<String> ofObject(Headers request, Owner owner) {
    return one(CannedAcl.in(request, false), grants(request, owner, false)).map(Access::forObject);
  }

  /// Whether the request says that everything is the bucket owner's. That is also allowed where
  /// there are no ACLs.
  public static boolean isOfOwner(Headers request) {
    return request.getOr(CannedAcl.FIELD, "").equals("bucket-owner-full-control");
  }

  private static Optional<Access> one(Optional<Access> word, Optional<Access> grants) {
    if (word.isPresent() && grants.isPresent()) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "Specifying both Canned ACLs and Header Grants is not allowed");
    }
    return word.or(() -> grants);
  }

  private static Optional<Access> grants(Headers request, Owner owner, boolean isBucket) {
    Grants grants = new Grants(owner, isBucket);
    boolean isAny = false;
    for (String name : request.names()) {
      String lower = FieldName.lower(name);
      String value = String.join(",", request.all(name));
      if (lower.startsWith(GRANT) && !value.isBlank()) {
        String permission = PERMISSIONS.get(lower.substring(GRANT.length()));
        if (permission == null) {
          throw new S3Exception(
              ErrorCode.NOT_IMPLEMENTED, "What " + lower + " asks for is not possible here.");
        }
        add(grants, permission, lower, value);
        isAny = true;
      }
    }
    return isAny ? Optional.of(grants.sum()) : Optional.empty();
  }

  private static void add(Grants grants, String permission, String field, String value) {
    String text = PercentCoding.utf8(value.getBytes(StandardCharsets.ISO_8859_1));
    if (text == null) {
      throw malformed(field, value);
    }
    Matcher grantee = GRANTEE.matcher(text);
    int end = 0;
    while (end < text.length()) {
      if (!grantee.region(end, text.length()).lookingAt()) {
        throw malformed(field, value);
      }
      end = grantee.end();
      String named = grantee.group(2) == null ? grantee.group(3).strip() : grantee.group(2);
      switch (FieldName.lower(grantee.group(1))) {
        case "id" -> grants.addPerson(permission, named);
        case "uri" -> grants.addGroup(permission, named);
        case "emailaddress" -> throw Grants.refusedAddress();
        default -> throw malformed(field, value);
      }
    }
  }

  private static S3Exception malformed(String field, String value) {
    return S3Errors.invalidArgument(
        field, value, "A list of grantees is expected, each as id=\"...\" or uri=\"...\".");
  }
}
