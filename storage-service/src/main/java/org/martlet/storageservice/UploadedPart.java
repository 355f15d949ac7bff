package org.martlet.storageservice;

import org.martlet.common.http.Headers;

/// A part of an upload, as last stored.
///
/// @param number from 1
/// @param etag the MD5 of its bytes, in hexadecimal; with SSE-C other digits of that length
/// @param size bytes
/// @param modified when it was stored, in seconds since the epoch
/// @param facts further attributes that the API stores with it, under the API's names
public record UploadedPart(int number, String etag, long size, long modified, Headers facts) {}
