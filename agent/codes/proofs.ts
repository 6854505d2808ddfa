/** Error codes for proofs and light nodes. */

const DO_NOT_TRUST =
  "do not trust anything in the file; ask for it again, in a zip archive or on a USB stick";

// biome-ignore format: a row a code
export const PROOFS = {
  GENESIS_OUTDATED: { exit: 65, what: "this genesis is older than a recovery that took place before the block", next: "get the street's latest genesis.cbor from someone you trust" },
  LIGHT_DAMAGED: { exit: 65, what: "a file of the light node is damaged or belongs to a different genesis", next: "specify the genesis that the light node was following, or start again in an empty directory" },
  LIGHT_FORKED: { exit: 65, what: "the voters have signed a block that differs from the one that the light node has seen", next: "keep the light node's directory and any proofs as evidence of the fork, and tell the GridAdmin and the Regulator" },
  LIGHT_NO_BLOCK: { exit: 69, what: "the light node has not seen a block at that height", next: "let `edso light` catch up; for blocks that were pruned before it started, verify without --light" },
  LIGHT_NO_RECORD: { exit: 69, what: "the light node has no pointer to a record with that CID", next: "let `edso light` catch up, and list the CIDs with `edso records find`; an erased or expired record has no pointer" },
  LIGHT_REFUSED: { exit: 65, what: "the gateway sent data that the street's voters have not signed, or omitted blocks", next: "check that the gateway belongs to this street, or follow a different gateway; if all gateways have pruned those blocks, start again in an empty directory" },
  LIGHT_UNANSWERED: { exit: 69, what: "the gateway did not send any block headers", next: "check the address, that the gateway's release supports `edso light`, and that you use the key that `edso owner key NAME --light` prints on that gateway" },
  OCMF_NOT_OWN: { exit: 65, what: "this gateway does not read that meter", next: "run the command on the gateway that has the meter in its configuration and signed its readings" },
  PROOF_FACT: { exit: 65, what: "a value in the proof does not match its block", next: DO_NOT_TRUST },
  PROOF_NO_FACT: { exit: 66, what: "the ledger has no such entry to prove", next: "list the entries and intervals with `edso statement`, or the records with `edso records list`; a new entry must be in a block before it can be proved" },
  PROOF_OTHER_STREET: { exit: 65, what: "the proof belongs to a different street, or to a block that was discarded in a recovery", next: "check that --genesis is the genesis of the street that the proof came from" },
  PROOF_SIGNATURE: { exit: 65, what: "the block contains data that the household's gateway did not sign", next: "keep the file and tell the GridAdmin; honest voters would not have approved such a block" },
  PROOF_TOO_LONG: { exit: 64, what: "the proof would be too large", next: "create one proof per month, using --from and --to" },
  PROOF_UNDECIDED: { exit: 65, what: "the block in the proof is not certified by the street's voters", next: DO_NOT_TRUST },
  PROOF_UNREADABLE: { exit: 65, what: "the file is not a proof, is damaged, or was created by a newer release", next: "ask for it again, in a zip archive or on a USB stick; if the error persists, update edso" },
  PROOF_VOTERS: { exit: 65, what: "the voters in the proof cannot be traced back to the genesis", next: DO_NOT_TRUST },
} as const;
