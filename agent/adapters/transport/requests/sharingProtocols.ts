/** The libp2p protocols over which gateways share what is not in the ledger. */

export const SHARING_PROTOCOLS = {
  /** @source docs/reference/protocol/display-names.md */
  displayNames: "/edso/names/1",
  streetName: "/edso/street-name/1",
  /** @source docs/reference/protocol/mismatch-reports.md */
  mismatches: "/edso/mismatches/1",
  /** @source docs/reference/protocol/gateway-reports.md */
  gatewayReports: "/edso/gateway-reports/1",
  /** @source docs/reference/protocol/upload-notices.md */
  uploadNotices: "/edso/upload-notices/1",
  /** @source docs/reference/protocol/recovery-requests.md */
  recovery: "/edso/recovery/1",
} as const;
