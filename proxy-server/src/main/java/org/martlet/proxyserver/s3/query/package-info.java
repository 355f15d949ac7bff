/// Amazon's Query protocol, which STS and IAM share: a form with an `Action` is sent to `/`, and
/// the response is XML. The actions are in `s3.sts` and `s3.iam`.
@NullMarked
package org.martlet.proxyserver.s3.query;

import org.jspecify.annotations.NullMarked;
