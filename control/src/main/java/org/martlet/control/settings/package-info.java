/// Settings that belong to the cluster. Its layout carries them, sealed; each machine checks them,
/// keeps a copy beside its own files, and reports what is in force (ADR 79).
@NullMarked
package org.martlet.control.settings;

import org.jspecify.annotations.NullMarked;
