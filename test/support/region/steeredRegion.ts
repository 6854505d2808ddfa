/** A region with streets, key directories and logins, for tests that run the steering commands. */
import { join } from "node:path";
import { createKeys, generateKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import type { Role } from "../../../agent/region/region.ts";
import type { SimulatedStreet } from "../../../agent/region/simulation/simulatedStreet.ts";
import { QUARTER_HOUR_MS, type StreetPlan } from "../../../agent/region/simulation/streetGenesis.ts";
import type { DeploymentDetail } from "../../../agent/region/steering/api.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { secretKeyOf } from "../streets/memoryStreet.ts";
import { addedStreet, runUntil } from "./addedStreet.ts";
import { loginAs, type Party } from "./regionApi.ts";
import { type RegionRun, type RunOptions, regionCommand } from "./regionCli.ts";
import { PARTIES, type TestRegion } from "./testRegion.ts";

export const SUPPLIER_KEY = toHex(PARTIES.supplier.publicKey);
/** The names of the key directories, whose secrets are those of `secretKeyOf`. */
const KEY_NAMES = ["grid-admin", "regulator", "supplier", "other"] as const;

export class SteeredRegion {
  readonly region: TestRegion;
  readonly directory: string;
  readonly logins: Readonly<Record<Role, Party>>;
  /** The streets that {@link pass} runs. */
  streets: readonly SimulatedStreet[] = [];

  constructor(region: TestRegion, directory: string, logins: Readonly<Record<Role, Party>>) {
    this.region = region;
    this.directory = directory;
    this.logins = logins;
  }

  /** Adds a street that {@link pass} runs. */
  async add(name: string, changes: Partial<StreetPlan> = {}, area = "north"): Promise<SimulatedStreet> {
    const street = await addedStreet(this.region, name, area, changes);
    this.streets = [...this.streets, street];
    return street;
  }

  /** Lets some quarters of an hour pass. The streets upload after each. */
  async pass(quarters: number, streets = this.streets): Promise<void> {
    for (let passed = 0; passed < quarters; passed++)
      await runUntil(this.region, this.region.now() + QUARTER_HOUR_MS, ...streets);
  }

  /** Runs a command line without quotes. A word that begins with @ names a file in the test's directory. */
  run(role: Role, line: string, options: RunOptions = {}): Promise<RegionRun> {
    const words = line
      .split(" ")
      .map((word) => (word.startsWith("@") ? join(this.directory, word.slice(1)) : word));
    return regionCommand(this.region, this.logins[role], words, options);
  }

  /** Like {@link run}, but confirms, and returns the output. Throws if the command fails. */
  async sign(role: Role, line: string): Promise<string> {
    const { exit, out, error } = await this.run(role, `${line} --yes`);
    if (exit !== 0) throw new Error(`${line}\n${out}${error}`);
    return out;
  }

  /** Returns `--from` and `--to` for a period, in quarters of an hour from now. */
  period(from: number, to: number, unitMs = QUARTER_HOUR_MS): string {
    const time = (count: number) => new Date(this.region.now() + count * unitMs).toISOString();
    return `--from ${time(from)} --to ${time(to)}`;
  }

  /** Returns each street's state in a deployment by its name, followed by its code or reason. */
  async states(id: number): Promise<Record<string, string>> {
    const { streets } = (await this.logins["grid-admin"].get<DeploymentDetail>(`/deployments/${id}`)).body;
    return Object.fromEntries(
      streets.map((one) => [
        one.name,
        `${one.isProven ? "proven" : one.state} ${one.code ?? one.reason ?? ""}`.trim(),
      ]),
    );
  }
}

/** Gives a region whose first deployment has the number 1. */
export function withSteeredRegion(
  region: TestRegion,
  use: (steered: SteeredRegion) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory(async (directory) => use(await steeredRegion(region, directory)));
}

/** Like {@link withSteeredRegion}, with the keys in a directory that the caller removes. */
export async function steeredRegion(region: TestRegion, directory: string): Promise<SteeredRegion> {
  await region.database.query("alter table deployment alter column deployment_id restart");
  for (const name of KEY_NAMES)
    await createKeys(join(directory, name), { ...generateKeys(), ledger: secretKeyOf(name) });
  const logins = {
    "grid-admin": await loginAs(region, "grid-admin"),
    regulator: await loginAs(region, "regulator"),
    supplier: await loginAs(region, "supplier"),
  };
  return new SteeredRegion(region, directory, logins);
}
