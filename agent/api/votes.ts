/** What a running gateway tells of its street's proposals and decisions, and takes as its household's word. */
import * as z from "zod";
import { MAX_COINS, MAX_PRICE } from "../core/codec.ts";
import { PROPOSAL_OUTCOMES } from "../core/council/council.ts";
import { MAX_DENOMINATOR } from "../core/membership/constitution.ts";
import { PRICINGS, SPLITS } from "../core/membership/policy.ts";
import type { Verdict } from "../core/verdict.ts";
import { type Call, toldAs } from "./call.ts";
import { type TransactionView, transactionView } from "./governance.ts";
import type { Told } from "./parts.ts";

const MEMBER_MOTIONS = ["revoke", "reinstate", "critical", "ordinary", "stop", "resume"] as const;
/** An enrolment in base64, and what surrounds it. */
const MAX_PROPOSAL_BYTES = 6_144;

const within = (least: bigint, most: bigint) =>
  z
    .string()
    .regex(/^(0|-?[1-9]\d{0,18})$/, { abort: true })
    .refine((text) => least <= BigInt(text) && BigInt(text) <= most);

/** Only those that are named; null leaves it to the policy. */
const bylawsView = z
  .strictObject({
    pricing: z.enum(PRICINGS).nullable(),
    split: z.enum(SPLITS).nullable(),
    price: within(-MAX_PRICE, MAX_PRICE).nullable().describe("Micro-coins per kWh."),
    fee: within(0n, MAX_PRICE).nullable().describe("Micro-coins per kWh."),
    credit: within(0n, MAX_COINS).nullable().describe("Micro-coins."),
  })
  .partial();
export type BylawsView = Told<typeof bylawsView>;

const part = z.int().min(0).max(MAX_DENOMINATOR);
const constitutionView = z.object({
  share: z.tuple([part, part]).describe("Numerator and denominator."),
  period: z.int().min(0).describe("Intervals for which a proposal is open."),
});

const motionView = z.object({
  kind: z.string().describe("As in a proposal that is posted."),
  what: z.string().describe("In a few English words."),
  member: z.string().nullable().describe("Whom it is about."),
  enrolment: z
    .object({ name: z.string(), address: z.string(), connectionRatingW: z.int() })
    .nullable()
    .describe("Of the key that is to join: compare the address with what its owner tells you."),
  bylaws: z.object(bylawsView.shape).nullable(),
  constitution: constitutionView.nullable(),
});
export type MotionView = Told<typeof motionView>;

const asked = {
  number: z.int(),
  proposer: z.string().nullable().describe("Null for the GridAdmin."),
  motion: motionView,
  needed: z.int(),
};

/** How a proposal ended. */
export const decisionView = z.object({
  ...asked,
  outcome: z.enum(PROPOSAL_OUTCOMES),
  at: z.int().describe("The first interval after its block."),
  yes: z.int(),
  no: z.int(),
});
export type DecisionView = Told<typeof decisionView>;

const proposalView = z.object({
  ...asked,
  ends: z.int().describe("The first interval in which it is not open any more."),
  yes: z.array(z.string()),
  no: z.array(z.string()),
  own: z.enum(["yes", "no"]).nullable().describe("This household's vote, also while it waits for a block."),
});
export type ProposalView = Told<typeof proposalView>;

/** `GET /api/v1/votes` */
export const votesView = z.object({
  schema: z.literal("edso.votes/1"),
  intervalMs: z.int(),
  nextInterval: z.int(),
  constitution: constitutionView,
  households: z.array(z.string()).describe("That have a vote."),
  needed: z.int(),
  bylaws: z
    .array(z.object({ from: z.int(), what: z.string(), bylaws: z.object(bylawsView.shape) }))
    .describe("Those in force, then those to come."),
  critical: z.array(z.string()),
  mostCritical: z.int(),
  stopped: z.array(z.object({ member: z.string(), isConfirmed: z.boolean() })),
  waiting: z.array(motionView).describe("Own proposals that no block has yet."),
  open: z.array(proposalView),
  decided: z.array(decisionView).describe("The newest few, newest first."),
});
export type VotesView = Told<typeof votesView>;

/** What the status tells of it. */
export const ownVoteView = z.object({
  due: z.array(z.int()).describe("Open proposals that this household has yet to vote on."),
  isStopped: z.boolean().describe("Its key was reported stolen."),
});
export type OwnVoteView = Told<typeof ownVoteView>;

const member = z.string().max(256).describe("Name or address.");
const enrolmentFile = z.base64().describe("The bytes of `enrolment.cbor`.");

const proposalRequest = z
  .discriminatedUnion("kind", [
    z.strictObject({ kind: z.literal("bylaws"), bylaws: bylawsView }),
    z.strictObject({ kind: z.literal("admit"), enrolment: enrolmentFile, isGuest: z.boolean().optional() }),
    z.strictObject({ kind: z.literal("rekey"), member, enrolment: enrolmentFile }),
    z.strictObject({ kind: z.enum(MEMBER_MOTIONS), member }),
    z.strictObject({ kind: z.literal("share"), constitution: constitutionView }),
  ])
  .meta({ type: "object" });
export type ProposalRequest = Told<typeof proposalRequest>;

const voteRequest = z.strictObject({ number: z.int().min(0), isYes: z.boolean() });
export type VoteRequest = Told<typeof voteRequest>;

/** What the local API asks of the agent about votes; each transaction is durable when it is told of. */
export interface VotesApi {
  votes(): Promise<Verdict<VotesView>>;
  /** @throws ServiceError `TRANSACTIONS_WAITING`, `TRANSACTION_NOT_DURABLE` */
  propose(request: ProposalRequest): Promise<Verdict<TransactionView>>;
  /** @throws as {@link VotesApi.propose} */
  vote(request: VoteRequest): Promise<Verdict<TransactionView>>;
}

/** Its part of the table of calls. */
export const VOTE_CALLS: {
  readonly votes: Call<void, VotesView>;
  readonly propose: Call<ProposalRequest, TransactionView>;
  readonly vote: Call<VoteRequest, TransactionView>;
} = {
  votes: {
    method: "GET",
    path: "/api/v1/votes",
    says: "What the households have decided, and what is proposed.",
    asked: { in: "nothing" },
    answer: toldAs(votesView),
  },
  propose: {
    method: "POST",
    path: "/api/v1/proposal",
    says: "Proposes something to the street, and votes for it.",
    asked: {
      in: "json",
      schema: proposalRequest,
      maxBytes: MAX_PROPOSAL_BYTES,
      refusal: {
        code: "API_BAD_PROPOSAL",
        message: "a proposal is a kind with its bylaws, member, enrolment or constitution, and nothing else",
      },
    },
    answer: toldAs(transactionView),
  },
  vote: {
    method: "POST",
    path: "/api/v1/vote",
    says: "Casts this household's vote on a proposal.",
    asked: {
      in: "json",
      schema: voteRequest,
      maxBytes: 128,
      refusal: { code: "API_BAD_VOTE", message: 'a vote is {"number": 1, "isYes": true}' },
    },
    answer: toldAs(transactionView),
  },
};
