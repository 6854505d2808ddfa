/**
 * Motions and decisions in the form shown to people and scripts, with names instead of keys and amounts as
 * decimal strings.
 */

import type { Bylaws } from "../../council/bylaws.ts";
import type { Resolution } from "../../council/council.ts";
import { type Motion, subjectOf } from "../../council/motion.ts";
import type { Currency } from "../../market/coins.ts";
import type { MemberId } from "../../membership/address.ts";
import { resolveAliases, type WithDirectory } from "../../membership/aliases.ts";
import { enrolledMember } from "../../membership/enrolment.ts";
import { motionText } from "./transactionText.ts";

type NameOf = (id: MemberId) => string;

/**
 * Describes a motion. Fields that do not apply to its kind are null.
 *
 * @param street resolves the name of a household that is to be admitted
 */
export function motionFacts(motion: Motion, nameOf: NameOf, street: WithDirectory, currency: Currency) {
  const asked = motion.kind === "roster" ? motion.change : motion;
  const subject = subjectOf(motion);
  const body = "enrolment" in asked ? asked.enrolment.body : null;
  return {
    kind: asked.kind,
    what: resolveAliases(street, motionText(motion, nameOf, currency)),
    member: subject && nameOf(subject),
    enrolment: body && {
      name: resolveAliases(street, body.name),
      address: enrolledMember(body),
      connectionRatingW: body.connectionRatingW,
    },
    bylaws: motion.kind === "bylaws" ? bylawFacts(motion.changes) : null,
    constitution: motion.kind === "share" ? motion.constitution : null,
  };
}

/** Like {@link motionFacts}, with the outcome and the vote count. */
export function decisionFacts(
  { proposer, motion, enacted: _, ...counted }: Resolution,
  nameOf: NameOf,
  street: WithDirectory,
  currency: Currency,
) {
  return {
    ...counted,
    proposer: proposer && nameOf(proposer),
    motion: motionFacts(motion, nameOf, street, currency),
  };
}

/** Returns the bylaws with their amounts as decimal strings. */
export function bylawFacts({ price, fee, credit, ...choices }: Partial<Bylaws>) {
  const digits = (amount: bigint | null) => amount?.toString() ?? null;
  return {
    ...choices,
    ...(price !== undefined && { price: digits(price) }),
    ...(fee !== undefined && { fee: digits(fee) }),
    ...(credit !== undefined && { credit: digits(credit) }),
  };
}
