/// The terminal: colours, a screen that is drawn again, and values of options.
///
/// Not here: tables, and numbers in words (`control.operator`).
@NullMarked
package org.martlet.cli.terminal;

import org.jspecify.annotations.NullMarked;
