package org.martlet.proxyserver.admin;

/// The body of an error.
///
/// @param code that of an [ApiCode]; a newer proxy may have more
public record ApiError(String code, String message, String requestId) {}
