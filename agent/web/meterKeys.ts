/** Reads the keys that an installer has typed for a meter, and tells from a failed read what is wrong with them. */
import { fromHex } from "../core/bytes.ts";
import { isAgentError } from "../core/errors.ts";
import type { MeterKey } from "../ports/commissioning.ts";
import { PageError } from "./pageError.ts";
import type { KeyState } from "./pageState.ts";

/** The drivers' reasons for refusing a telegram that concern its keys. */
const STATE_OF_REASON: ReadonlyMap<unknown, KeyState> = new Map([
  ["no-key", "missing"],
  ["wrong-key", "wrong"],
  ["no-authentication-key", "authentication-missing"],
  ["wrong-authentication-key", "authentication-wrong"],
  ["unauthenticated", "authentication-unused"],
]);

/**
 * Reads the encryption key from the first line, and the authentication key from the second if it has one.
 *
 * @throws PageError `PAGE_METER_KEY`, which does not contain the text
 */
export function typedMeterKey(text: string): MeterKey {
  const digits = text.replace(/[^\S\n]|[:-]/g, "").toLowerCase();
  const [, first, second] = /^([0-9a-f]{32})(?:\n([0-9a-f]{32})?)?$/.exec(digits) ?? [];
  if (first === undefined) throw new PageError("PAGE_METER_KEY");
  return { encryption: fromHex(first), authentication: second === undefined ? null : fromHex(second) };
}

/** Returns what a failed read says about the keys, or undefined if it failed for another reason. */
export function keyStateOf(error: unknown): KeyState | undefined {
  return isAgentError(error) ? STATE_OF_REASON.get(error.detail.why) : undefined;
}
