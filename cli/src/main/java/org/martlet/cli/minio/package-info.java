/// Reads the archives that MinIO exports and the settings of S3 buckets, and says what they are in
/// Martlet's terms. It sends no requests: `martlet import` is in `declare`.
///
/// What has no counterpart is narrowed or left out, and each time the caller gets a note in words.
@NullMarked
package org.martlet.cli.minio;

import org.jspecify.annotations.NullMarked;
