/** What a founder tells its homes until each has heard it: the genesis, and before it that their papers are due again. */
import { readFile } from "node:fs/promises";
import { genesisFor } from "../config/newGenesis.ts";
import { enrolledMember } from "../core/membership/enrolment.ts";
import { FoundingError } from "./foundingError.ts";
import { forgetHome, type Home, keepHome, readHomes } from "./foundingFiles.ts";
import type { FoundingOptions } from "./foundingOptions.ts";
import { atEachDoor } from "./neighbours.ts";
import { genesisPath, isInStreet, streetOf } from "./ownGateway.ts";
import { renewHome, takeGenesis } from "./proveCode.ts";

/** @returns the homes of a street that has begun, but for those that have its genesis */
export async function outstandingHomes({ gateway }: FoundingOptions): Promise<readonly Home[]> {
  if (!isInStreet(gateway)) return [];
  return (await readHomes(gateway.dataDirectory)).filter(({ hasGenesis }) => !hasGenesis);
}

/** Tries each of them once. @returns how many still have no genesis */
export async function deliver(options: FoundingOptions): Promise<number> {
  const waiting = await outstandingHomes(options);
  const tried = await Promise.all(waiting.map((home) => delivered(options, home)));
  return tried.filter(({ hasGenesis }) => !hasGenesis).length;
}

/** @returns the home as it is afterwards: who is off, or has gone with another founder, is tried again later */
export async function delivered(options: FoundingOptions, home: Home): Promise<Home> {
  const { gateway, logger } = options;
  const own = Uint8Array.from(await readFile(genesisPath(gateway.dataDirectory)));
  const { name, publicKey } = home.enrolment.body;
  const genesis = genesisFor(own, (await streetOf(gateway))?.genesis ?? {}, publicKey);
  try {
    const served = await atEachDoor(options, home, (one) => takeGenesis(one, genesis, gateway));
    await keepHome(gateway.dataDirectory, served);
    logger.info("founding.genesis-taken", { name });
    return served;
  } catch (error) {
    if (!(error instanceof FoundingError)) throw error;
    logger.debug("founding.genesis-waits", { name, code: error.code });
    return home;
  }
}

/** A neighbour that is off stays in the street with what it signed when it was confirmed. */
export async function renewedOrSame(options: FoundingOptions, home: Home): Promise<Home> {
  const { gateway } = options;
  try {
    const renewed = await atEachDoor(options, home, (one) => renewHome(one, gateway));
    await keepHome(gateway.dataDirectory, renewed);
    return renewed;
  } catch (error) {
    if (!(error instanceof FoundingError)) throw error;
    if (error.code === "FOUNDING_UNREACHABLE") return home;
    if (error.code === "FOUNDING_LEFT")
      await forgetHome(gateway.dataDirectory, enrolledMember(home.enrolment.body));
    throw error;
  }
}
