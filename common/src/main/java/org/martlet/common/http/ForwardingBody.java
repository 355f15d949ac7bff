package org.martlet.common.http;

/// A body with the length and trailers of another. Its chunks stay short unless it passes on
/// [#allowLongChunks].
public abstract class ForwardingBody implements Body {
  protected final Body source;

  protected ForwardingBody(Body source) {
    this.source = source;
  }

  @Override
  public long length() {
    return source.length();
  }

  @Override
  public Headers trailers() {
    return source.trailers();
  }

  @Override
  public void close() {
    source.close();
  }
}
