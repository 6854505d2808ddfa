/** Error codes of the prices and grid instructions that a region deploys to its streets. */

// biome-ignore format: a row a code
export const REGION_STEERING = {
  DEPLOYMENT_INVALID: { exit: 65, what: "a policy, a grid instruction or a signature does not fit its deployment", next: "repeat the command; if the error remains, use the same release of edso as the service" },
  DEPLOYMENT_NO_STREET: { exit: 65, what: "none of the chosen streets can take this, so nothing is sent to them", next: "change the options or the keys, as the reason for each street suggests" },
  DEPLOYMENT_SELECTION: { exit: 66, what: "an area or a name does not identify streets of the region", next: "check the name in the region's list of streets" },
  DEPLOYMENT_UNKNOWN: { exit: 66, what: "the region has no such deployment", next: "`edso region deployments` lists the numbers" },
} as const;
