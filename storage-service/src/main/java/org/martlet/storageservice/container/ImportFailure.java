package org.martlet.storageservice.container;

/// A request cannot be served now because its bucket is being imported. Clients repeat it.
public final class ImportFailure extends Failure {
  private static final long serialVersionUID = 1;

  private final boolean isDelay;

  private ImportFailure(String text, boolean isDelay) {
    super(Kind.UNAVAILABLE, text);
    this.isDelay = isDelay;
  }

  /// Nothing has failed: the request came too early.
  public static ImportFailure delay(String text) {
    return new ImportFailure(text, true);
  }

  /// The reason is only for the log: it names the source's address.
  public static ImportFailure ofSource() {
    return new ImportFailure(
        "The bucket is being imported, and its source cannot serve this request. Try again, or tell the cluster's operator.",
        false);
  }

  public boolean isDelay() {
    return isDelay;
  }
}
