package org.martlet.proxyserver.s3.listing;

import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Dates;
import org.martlet.common.protocol.S3Row;
import org.martlet.storageservice.container.Failure;

/// The buckets of an account: all of them, unless the client wants pages or a page cannot hold
/// them.
final class BucketList {
  private final BucketsQuery query;
  private final PageTokens tokens;
  private final ObjectPath account;
  private final ListingScope scope;

  BucketList(BucketsQuery query, PageTokens tokens, ObjectPath account) {
    this.query = query;
    this.tokens = tokens;
    this.account = account;
    this.scope =
        new ListingScope(query.prefix().orElse(""), "", tokens.position(account, query.token()));
  }

  Document write(PageReader reader, PageReader.Source source, Owner owner)
      throws InterruptedException {
    Page page = read(reader, source);
    Document out = new Document("ListAllMyBucketsResult", false).owner(owner);
    out.xml().start("Buckets");
    for (S3Row row : page.rows()) {
      out.xml()
          .start("Bucket")
          .element("Name", row.name())
          .element("CreationDate", S3Dates.format(row.modified()))
          .end();
    }
    out.xml().end();
    if (page.isTruncated()) {
      out.xml().element("ContinuationToken", tokens.issue(account, page.last().name()));
    }
    query.prefix().ifPresent(prefix -> out.name("Prefix", prefix));
    return out;
  }

  /// Reads a page. A user without an account has no buckets yet.
  private Page read(PageReader reader, PageReader.Source source) throws InterruptedException {
    try {
      return reader.read(scope, "", query.max(), source);
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Page.EMPTY;
      }
      throw failure;
    }
  }
}
