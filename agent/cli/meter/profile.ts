/**
 * `edso meter profile`: prints the load profile that the running agent has recorded between interval
 * boundaries.
 */

import { Command } from "commander";
import type { LocalApi } from "../../api/endpoints.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { unixMs } from "../../core/units.ts";
import type { ProfileSample } from "../../ports/profileStore.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { textTable } from "../shared/terminal/text.ts";

type ProfileFlags = GatewayFlags & {
  readonly minutes: string;
  readonly until?: string;
  readonly socket?: string;
  readonly json?: boolean;
};

const MS_PER_MINUTE = 60_000;
/** Samples per request, which is the most that the agent returns. */
const PAGE_POINTS = 20_000;
/** One day of samples from four meters, at one per second. */
const MAX_POINTS = 345_600;

export function profileCommand(dependencies: MeterDependencies): Command {
  return withGateway(new Command("profile"))
    .description("print the recorded load profile")
    .option("--minutes <count>", "length of the period that ends at --until", "60")
    .option("--until <time>", "end of the period, in RFC 3339 format (default: now)")
    .option("--socket <path>", "the agent's socket; no configuration is needed")
    .option("--json", "print one line of JSON per sample")
    .action((flags: ProfileFlags) => profile(flags, dependencies));
}

async function profile(flags: ProfileFlags, dependencies: MeterDependencies): Promise<void> {
  const { terminal } = dependencies;
  const toMs = flags.until === undefined ? dependencies.nowMs() : Date.parse(flags.until);
  if (!Number.isSafeInteger(toMs) || toMs < 0)
    throw usageError(
      `invalid --until ${JSON.stringify(flags.until)}`,
      "use a time such as 2026-01-31T12:00:00Z",
    );
  const minutes = wholeNumber("--minutes", flags.minutes, 1, 600_000);
  const fromMs = Math.max(0, toMs - minutes * MS_PER_MINUTE);
  const client = agentOf(flags, dependencies);
  const points = await pointsOf(client, fromMs, toMs);
  const roles = (await client.status()).meters.map(({ role }) => role);
  if (flags.json === true) for (const point of points) terminal.out(pointJson(point, roles));
  else terminal.out(pointsText(points, roles));
}

/**
 * Fetches the samples page by page. Each page starts at the time of the previous page's last sample, because
 * other meters may have samples with the same time.
 */
async function pointsOf(client: LocalApi, fromMs: number, toMs: number): Promise<readonly ProfileSample[]> {
  const points: ProfileSample[] = [];
  let nextMs = fromMs;
  while (nextMs < toMs && points.length < MAX_POINTS) {
    const page = await client.profile({ fromMs: unixMs(nextMs), toMs: unixMs(toMs), limit: PAGE_POINTS });
    if (page === null)
      throw new AppError("PROFILE_NOT_KEPT", { why: "profile.everySeconds is 0 in the configuration" });
    const lastMs = page.at(-1)?.atMs;
    if (lastMs === undefined || page.length < PAGE_POINTS || lastMs === nextMs) return [...points, ...page];
    points.push(...page.filter(({ atMs }) => atMs < lastMs));
    nextMs = lastMs;
  }
  return points;
}

function pointsText(points: readonly ProfileSample[], roles: readonly string[]): string {
  if (points.length === 0) return "no samples are stored for that period\n";
  const rows = points.map(({ atMs, meter, activePowerW, importWh, exportWh }) => [
    new Date(atMs).toISOString(),
    roles[meter] ?? String(meter),
    ...[activePowerW, importWh, exportWh].map((value) => (value === null ? "n/a" : String(value))),
  ]);
  const headings = ["time", "meter", "W", "import Wh", "export Wh"];
  return `${textTable(headings, rows, ["left", "left", "right", "right", "right"]).join("\n")}\n`;
}

export function pointJson({ atMs, meter, ...values }: ProfileSample, roles: readonly string[]): string {
  const output = {
    schema: "edso.profile-point/1",
    at: new Date(atMs).toISOString(),
    role: roles[meter] ?? null,
  };
  return `${JSON.stringify({ ...output, ...values })}\n`;
}
