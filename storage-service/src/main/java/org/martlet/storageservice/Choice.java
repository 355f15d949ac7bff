package org.martlet.storageservice;

import org.martlet.common.model.Timestamp;

/// A version was made current.
public record Choice(Timestamp at, Timestamp version) {}
