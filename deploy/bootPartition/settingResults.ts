/**
 * Records which settings from edso.toml were applied and which were not. One failure does not affect the
 * other settings.
 */

import type { Placed } from "./cardSettings.ts";
import type { Fault, Refusal } from "./refusal.ts";

/** One setting that was applied. */
export type Applied = { readonly line: number | null; readonly what: string };

/** Collects the result of applying each setting. */
export class SettingResults {
  readonly applied: Applied[] = [];
  readonly refusals: Refusal[];

  /** Starts with the errors that were found before anything is applied. */
  constructor(refusals: readonly Refusal[]) {
    this.refusals = [...refusals];
  }

  /**
   * Applies one setting and records the result. Returns true if it was applied.
   *
   * @param wanted the setting, or null if it is not set
   * @param what a description of the setting for status.txt
   * @param apply applies the value, or returns the reason why it cannot
   */
  async try<T>(
    wanted: Placed<T> | null,
    what: string,
    apply: (value: T) => Promise<Fault | undefined> | Fault | undefined,
  ): Promise<boolean> {
    if (wanted === null) return false;
    const { line, value } = wanted;
    const holds = await this.guard(line, what, apply.bind(undefined, value));
    if (holds) this.applied.push({ line, what });
    return holds;
  }

  /**
   * Runs one step and records it only if it fails. Returns true if it succeeded.
   *
   * @param line the line of edso.toml that the step concerns, or null
   * @param what the text for status.txt if the step fails
   * @param work performs the step, or returns the reason why it cannot
   */
  async guard(
    line: number | null,
    what: string,
    work: () => Promise<Fault | undefined> | Fault | undefined,
  ): Promise<boolean> {
    const fault = await faultOf(async () => work());
    if (fault !== undefined) this.refusals.push({ line, what, ...fault });
    return fault === undefined;
  }
}

/** Converts an exception, such as a full disk or an unwritable folder, to a fault. */
async function faultOf(apply: () => Promise<Fault | undefined>): Promise<Fault | undefined> {
  try {
    return await apply();
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return {
      code: "CARD_NOT_APPLIED",
      why,
      next: "restart the gateway; if this happens again, keep this SD card, which holds the keys, and restore a backup on a new one",
    };
  }
}
