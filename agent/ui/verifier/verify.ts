/**
 * Provides the verification of `edso verify` to any web page, as one self-contained module that uses no
 * network.
 */
export { checkProof } from "../../core/ledger/proofs/checkProof.ts";
export { stepText } from "../../core/ledger/proofs/stepText.ts";
