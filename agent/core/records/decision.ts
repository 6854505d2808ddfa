/**
 * What a gateway says on the ledger of a request that it has judged.
 *
 * @source docs/consent.md, "Requests"
 */
import { oneOf } from "../codec.ts";
import type { MemberId } from "../membership/address.ts";
import { fieldsOf, hexOf, MEMBER, plain } from "./form.ts";
import { SIGNING_KEY } from "./reader.ts";
import { INSTANT, SPAN, type Span } from "./span.ts";

/** By which somebody reads: its own records, a grant, or the street's terms for the Regulator. */
export const ACCESS_RULES = ["owner", "grant", "inquiry"] as const;

/** Codes a request is refused with; part of blocks. */
export const ACCESS_REFUSALS = [
  "ACCESS_UNSIGNED",
  "ACCESS_EXPIRED",
  "ACCESS_REPLAYED",
  "ACCESS_WRONG_METER",
  "ACCESS_WRONG_MICROGRID",
  "ACCESS_WRONG_GRID_ADMIN",
  "ACCESS_NOT_GRANTED",
  "ACCESS_WAITS",
  "ACCESS_REVOKED",
  "ACCESS_NO_REASON",
  "ACCESS_TOO_MANY",
] as const;

/** Tells the requests of one reader apart. */
export const REQUEST_ID_BYTES = 8;

/** One of {@link ACCESS_RULES}. */
export type AccessRule = (typeof ACCESS_RULES)[number];

/** One of {@link ACCESS_REFUSALS}. */
export type AccessRefusal = (typeof ACCESS_REFUSALS)[number];

/** The rule that allowed a request, or why none did. */
export type Outcome = AccessRule | AccessRefusal;

/** One judged request. */
export type Decision = {
  readonly request: string;
  /** The key that it names as its signer. */
  readonly reader: string;
  /** The meter that it names. */
  readonly owner: MemberId;
  readonly span: Span;
  readonly atSeconds: number;
  readonly outcome: Outcome;
};

/** Form of a decision. */
export const DECISION = fieldsOf<Decision>({
  request: hexOf(REQUEST_ID_BYTES),
  reader: SIGNING_KEY,
  owner: MEMBER,
  span: SPAN,
  atSeconds: INSTANT,
  outcome: plain(oneOf([...ACCESS_RULES, ...ACCESS_REFUSALS])),
});

/** @returns true when the request was allowed */
export function isAllowed(outcome: Outcome): outcome is AccessRule {
  return ACCESS_RULES.some((rule) => rule === outcome);
}
