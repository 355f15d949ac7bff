package org.martlet.remote;

/// Another store that has been tried, with what was found out about it.
///
/// @param endpoint S3's root, or the storage URL of Swift's account
/// @param region for which S3's requests are signed at first; empty for Swift
public record Remote(RemoteKind kind, String endpoint, String region, RemoteAccess access) {}
