/** The codes of `edso support`, with which ssh reaches a gateway behind a closed router. */

// biome-ignore format: a row a code
export const SUPPORT = {
  SUPPORT_CLOSED: { exit: 69, what: "support is closed on this gateway, or the gateway is offline", next: "ask the household to select Open support for a day under My data, and try again after half a minute; if support is open, ask for the support ID that is shown there, and run `edso support add NAME ID`" },
  SUPPORT_GATEWAY_UNKNOWN: { exit: 68, what: "the installer's folder has no gateway of this name", next: "check the name, or ask the household for the support ID under My data, and run `edso support add NAME ID`" },
  SUPPORT_NAME_SHARED: { exit: 69, what: "several gateways of this name have opened support", next: "ask the household for the support ID under My data, and run `edso support add NAME ID` with a new name" },
  SUPPORT_NO_DHT: { exit: 69, what: "no node of the DHT responds", next: "connect this computer to a network that allows UDP over IPv4, and use the entry from `edso support config`" },
  SUPPORT_NO_PATH: { exit: 69, what: "the gateway was found, but no connection through the routers could be made", next: "try again from another network that is not a mobile one; in the gateway's own network, use its name in .local" },
};
