/** The check of `edso verify` for any web page: one module that imports nothing and asks no network. */
export { checkProof } from "../../../core/ledger/proofs/checkProof.ts";
export { stepText } from "../../../core/ledger/proofs/stepText.ts";
