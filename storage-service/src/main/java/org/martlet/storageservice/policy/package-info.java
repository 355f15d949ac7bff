/// The rules that a bucket's owner sets besides ACLs: a policy in Amazon's language
/// ([BucketPolicy]) and the public access block ([PublicAccessBlock]). [BucketRules] has both, as
/// stored with the container. An [IdentityPolicy] has the same language.
///
/// Pure: a [PolicyRequest] describes the request. `rights` applies the rules, for both APIs.
@NullMarked
package org.martlet.storageservice.policy;

import org.jspecify.annotations.NullMarked;
