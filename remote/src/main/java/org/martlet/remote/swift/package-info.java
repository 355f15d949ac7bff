/// Reads a store by Swift's API, with a token of TempAuth or Keystone.
@NullMarked
package org.martlet.remote.swift;

import org.jspecify.annotations.NullMarked;
