/**
 * Definitions of meters that are read over local HTTP. A definition lists the documents to request, and the
 * places of the values in them.
 *
 * A place is the name of a document followed by steps, all separated by dots:
 *
 * - a key of an object, or an index of a list
 * - `[key=text]` for the only entry of a list in which `key` has that value
 * - `?` for the only member of an object in which the remaining steps lead to a value
 * - `*` as the last step, for the sum of a list of numbers, or for a single number
 *
 * `{n}` stands for the channel, counted from 0, and `{name}` for the value of a variable.
 */
import type { MeterKind } from "./definition.ts";
import type { Quantity } from "./quantity.ts";

/** How a device announces itself in mDNS. */
export type HttpAnnouncement = {
  /** The service type, such as `_shelly._tcp`. */
  readonly service: string;
  /** A pattern for the instance name. */
  readonly name?: RegExp;
  /** Patterns for TXT entries, all of which must match. */
  readonly txt?: Readonly<Record<string, RegExp>>;
  /** With `https`, the device is read on port 443, whichever port it announces. */
  readonly scheme: "http" | "https";
};

/** One document to request. Of an XML document, only the first text of each element name is kept. */
export type HttpDocument = { readonly name: string; readonly path: string; readonly format?: "xml" };

/** A pattern for the value at a place. An absent value counts as empty text. */
export type HttpCondition = { readonly at: string; readonly is: RegExp };

/** One way to obtain a quantity. The first entry of a quantity whose places all hold a number applies. */
export type HttpValue = {
  readonly quantity: Quantity;
  /** The places whose numbers are added. */
  readonly sumOf: readonly string[];
  /** The value of 1 in the quantity's unit. It is negative if the device counts export as positive power. */
  readonly toUnit: number;
};

/** How a device asks for its password or token. */
export type HttpLogin = {
  readonly scheme: "basic" | "digest" | "bearer";
  /** A pattern for the refusal in any language, for a device that cannot be recognised without its password. */
  readonly refusal?: RegExp;
};

/** The definition of a meter that is read over HTTP. */
export type HttpDefinition = Omit<MeterKind, "maxRegistersPerRead" | "timing"> & {
  readonly kind: "http";
  /** Where the places and units of the values come from. */
  readonly source: string;
  /** Maximum time for all requests of one sample. */
  readonly timing: { readonly answerTimeoutMs: number };
  readonly announcements: readonly HttpAnnouncement[];
  /** The first document shows the kind of device, and the last one holds the counters. */
  readonly documents: readonly [HttpDocument, ...HttpDocument[]];
  /** Recognises the device in the first document. */
  readonly recognisedBy: HttpCondition;
  /** Null if the device has no password. */
  readonly login: HttpLogin | null;
  /** The cause and remedy if the device responds with status 403 because its API is off. */
  readonly whenDisabled?: string;
  /** The place of the model's name. */
  readonly modelAt?: string;
  /** The places of the serial number. The first that holds one applies. */
  readonly serialAt: readonly { readonly at: string; readonly isHexText?: true }[];
  /** The highest channel. The unit id selects the channel, from 1. */
  readonly channels: number;
  /** The place of each variable's value. */
  readonly variables?: Readonly<Record<string, string>>;
  /** What must hold for the counters to be valid, each with the cause and, after a colon, the remedy. */
  readonly requires: readonly (HttpCondition & { readonly otherwise: string })[];
  /** The device's own warnings that leave its counters readable, each in the same form. */
  readonly warnings?: readonly (HttpCondition & { readonly says: string })[];
  /** The step of the counters. */
  readonly stepWh: number;
  /** True if the owner can choose a coarser step, which then has to be inferred from the values. */
  readonly mayBeCoarser?: true;
  /** True if some of these meters have no export counter. Any other counter must be in every response. */
  readonly mayLackExport?: true;
  readonly values: readonly HttpValue[];
};

/** Returns the entry for a quantity that is the number at one place, or the sum of those at several. */
export function httpValue(quantity: Quantity, at: string | readonly string[], toUnit = 1): HttpValue {
  return { quantity, sumOf: typeof at === "string" ? [at] : at, toUnit };
}

/** Returns the entries for the power or the voltage of three phases, whose places differ by their labels. */
export function phaseValues(
  name: "activePower" | "voltage",
  labels: readonly [string, string, string],
  placeOf: (label: string) => string,
): readonly HttpValue[] {
  return (["L1", "L2", "L3"] as const).map((phase, at) =>
    httpValue(`${name}${phase}`, placeOf(labels[at] ?? "")),
  );
}
