package org.martlet.control.bench;

/// What one server could send to another, by the protocol and the TLS that objects use.
public record LinkSpeed(long bytesPerSecond, long roundTripMicros) {}
