/**
 * The entry point of `npm run lint:firmware [-- FOLDER --board ID --json]`. It checks config.txt and
 * cmdline.txt on the boot partition that is mounted at FOLDER, or by default edso's own files. The exit
 * status is 78 if there is an error, and 0 if there are only warnings.
 */
import { statSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { BOARDS, type Board } from "./boards.ts";
import { readBootPartition } from "./bootPartition.ts";
import { reportText } from "./lint/fault.ts";
import { lintBoot } from "./lint/lint.ts";

const OWN = join(import.meta.dirname, "boot");
const USAGE = `usage: npm run lint:firmware -- [--board ID] [--json] [FOLDER of the boot partition]
boards: ${BOARDS.map(({ id }) => id).join(", ")}`;
/** @source sysexits(3): EX_USAGE, EX_NOINPUT, EX_CONFIG */
const EXIT = { usage: 64, noInput: 66, faults: 78 };

process.exitCode = main(process.argv.slice(2));

function main(args: readonly string[]): number {
  if (args.includes("--help") || args.includes("-h")) {
    console.log(USAGE);
    return 0;
  }

  const options = parsed(args);
  if (options === null) {
    console.error(USAGE);
    return EXIT.usage;
  }
  try {
    const folder = statSync(options.path).isDirectory() ? options.path : dirname(options.path);
    const faults = lintBoot(readBootPartition(folder), options.board);
    const errors = faults.filter(({ severity }) => severity === "error").length;
    if (options.isJson) {
      console.log(JSON.stringify({ schema: "edso.firmware-check/1", folder, ok: errors === 0, faults }));
    } else process.stdout.write(reportText(folder, faults));
    return errors === 0 ? 0 : EXIT.faults;
  } catch (error) {
    console.error(`lint:firmware: ${error instanceof Error ? error.message : String(error)}`);
    return EXIT.noInput;
  }
}

type Options = { readonly path: string; readonly board: Board | null; readonly isJson: boolean };

/** Parses the command line. Returns null if it is invalid. */
function parsed(args: readonly string[]): Options | null {
  try {
    const options = { json: { type: "boolean", default: false }, board: { type: "string" } } as const;
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    const board = BOARDS.find(({ id }) => id === values.board) ?? null;
    if (positionals.length > 1 || (values.board !== undefined && board === null)) return null;
    return { path: positionals[0] ?? OWN, board, isJson: values.json };
  } catch {
    return null;
  }
}
