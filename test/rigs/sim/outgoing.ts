/** The messages and dependencies of a Byzantine member. */
import type { Draw } from "./draw.ts";
import type { Said } from "./gatewayWorld.ts";
import type { Lie } from "./lies.ts";
import type { SimStreet } from "./street.ts";

/** A message for some of the other gateways. */
export type Outgoing = {
  readonly said: Said;
  readonly wire: Uint8Array;
  /** Selects the recipients by their index. */
  readonly to: (place: number) => boolean;
  /** Overrides the network's delay. */
  readonly arrivesInMs?: number;
};

/** The dependencies of one member's Byzantine behaviours. */
export type LiarModules = {
  readonly street: SimStreet;
  readonly lies: readonly Lie[];
  readonly draw: Draw;
  /** Returns true if the member has this behaviour and uses it now. */
  readonly tells: (lie: Lie) => boolean;
};

/** Selects every gateway. */
export const TO_ALL = (): boolean => true;

/** The probability that a Byzantine member misbehaves when it can. */
export const LIE_SHARE = 0.7;
