/** The command-line options of `npm run rig -- image`. */
import { drawnSeed, parseFlags, UsageError, whole } from "../rig.ts";

/** Every scenario, in the order they run. */
const SCENARIOS = [
  "boot",
  "cards",
  "hotplug",
  "toml",
  "imager",
  "update",
  "street",
  "installer",
  "powercut",
  "diskfull",
  "doctor",
] as const;
export type ScenarioName = (typeof SCENARIOS)[number];

export type ImageOptions = {
  readonly scenarios: readonly ScenarioName[];
  /** The directory of a built image, or null to build one. */
  readonly image: string | null;
  /** The seed for the times of the power cuts. */
  readonly seed: number;
  readonly cuts: number;
  /** The directory in which SD cards and logs are kept, or null to discard them. */
  readonly keep: string | null;
};

export const USAGE = `npm run rig -- image [${SCENARIOS.join("] [")}]
  --image DIR   of \`npm run image -- --test\`; default: build one
  --seed N      of the moments of power cuts
  --cuts N      how many; default 20
  --keep DIR    for cards and consoles`;

const CUTS = "20";

/** Parses the arguments after the script's name. @throws UsageError */
export function readImageOptions(args: readonly string[]): ImageOptions {
  const { values, positionals } = parseFlags({
    args: [...args],
    options: {
      image: { type: "string" },
      seed: { type: "string" },
      cuts: { type: "string", default: CUTS },
      keep: { type: "string" },
    },
    allowPositionals: true,
  });
  const unknown = positionals.find((name) => !SCENARIOS.some((one) => one === name));
  if (unknown !== undefined)
    throw new UsageError(`there is no ${JSON.stringify(unknown)}: give some of ${SCENARIOS.join(", ")}`);
  return {
    scenarios: SCENARIOS.filter((name) => positionals.length === 0 || positionals.includes(name)),
    image: values.image ?? null,
    seed: values.seed === undefined ? drawnSeed() : whole("seed", values.seed),
    cuts: whole("cuts", values.cuts, 1, 10_000),
    keep: values.keep ?? null,
  };
}
