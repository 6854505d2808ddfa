/** Adds simulated streets to a region, and uploads their blocks in this process. */
import type { UploadAnswer } from "../../../agent/core/region/uploadAnswer.ts";
import { receiveUpload } from "../../../agent/region/ingest/receiveUpload.ts";
import type { Region } from "../../../agent/region/region.ts";
import type { SimulatedStreet } from "../../../agent/region/simulation/simulatedStreet.ts";
import type { StreetPlan } from "../../../agent/region/simulation/streetGenesis.ts";
import { addStreet } from "../../../agent/region/streets/addStreet.ts";
import { type TestRegion, testStreet } from "./testRegion.ts";

/** Founds a `testStreet`, and adds it to an area. It has no blocks yet. */
export async function addedStreet(
  region: Region,
  name: string,
  area = "north",
  changes: Partial<StreetPlan> = {},
): Promise<SimulatedStreet> {
  const street = await testStreet(name, changes);
  await addStreet(region, { genesis: street.genesisFile, area });
  return street;
}

/** Uploads a street's blocks, and returns the last answer. Throws if that is a refusal. */
export async function syncStreet(region: Region, street: SimulatedStreet): Promise<UploadAnswer> {
  const answer = await street.sync((bytes) => receiveUpload(region, bytes));
  if (answer.refusal !== null) throw new Error(`${answer.refusal.code}: ${answer.refusal.detail}`);
  return answer;
}

/** Sets the region's clock, and has each street settle its intervals until then and upload them. */
export async function runUntil(
  region: TestRegion,
  nowMs: number,
  ...streets: readonly SimulatedStreet[]
): Promise<void> {
  region.clock.nowMs = nowMs;
  for (const street of streets) {
    street.settleUntil(nowMs);
    await syncStreet(region, street);
  }
}
