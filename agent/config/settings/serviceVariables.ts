/** Lists the regional service's environment variables. They share a prefix with the gateway's `region` settings. */

/** No setting of a gateway may have one of these names, because one shell can start both programs. */
export const SERVICE_VARIABLES: readonly string[] = [
  "EDSO_REGION_API_URL",
  "EDSO_REGION_API_CA_FILE",
  "EDSO_REGION_TOKEN",
  "EDSO_REGION_TOKEN_FILE",
  "EDSO_REGION_DATA",
  "EDSO_REGION_DATABASE_URL",
  "EDSO_REGION_LISTEN",
  "EDSO_REGION_TLS_CERT",
  "EDSO_REGION_TLS_KEY",
  "EDSO_REGION_BEHIND_PROXY",
  "EDSO_REGION_METRICS_LISTEN",
  "EDSO_REGION_LOG_LEVEL",
];
