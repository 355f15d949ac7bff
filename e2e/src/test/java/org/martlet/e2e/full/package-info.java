/// A cluster whose disks are full.
package org.martlet.e2e.full;
