/// Multipart uploads of the S3 API: [MultipartUploads] changes them, [UploadCompletion] turns them
/// into objects, [UploadLists] shows them, [PartReads] reads objects part by part.
///
/// [org.martlet.storageservice.Uploads] stores uploads and their parts.
@NullMarked
package org.martlet.proxyserver.s3.multipart;

import org.jspecify.annotations.NullMarked;
