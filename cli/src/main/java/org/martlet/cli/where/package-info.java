/// `martlet where`, and its sheet.
@NullMarked
package org.martlet.cli.where;

import org.jspecify.annotations.NullMarked;
