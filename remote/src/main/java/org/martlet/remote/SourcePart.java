package org.martlet.remote;

import java.util.Map;

/// A part of a multipart upload.
///
/// @param checksums as in [SourceVersion.S3#checksums], where the source tells them
public record SourcePart(long size, Map<String, String> checksums) {}
