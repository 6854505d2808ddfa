/** Keeps the installer's choices in session storage. Codes and passphrases are never among them. */

import { type ReadonlySignal, signal } from "@preact/signals";
import type { PriceTexts } from "../prices/priceInput.ts";
import type { Binding } from "../shared/fields.tsx";

/** The installer's settings for one meter. The wizard's suggestion applies where a field is absent. */
export type MeterDraft = {
  readonly role?: string;
  readonly fuel?: string;
  readonly kind?: string;
  readonly serial?: string;
  readonly invert?: boolean;
  readonly feedIn?: string;
};

/** The installer's choices. They are kept in session storage, so they survive a reload on this device. */
export type Draft = {
  /** Whether this is a new gateway, or takes the place of another with or without its backup. */
  readonly start: "new" | "restore" | "replace";
  readonly home: string;
  /** The member name as it was typed, or null if it follows from `home`. */
  readonly shortName: string | null;
  /** True once the installer has chosen to continue although the clock is not set. */
  readonly isClockPutOff: boolean;
  /** Null until it is chosen. The ledger pays no export above the rating, so no value is preset. */
  readonly connectionW: number | null;
  readonly openPort: boolean;
  readonly meters: Readonly<Record<string, MeterDraft>>;
  readonly address: string;
  /** True while the installer edits a household that was already saved. */
  readonly isChanging: boolean;
  readonly street: "join" | "invited" | "begin" | null;
  readonly streetName: string;
  readonly mode: "grid-tied" | "islanded" | null;
  /** The required majority, such as `2/3`. Empty if the holder of the admin key decides. */
  readonly share: string;
  /** The length of an interval in seconds. Empty for the usual length. */
  readonly interval: string;
  /** Empty for no records, `0` for records alone, or the days of the Regulator's right of inquiry. */
  readonly records: string;
  readonly regulatorKey: string;
  /** The days for which the homes keep the blocks. Empty for the time that the wizard proposes. */
  readonly keepDays: string;
  /** The answer to the question whether the homes share one router, or null before it is given. */
  readonly sharesRouter: boolean | null;
  /** False if the household declines automatic connections where the wizard recommends them. */
  readonly wantsAutomatic: boolean;
  /** True once the installer has finished adding homes. */
  readonly isEverybodyIn: boolean;
  /** The price fields that were edited, or null if none has been edited on this device. */
  readonly prices: PriceTexts | null;
  /** True once the gateway has accepted the prices, or the installer has put them off. */
  readonly arePricesChosen: boolean;
};

type TextName = { [Name in keyof Draft]: string extends Draft[Name] ? Name : never }[keyof Draft];

const DRAFT = "edso-draft";
const NOTHING_DECIDED: Draft = {
  start: "new",
  home: "",
  shortName: null,
  isClockPutOff: false,
  connectionW: null,
  openPort: false,
  meters: {},
  address: "",
  isChanging: false,
  street: null,
  streetName: "",
  mode: null,
  share: "",
  interval: "",
  records: "",
  regulatorKey: "",
  keepDays: "",
  sharesRouter: null,
  wantsAutomatic: true,
  isEverybodyIn: false,
  prices: null,
  arePricesChosen: false,
};

const current = signal<Draft>({ ...NOTHING_DECIDED, ...storedDraft() });
export const draft: ReadonlySignal<Draft> = current;

export function updateDraft(part: Partial<Draft>): void {
  current.value = { ...current.value, ...part };
  try {
    sessionStorage.setItem(DRAFT, JSON.stringify(current.value));
  } catch {
    // Without session storage, the draft is lost on reload.
  }
}

/** Connects a field to one text of the draft. */
export function bindDraft(name: TextName, id: string = name): Binding {
  return { id, value: current.value[name] ?? "", onChange: (text) => updateDraft({ [name]: text }) };
}

function storedDraft(): Partial<Draft> {
  try {
    return JSON.parse(sessionStorage.getItem(DRAFT) ?? "{}");
  } catch {
    return {};
  }
}
