/**
 * Delivers the genesis from the founding gateway to the confirmed homes, and asks them for fresh enrolments
 * before it is signed.
 */
import { readFile } from "node:fs/promises";
import { genesisFor } from "../../config/stored/newGenesis.ts";
import { enrolledMember } from "../../core/membership/enrolment.ts";
import { FoundingError } from "./foundingError.ts";
import { forgetHome, type Home, keepHome, readHomes } from "./foundingFiles.ts";
import type { FoundingOptions } from "./foundingOptions.ts";
import { tryEachAddress } from "./neighbours.ts";
import { genesisPath, isInStreet, streetOf } from "./ownGateway.ts";
import { renewHome, sendGenesis } from "./proveCode.ts";

/**
 * Returns the homes that have not received the genesis yet. The list is empty until the street is created.
 */
export async function outstandingHomes({ gateway }: FoundingOptions): Promise<readonly Home[]> {
  if (!isInStreet(gateway)) return [];
  return (await readHomes(gateway.dataDirectory)).filter(({ hasGenesis }) => !hasGenesis);
}

/**
 * Tries once to deliver the genesis to each outstanding home. Returns the number of homes that still do not
 * have it.
 */
export async function deliver(options: FoundingOptions): Promise<number> {
  const waiting = await outstandingHomes(options);
  const tried = await Promise.all(waiting.map((home) => deliverTo(options, home)));
  return tried.filter(({ hasGenesis }) => !hasGenesis).length;
}

/**
 * Tries to deliver the genesis to one home, and returns the home's updated state. A home that is offline, or
 * that another founder has confirmed, is unchanged and will be tried again later.
 */
export async function deliverTo(options: FoundingOptions, home: Home): Promise<Home> {
  const { gateway, logger } = options;
  const own = Uint8Array.from(await readFile(genesisPath(gateway.dataDirectory)));
  const { name, publicKey } = home.enrolment.body;
  const genesis = genesisFor(own, (await streetOf(gateway))?.genesis ?? {}, publicKey);
  try {
    const served = await tryEachAddress(options, home, (one) => sendGenesis(one, genesis, gateway));
    await keepHome(gateway.dataDirectory, served);
    logger.info("founding.genesis-taken", { name });
    return served;
  } catch (error) {
    if (!(error instanceof FoundingError)) throw error;
    logger.debug("founding.genesis-waits", { name, code: error.code });
    return home;
  }
}

/**
 * Asks a home for a fresh enrolment. A home that is offline keeps the enrolment that it signed when it was
 * confirmed.
 */
export async function renewedOrSame(options: FoundingOptions, home: Home): Promise<Home> {
  const { gateway } = options;
  try {
    const renewed = await tryEachAddress(options, home, (one) => renewHome(one, gateway));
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
