/** Asks where a new site keeps its second copy. */

import { usageError } from "../../app/failures/appError.ts";
import { SECOND_COPIES, type SecondCopy } from "../../config/settings/secondCopy.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";

const MEANINGS: Readonly<Record<SecondCopy, string>> = {
  witness: "a second gateway holds it",
  stick: "a USB stick that stays plugged into this gateway holds it",
  none: "each run of bills hands you a backup; a failed SD card loses what you entered since",
};
const STEPS: Readonly<Record<SecondCopy, string>> = {
  witness: "add the witness: see docs/guides/recovery.md#add-a-witness",
  stick: "plug a USB stick with FAT32 or exFAT into this gateway",
  none: "keep the backup that each run of bills hands you, away from this gateway",
};

/** The question has no default. A script is not asked, and leaves the choice open. */
export async function askSecondCopy(terminal: Terminal): Promise<SecondCopy | undefined> {
  if (terminal.isAttended !== true) return undefined;

  const choices = SECOND_COPIES.map((one) => `  ${one.padEnd(8)} ${MEANINGS[one]}\n`).join("");
  terminal.error(wrapped(`SD cards fail, so a site needs a second copy.\n${choices}`, terminal.columns));
  const { text } = await terminal.ask("Witness, stick or none? ", "shown");
  const answer = text.trim().toLowerCase();
  const choice = SECOND_COPIES.find((one) => answer !== "" && one.startsWith(answer));
  if (choice !== undefined) return choice;
  throw usageError(
    `invalid answer ${JSON.stringify(text)}`,
    "answer witness, stick or none, or use --second-copy; nothing was written",
  );
}

/** Says what the manager has to do for the second copy. */
export function secondCopyStep(choice: SecondCopy | undefined): string {
  if (choice !== undefined) return STEPS[choice];
  return "choose a witness or a USB stick for the second copy: see docs/guides/building.md#5-keep-a-second-copy";
}
