package org.martlet.common.fragment;

/// The answer to `GET last-scan`: when the garbage collector last checked all fragments of a device
/// in one policy, and left nothing open.
///
/// @param ended milliseconds since the epoch; 0 for never
/// @param fragments how many the device has now
public record LastScan(long ended, long fragments) {}
