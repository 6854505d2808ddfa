/** Error codes of a gateway that uploads to a regional service. */

// biome-ignore format: a row a code
export const SENDER = {
  SENDER_ANSWER_FILE: { exit: 65, what: "the file is not a regional service's answer to this street", next: "use the file that `edso region upload` saved for this street" },
  SENDER_BAD_ANSWER: { what: "the server at `region.url` does not answer as a regional service does", next: "correct `region.url` in edso.yaml, then restart the agent" },
  SENDER_BLOCKS_MISSING: { what: "the regional service wants blocks that this gateway does not have", next: "set `region.url` on a gateway that has them; after an hour this gateway asks the service to accept the gap" },
  SENDER_CA_FILE: { what: "the CA certificate of the regional service cannot be read", next: "copy the certificate to the path in `region.caFile`, and let the user edso read it" },
  SENDER_CERTIFICATE: { what: "the certificate of the regional service is not trusted", next: "check the host name in `region.url`; if the region has its own CA, set `region.caFile` to its certificate" },
  SENDER_CLOCK: { what: "the certificate of the regional service is not valid at this gateway's time", next: "check the clock in `edso status`; if it is correct, ask the region's operator to renew the certificate" },
  SENDER_DNS: { what: "the host name of the regional service cannot be resolved", next: "check the spelling of `region.url`, and this gateway's internet connection" },
  SENDER_LEDGER: { exit: 74, what: "an upload cannot be built from this gateway's ledger", next: "run `edso ledger verify`; another gateway of the street uploads in the meantime if it has `region.url`" },
  SENDER_NOT_DEPLOYABLE: { what: "a regional service sent a transaction that is neither a policy nor a grid instruction", next: "ask the GridAdmin to submit it with `edso submit`" },
  SENDER_REFUSED: { what: "the regional service refuses this gateway's uploads", next: "give the reason in `edso status` to the region's operator; the agent keeps retrying" },
  SENDER_UNREACHABLE: { what: "the regional service cannot be reached", next: "check the internet connection and `region.url`; the agent keeps retrying, and sends the waiting blocks later" },
} as const;
