/**
 * Warns about an option value such as `1.200`, which edso reads as 1.2 but which means 1200 in many countries. The
 * command still runs, because scripts may rely on it.
 */
import type { Command } from "commander";
import { thousandsWarnings } from "../../../input/numberTypo.ts";

/** Matches the options that take an amount of money, a price or an amount of energy. */
const TAKES_AMOUNT = /\b(amount|price|kWh)>$/;
/** These options refuse such a value or warn of it themselves. */
const CHECKED_BY_COMMAND = ["paid-in", "paid-out", "daily", "credit-limit", "standing-charge"];
/** Finds the number in a value such as `22:00-06:00=€1.200/kWh`. Three decimals are usual for cents. */
const NUMBER = /(?:^|=)[^\d.,=-]*(-?[\d.]+)(?!\s*(?:c|cts?|cents?)\b)[^\d=]*$/i;

/** Returns a warning for each ambiguous value that was given to the command. */
export function ambiguousAmounts(command: Command): readonly string[] {
  return command.options
    .filter((option) => TAKES_AMOUNT.test(option.flags) && !CHECKED_BY_COMMAND.includes(option.name()))
    .flatMap((option) => {
      const [flag = ""] = option.flags.split(/[, ]/);
      const values: string[] = [command.getOptionValue(option.attributeName()) ?? []].flat().map(String);
      // A grid meter has two readings, which a comma separates.
      const parts = option.flags.endsWith("kWh>") ? values.flatMap((text) => text.split(",")) : values;
      return parts.flatMap((text) => thousandsWarnings(flag, NUMBER.exec(text)?.[1] ?? ""));
    });
}
