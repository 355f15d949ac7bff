package org.martlet.e2e.chaos;

/// Both APIs of one proxy.
///
/// @param number from 1
record Gateway(int number, Wire wire, ProxyClient swift, S3Client s3, ProxyClient operator) {
  static Gateway at(int number, String url) {
    return at(number, new Wire(url), Credentials.OF_FILES);
  }

  static Gateway at(int number, Wire wire, Credentials keys) {
    return new Gateway(
        number,
        wire,
        new ProxyClient(wire, ProxyClient.ACCOUNT, Credentials.USER, keys.userKey()),
        new S3Client(wire, keys),
        new ProxyClient(wire, ProxyClient.ACCOUNT, Credentials.OPERATOR, keys.operatorKey()));
  }

  /// The same users at another proxy.
  Gateway at(int other, Wire there) {
    return new Gateway(other, there, swift.via(there), s3.via(there), operator.via(there));
  }
}
