/** What a running gateway tells of its office, its members and their contradictions, and what it takes of them. */
import * as z from "zod";
import { METER_ROLES, METER_SERIAL } from "../core/membership/enrolment.ts";
import { hash, type Told } from "./parts.ts";

/** The proof of office: how the term began, and whose signatures say so. */
export const mandateView = z.object({
  kind: z.enum(["genesis", "term-end", "recall"]),
  height: z.int(),
  round: z.int().nullable().describe("The round the recall mandated; null unless `recall`."),
  signedBy: z
    .array(z.string())
    .describe("Names of the voters that signed the recall; empty unless `recall`."),
});
export type MandateView = Told<typeof mandateView>;

/** One place in the order of the candidates. */
export const candidateView = z.object({
  name: z.string(),
  ballots: z.int(),
  absent: z.int().describe("Certificates on end, as blocks embed them, that it had no part in."),
  place: z.enum(["incumbent", "candidate", "term-over", "named-by-evidence"]),
});
export type CandidateView = Told<typeof candidateView>;

/** `GET /api/v1/dso` */
export const dsoView = z.object({
  schema: z.literal("edso.dso/1"),
  office: z
    .object({
      name: z.string(),
      term: z.int(),
      blocksInTerm: z.int().describe("Blocks of the term so far, and after how many it ends."),
      termMax: z.int(),
      sinceHeight: z.int(),
      mandate: mandateView,
    })
    .nullable()
    .describe("Null before the first block."),
  candidates: z.array(candidateView).describe("Who holds the office at the next height, round by round."),
  ownBallot: z.string().nullable().describe("Whom this gateway has chosen in this term; null for nobody."),
  withoutVote: z
    .array(z.object({ name: z.string(), because: z.enum(["guest", "suspended"]) }))
    .describe("Members without a vote, and why."),
  pending: z
    .object({ change: z.string(), activeAt: z.int() })
    .nullable()
    .describe("A change of the roster on its way; null for none."),
  nextAdminSequence: z.int().describe("Sequence that the GridAdmin's next transaction has to carry."),
});
export type DsoView = Told<typeof dsoView>;

/** One entry of `GET /api/v1/evidence`: a member's newest contradiction. */
export const evidenceView = z.object({
  schema: z.literal("edso.evidence/1"),
  offender: z.string(),
  kind: z.enum(["votes", "readings"]),
  place: z.int().describe("Height of the votes, or interval of the readings."),
  provenAt: z.int().describe("Height of the block that holds it, and who reported it."),
  reportedBy: z.string(),
  digests: z.tuple([hash, hash]).describe("Digests of the two statements."),
});
export type EvidenceView = Told<typeof evidenceView>;

/** A transaction that waits for a block: the answer to `POST /api/v1/transactions` and `/api/v1/ballot`. */
export const transactionView = z.object({
  schema: z.literal("edso.transaction/1"),
  id: hash,
  signer: z.string(),
  sequence: z.int(),
  kind: z.string(),
});
export type TransactionView = Told<typeof transactionView>;

/** Whom this gateway chooses in this term: the body of `POST /api/v1/ballot`. */
export const ballotRequest = z.object({
  candidate: z.string().nullable().describe("Name or address of a voter; null takes the ballot back."),
});
export type BallotRequest = Told<typeof ballotRequest>;

const registersWh = z.array(z.int().min(0)).min(1).max(2);

/** What an installer says of a swap: the body of `POST /api/v1/meters/swap`. */
export const swapRequest = z.object({
  role: z.enum(METER_ROLES),
  oldSerial: z.string().regex(METER_SERIAL),
  newSerial: z.string().regex(METER_SERIAL),
  oldEndWh: registersWh.describe("Whole Wh, import before export."),
  newStartWh: registersWh,
});
export type SwapRequest = Told<typeof swapRequest>;
