/** Decides through which nodes a gateway enters the DHT. No other source file names a public node. */

/**
 * The nodes that the makers of HyperDHT run. The address before each name is tried first, so that they work without DNS.
 *
 * @source hyperdht 6.34.0, lib/constants.js
 */
const PUBLIC_NODES = [
  "88.99.3.86@node1.hyperdht.org:49737",
  "142.93.90.113@node2.hyperdht.org:49737",
  "138.68.147.8@node3.hyperdht.org:49737",
];

/** The Node.js that the Debian package includes. */
export const PACKAGED_NODE = "/usr/lib/edso/bin/node";

/**
 * Returns the configured nodes, or else the default. Only the Debian package has a default. A test, rig or demo that
 * runs from a checkout therefore cannot reach the public DHT, even if it forgets to name its own nodes.
 *
 * @param runtime the path of the Node.js that runs this program
 */
export function bootstrapNodesOf(
  configured: readonly string[] | undefined,
  runtime: string = process.execPath,
): readonly string[] {
  return configured ?? (runtime === PACKAGED_NODE ? PUBLIC_NODES : []);
}
