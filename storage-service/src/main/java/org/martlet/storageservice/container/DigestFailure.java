package org.martlet.storageservice.container;

/// A body whose MD5 is not the announced one. Both are in hexadecimal.
public final class DigestFailure extends Failure {
  private static final long serialVersionUID = 1;

  private final String announced;
  private final String computed;

  public DigestFailure(String announced, String computed) {
    super(Plain.WRONG_DIGEST);
    this.announced = announced;
    this.computed = computed;
  }

  public String announced() {
    return announced;
  }

  public String computed() {
    return computed;
  }
}
