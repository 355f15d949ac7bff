package org.martlet.jobs.restore;

import org.martlet.common.model.Timestamp;

/// A version was made current.
record Choice(Timestamp at, Timestamp version) {}
