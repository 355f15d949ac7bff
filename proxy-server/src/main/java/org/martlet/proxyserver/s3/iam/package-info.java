/// Amazon's IAM API for users, access keys, groups and policies, in the caller's own account. It
/// only translates: `auth.manage` decides about rights, stores, and writes the audit log.
///
/// - Source: Amazon's "AWS Identity and Access Management API Reference".
@NullMarked
package org.martlet.proxyserver.s3.iam;

import org.jspecify.annotations.NullMarked;
