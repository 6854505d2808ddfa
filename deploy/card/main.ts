/** The entry point of `npm run card`, which prepares one SD card after Raspberry Pi Imager has written it. */
import "../launch/requireNode.js";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { listGateway, SUPPORT_IDS } from "../../agent/app/support/supportIds.ts";
import { supportIdOf } from "../../agent/app/support/supportKeys.ts";
import { isAgentError } from "../../agent/core/errors.ts";
import { isExampleUrl } from "../bootPartition/values.ts";
import { DeployError, runProgram, usageError } from "../deployError.ts";
import { type CardPackage, DEFAULT_FOLDER, readCardPackage } from "../installer/installerFolder.ts";
import { refuseKeptOptions } from "../installer/keptOptions.ts";
import { BOARD_NAMES, rtcOf } from "./bootSettings.ts";
import { keepLabel, LABELS, labelText } from "./label.ts";
import { type PreparedCard, prepareCard } from "./prepareCard.ts";

const USAGE = "npm run card -- DRIVE [--board NAME …] [--folder DIR]";
const OPTIONS = { board: { type: "string", multiple: true }, folder: { type: "string" } } as const;

await runProgram(async () => {
  const { drive, folder, boards } = argumentsOf(process.argv.slice(2));
  const deb = await readCardPackage(folder);
  const card = await prepareCard(drive, deb, boards);
  const isNameTaken = await keepLabel(folder, card, Date.now());
  await keepSupportId(folder, card);
  console.log(summaryOf(card, deb, folder));
  for (const warning of card.warnings) console.error(warning);
  if (isExampleUrl(deb.updateUrl ?? ""))
    console.error(
      "Warning: the update URL is only an example. Correct it with `npm run package -- --url URL`,\nand prepare the card again.",
    );
  if (isNameTaken)
    console.error(
      `Warning: another card is also called ${card.hostName}, and each gateway needs its own name.\n` +
        "Unless this card replaces that one, write it again with a new name.",
    );
});

/** An earlier card of the same name stays listed, because it may be the one that keeps the name. */
async function keepSupportId(folder: string, { hostName, supportKey }: PreparedCard): Promise<void> {
  try {
    await listGateway(folder, { name: hostName, id: supportIdOf(supportKey) ?? "" }, "kept");
  } catch (error) {
    if (!isAgentError(error)) throw error;
    const what = `${join(folder, SUPPORT_IDS)} cannot be written`;
    const next = "correct that, and repeat the command; the card is prepared and keeps its code";
    const why = String(error.detail.why ?? error.detail.errno);
    throw new DeployError("CARD_NOT_WRITTEN", { what, why, next }, error);
  }
}

function summaryOf(card: PreparedCard, deb: CardPackage, folder: string): string {
  return [
    labelText(card),
    `Package      edso ${deb.version}, with ${deb.keyIds.length} update keys`,
    `Updates      ${deb.updateUrl ?? "from a file in the web UI, because there is no update address"}`,
    `Boards       ${card.boards.map(({ id }) => id).join(", ") || "none, which suits a USB adapter"}`,
    `Clock        ${rtcOf(card.boards) ? "a time server or the real-time clock (clock.trust: rtc)" : "a time server"}`,
    `Label        ${join(folder, LABELS)}`,
    "",
    `The card is prepared. Eject it, and write ${card.hostName} on it or on its case.`,
    "Then put it into the gateway, and connect the power.",
  ].join("\n");
}

function argumentsOf(args: readonly string[]): { drive: string; folder: string; boards: readonly string[] } {
  try {
    refuseKeptOptions(Object.keys(OPTIONS));
    const { values, positionals } = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
    const [drive, ...others] = positionals;
    if (drive === undefined || others.length > 0) throw new Error("name exactly one drive");
    const boards = values.board ?? [];
    const unknown = boards.find((name) => !BOARD_NAMES.includes(name));
    if (unknown !== undefined)
      throw new Error(`there is no board ${JSON.stringify(unknown)}; choose from ${BOARD_NAMES.join(", ")}`);
    // On Windows, `E:` alone means the current folder of that drive.
    const root = drive.replace(/^[a-z]:$/i, "$&\\");
    return { drive: resolve(root), folder: resolve(values.folder ?? DEFAULT_FOLDER), boards };
  } catch (error) {
    throw usageError(error, USAGE);
  }
}
