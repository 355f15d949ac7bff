package org.martlet.storageservice.large;

/// One piece of a dynamic large object, as the container lists it.
///
/// @param name the object's name
/// @param bytes its size
/// @param hash its ETag
public record Segment(String name, long bytes, String hash) {}
