package org.martlet.e2e.chaos;

/// Both APIs of one proxy.
///
/// @param number from 1
record Gateway(int number, ProxyClient swift, S3Client s3) {
  static Gateway at(int number, String url) {
    return new Gateway(number, new ProxyClient(url), new S3Client(url));
  }
}
