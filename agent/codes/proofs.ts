/** The codes of proofs and light nodes. */

const BELIEVE_NOTHING = "believe nothing of it; ask for the file again, in a zip archive or on a stick";

// biome-ignore format: a row a code
export const PROOFS = {
  GENESIS_OUTDATED: { exit: 65, what: "this genesis does not know the recovery that the block comes after", next: "get the street's newest genesis.cbor from somebody you trust" },
  LIGHT_DAMAGED: { exit: 65, what: "a file of the light node is damaged, or of another genesis", next: "name the genesis that it followed; else follow the street anew, into an empty directory" },
  LIGHT_FORKED: { exit: 65, what: "voters have signed another block than the light node has seen", next: "keep the light node's directory and any proof: they show two histories; tell the GridAdmin and the Regulator" },
  LIGHT_NO_BLOCK: { exit: 69, what: "the light node has not seen a block of that height", next: "let `edso light` catch up; what was dropped before it began is checked without --light" },
  LIGHT_REFUSED: { exit: 65, what: "the gateway gave what the street's voters have not signed, or left blocks out", next: "check that it is of this street, else follow another gateway; where all have dropped those blocks, begin in an empty directory" },
  LIGHT_UNANSWERED: { exit: 69, what: "the gateway gave no headers", next: "check the address, that its release has `edso light`, and the key that `edso owner key NAME --light` prints there" },
  OCMF_NOT_OWN: { exit: 65, what: "this gateway does not read that meter", next: "run it on the gateway that has the meter in its configuration and signed its readings" },
  PROOF_FACT: { exit: 65, what: "a fact in the proof is not as its block has it", next: BELIEVE_NOTHING },
  PROOF_NO_FACT: { exit: 66, what: "the ledger holds nothing of that to prove", next: "`edso statement` lists lines and intervals, `edso records list` records; what is new needs its block first" },
  PROOF_OTHER_STREET: { exit: 65, what: "the proof is of another street, or of a block that a recovery gave up", next: "check that --genesis names the genesis of the street that it came from" },
  PROOF_SIGNATURE: { exit: 65, what: "the block holds what the household's gateway has not signed", next: "keep the file and tell the GridAdmin: honest voters decide no such block" },
  PROOF_TOO_LONG: { exit: 64, what: "the proof would be too long", next: "prove one month at a time, with --from and --to" },
  PROOF_UNDECIDED: { exit: 65, what: "the street's voters have not decided the proof's block", next: BELIEVE_NOTHING },
  PROOF_UNREADABLE: { exit: 65, what: "the file is no proof, is damaged, or is of a newer release", next: "ask for it again, in a zip archive or on a stick; if that is the same, update edso" },
  PROOF_VOTERS: { exit: 65, what: "the proof's voters do not follow from the genesis", next: BELIEVE_NOTHING },
} as const;
