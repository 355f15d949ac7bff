package org.martlet.cli.device;

/// Facts with their source.
///
/// @param source as a text: the server that answered, or that the device was read here
/// @param facts about the device or an object
record Answer<T>(String source, T facts) {}
