package org.martlet.remote.s3;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceFault.Kind;
import org.martlet.remote.wire.Reply;

/// What a failed response of S3 means. Only S3's own code makes something missing: a bare 404 may
/// come from a load balancer.
///
/// @param code empty if there is none
record ErrorReply(Reply reply, String code, String message, Optional<String> region) {
  static ErrorReply of(Reply reply) {
    Element error = new Element("Error");
    try {
      error = reply.content().length == 0 ? error : Element.document(reply.content()).one("Error");
    } catch (IllegalArgumentException notOfS3) {
      // The status decides.
    }
    Optional<String> region = error.text("Region");
    return new ErrorReply(
        reply,
        error.text("Code").orElse(""),
        error.text("Message").orElse(""),
        reply
            .header("x-amz-bucket-region")
            .or(() -> region)
            .filter(name -> name.matches(RemoteAccess.REGION)));
  }

  boolean isNotImplemented() {
    return reply.status() == 501 || code.equals("NotImplemented");
  }

  /// Whether the source cannot have such a name.
  boolean isImpossibleName() {
    return Set.of("XMinioInvalidObjectName", "XMinioInvalidResourceName", "KeyTooLongError")
        .contains(code);
  }

  SourceFault fault() {
    return switch (code) {
      case "NoSuchBucket" -> as(Kind.NO_SUCH_BUCKET);
      case "RequestTimeout", "SlowDown", "SlowDownRead", "SlowDownWrite", "RequestTimeTooSkewed" ->
          as(Kind.UNAVAILABLE);
      case "ExpiredToken" ->
          reply.fault(
              Kind.REFUSED,
              "the temporary key has expired: run 'martlet remote add --replace' with a new one");
      // Of Alibaba, Huawei and Tencent.
      case "SecondLevelDomainForbidden", "VirtualHostDomainRequired", "PathStyleDomainForbidden" ->
          reply.fault(Kind.REFUSED, code + ": add the remote with --virtual-hosts");
      default -> reply.unexpected(detail());
    };
  }

  /// For a request about an object.
  SourceFault fault(ObjectRef object) {
    if (reply.status() == 412 || reply.status() == 416) {
      return as(Kind.CHANGED);
    }
    if (isImpossibleName()) {
      return as(Kind.NO_SUCH_KEY);
    }
    boolean ofVersion = object.id().isPresent();
    return switch (code) {
      case "NoSuchKey", "NoSuchVersion" -> as(Kind.NO_SUCH_KEY);
      case "MethodNotAllowed" -> ofVersion ? as(Kind.NO_SUCH_KEY) : fault();
      case "InvalidObjectState" ->
          reply.fault(Kind.UNREADABLE, "it is archived; restore it at the source");
      // S3 has no codes of their own for these two.
      case "InvalidRequest", "InvalidArgument" -> {
        String said = message.toLowerCase(Locale.ROOT);
        if (said.contains("encrypt")) {
          yield reply.fault(Kind.UNREADABLE, "it is encrypted with a client's key (SSE-C)");
        }
        yield ofVersion && said.contains("version id") ? as(Kind.NO_SUCH_KEY) : fault();
      }
      default -> fault();
    };
  }

  private SourceFault as(Kind kind) {
    return reply.fault(kind, detail());
  }

  private String detail() {
    return code.isEmpty() ? "the response has no error code of S3" : code + ": " + message;
  }
}
