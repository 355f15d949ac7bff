package org.martlet.storageservice.hashes;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;

/// A page of [S3Rows] with its ETags opened, a group at a time.
final class OpenedS3Rows implements ProducedBody.Source {
  private final BlockingBody page;
  private final InputStream in;
  private final HashOpener hashes;
  private boolean ended;

  OpenedS3Rows(Body page, HashOpener hashes) {
    this.page = new BlockingBody(page);
    this.in = this.page.stream();
    this.hashes = hashes;
  }

  @Override
  public byte[] produce() throws IOException {
    if (ended) {
      return new byte[0];
    }
    List<S3Row> rows = new ArrayList<>();
    ended = !S3Rows.readGroup(in, row -> rows.add(row.withEtag(hashes.openForS3(row.etag()))));
    return ended ? S3Rows.end() : S3Rows.group(rows);
  }

  @Override
  public void close() {
    page.close();
  }
}
