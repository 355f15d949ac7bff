/// Every way to store bytes meets every service that deletes.
package org.martlet.e2e.collectors;
