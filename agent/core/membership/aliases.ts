/**
 * Between what people write and what a ledger holds. In a street without a directory they are the same.
 *
 * @source docs/names.md, "Aliases"
 */

import type { Refusal } from "../verdict.ts";
import { ALIASES, aliasOf, type Directory, markOf } from "./directory.ts";
import type { Enrolment, EnrolmentBody } from "./enrolment.ts";

/** A street, as far as its reader knows its words. */
export type WithDirectory = { readonly directory?: Directory | undefined };

/** @param street any @param text of the ledger, or about it @returns it with words for the aliases that are known */
export function inWords({ directory }: WithDirectory, text: string): string {
  return directory === undefined ? text : text.replace(ALIASES, (alias) => directory.wordOf(alias) ?? alias);
}

/** @param street any @param refusal by one of its rules @returns it for people */
export function refusalInWords<Told extends Refusal>(street: WithDirectory, refusal: Told): Told {
  return refusal.detail === undefined ? refusal : { ...refusal, detail: inWords(street, refusal.detail) };
}

/** @param street any @param stated on its ledger @returns its word; null while that is not known here */
export function knownWord({ directory }: WithDirectory, stated: string): string | null {
  return directory === undefined || stated.match(ALIASES) === null
    ? stated
    : (directory.wordOf(stated) ?? null);
}

/** @param street any @param word that it knows from now on @returns what its ledger has for it @throws DirectoryError */
export function onLedger({ directory }: WithDirectory, word: string): string {
  directory?.learn([word]);
  return directory === undefined ? word : aliasOf(directory.key, word);
}

/** As {@link onLedger}. @param enrolled judged: its signature does not go with it */
export function enrolmentOnLedger({ directory }: WithDirectory, enrolled: Enrolment): Enrolment {
  directory?.learn(wordsOf(enrolled.body));
  return directory === undefined ? enrolled : aliased(directory.key, enrolled);
}

/** @param key of a directory @param enrolled in words @returns it with aliases, and without the signature that guesses could be tried on */
export function aliased(key: Uint8Array, { body }: Enrolment): Enrolment {
  return {
    body: { ...reworded(body, (word) => aliasOf(key, word)) },
    signature: markOf(key, body.publicKey),
  };
}

/** @param street any @param body as on its ledger @returns it for people, also with words that come later */
export function enrolmentInWords(street: WithDirectory, body: EnrolmentBody): EnrolmentBody {
  return street.directory === undefined ? body : reworded(body, (alias) => inWords(street, alias));
}

/** @param body any @returns what of it is personal */
export function wordsOf({ name, area, meters }: EnrolmentBody): readonly string[] {
  return [name, area, ...meters.map(({ serial }) => serial)];
}

/** @param value a state, a transaction or any part of one @returns the aliases that stand anywhere in it */
export function aliasesIn(value: unknown): readonly string[] {
  if (typeof value === "string") return value.match(ALIASES) ?? [];
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return [];
  return (value instanceof Map ? [...value.values()] : Object.values(value)).flatMap(aliasesIn);
}

function reworded(body: EnrolmentBody, other: (text: string) => string): EnrolmentBody {
  return {
    ...body,
    get name() {
      return other(body.name);
    },
    get area() {
      return other(body.area);
    },
    get meters() {
      return body.meters.map((meter) => ({ ...meter, serial: other(meter.serial) }));
    },
  };
}
