/** The interface to evcc, an energy manager that charges cars and runs heating devices. */

/** What evcc's loadpoints could do with spare power, in whole W. */
export type EvccDemand = {
  readonly minW: number;
  readonly maxW: number;
  readonly powerW: number;
  /** The part of `minW` and `maxW` that evcc leaves unused. */
  readonly keptBackW?: number;
  /** The positions of the loadpoints that follow the surplus. */
  readonly parts: readonly number[];
  /** The longest enable delay among the loadpoints that are counting down, or 0. */
  readonly startDelaySeconds: number;
};

/** The outcome of one request. `demand` is null while no loadpoint follows the surplus. */
export type EvccAnswer =
  | {
      readonly kind: "read";
      readonly demand: EvccDemand | null;
      /** What evcc needs in order to use any surplus, and does not have. */
      readonly lacks?: "loadpoint" | "grid meter";
    }
  | { readonly kind: "failed"; readonly code: "EVCC_UNREACHABLE" | "EVCC_BAD_ANSWER"; readonly why: string };

/** Reads the state of one evcc. It changes nothing there. */
export interface Evcc {
  /** Never throws, and always ends within a few seconds. */
  read(): Promise<EvccAnswer>;
}
