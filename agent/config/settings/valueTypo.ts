/** Recognises common typos in rejected values, so that the message can name the cause instead of the rule. */
import type { FaultAdvice } from "../../input/configError.ts";
import { numberTypo } from "../../input/numberTypo.ts";
import { oddCharacter } from "../../input/oddCharacter.ts";
import type { SettingSchema } from "./schema.ts";

/** Explains the typo in `text`, which was rejected for `setting`. Returns undefined if none is recognised. */
export function valueTypo(text: string, setting: SettingSchema | undefined): FaultAdvice | undefined {
  const types = [setting, ...(setting?.anyOf ?? [])].flatMap((one) => one?.type ?? []);
  const isNumber = types.includes("integer") || types.includes("number");
  const isWhole = types.includes("integer") || setting?.enum !== undefined;
  const typo = (isNumber ? numberTypo(text, isWhole, setting?.unit) : undefined) ?? oddCharacter(text);
  if (typo !== undefined) return { message: typo.message, fix: typo.fix };
  if (text !== text.trim()) return { message: "starts or ends with a space", fix: "remove the space" };
  if (types.includes("array") && setting?.items?.type === "string")
    return { message: "is a string, not a list", fix: "put it in [ ]" };
  const isQuoted = isNumber
    ? /^(-?\d{1,15}(\.\d{1,6})?|0x[\da-f]{1,8})$/i.test(text)
    : types.includes("boolean") && /^(true|false)$/i.test(text);
  return isQuoted && !types.includes("string")
    ? { message: `is the quoted string "${text}"`, fix: "remove the quotes" }
    : undefined;
}
