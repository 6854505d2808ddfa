/** The command-line options of `npm run rig -- corrupt`. */
import { oneOf, parseFlags, whole } from "../rig.ts";
import { DAMAGES, type Damage, type FileKind, KINDS } from "./damage.ts";

export type CorruptOptions = {
  readonly count: number;
  /** The seed of the first case. Each further case takes the next number. */
  readonly seed: number;
  /** Restricts the run to one kind of file or damage. Null selects all in turn. */
  readonly kind: FileKind | null;
  readonly damage: Damage | null;
  /** The file to which results are appended, or null. */
  readonly file: string | null;
  readonly isReport: boolean;
};

export const USAGE = `npm run rig -- corrupt --count N --seed S [--kind "${KINDS.join("|")}"] [--damage ${DAMAGES.join("|")}] [--file FILE]
npm run rig -- corrupt --report [--file FILE]`;

const DEFAULT_FILE = ".corruption/cases.jsonl";

/** Parses the arguments after the script's name. @throws UsageError */
export function readCorruptOptions(argv: readonly string[]): CorruptOptions {
  const { count, seed, kind, damage, file, report } = parseFlags({
    args: [...argv],
    options: {
      count: { type: "string", default: "100" },
      seed: { type: "string", default: "1" },
      kind: { type: "string" },
      damage: { type: "string" },
      file: { type: "string" },
      report: { type: "boolean", default: false },
    },
  }).values;
  return {
    count: whole("count", count),
    seed: whole("seed", seed),
    kind: kind === undefined ? null : oneOf("kind", kind, KINDS),
    damage: damage === undefined ? null : oneOf("damage", damage, DAMAGES),
    file: file ?? (report ? DEFAULT_FILE : null),
    isReport: report,
  };
}
