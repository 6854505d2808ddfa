/**
 * Keeps the name of a waiting home out of mDNS, which every device on the network receives. The gateway announces a
 * placeholder, and sends its name encrypted to each gateway that asks for it.
 *
 *     asker                          waiting gateway
 *       name: session, point     ─►
 *                                ◄─  point, note "name"
 */

import { joinBytes, toHex } from "../../core/bytes.ts";
import { SCALAR_RANDOM_BYTES, SHARE_BYTES } from "../../core/membership/cpace.ts";
import { MEMBER_NAME } from "../../core/membership/enrolment.ts";
import { MAX_LABEL } from "../../core/membership/label.ts";
import {
  beginRun,
  encodeHello,
  type Hello,
  ID_BYTES,
  keysOf,
  openNote,
  readNote,
  writeNote,
} from "../../core/membership/pairing.ts";
import type { ShortCode } from "../../core/membership/shortCode.ts";
import type { Neighbourhood, SeenGateway } from "../../ports/neighbourhood.ts";
import { askNeighbour, malformed } from "./askNeighbour.ts";
import { FoundingError } from "./foundingError.ts";
import type { FoundingOptions } from "./foundingOptions.ts";
import { isLocalAddress } from "./localAddress.ts";
import type { OwnGateway } from "./ownGateway.ts";

/** The founder needs the name to know which setup code to enter. Without a code, CPace is a plain key exchange. */
const NO_CODE = "" as ShortCode;
const PLACEHOLDER_BYTES = 6;
/** A gateway of release 0.5.0 announces its real name, and lists a placeholder as if it were one. */
const PLACEHOLDER = /^edso-[0-9a-f]{12}$/;

/** Returns a neighbourhood that announces a placeholder for its own name, and asks the others for theirs. */
export function withPrivateNames(options: FoundingOptions): Neighbourhood {
  const { neighbourhood, gateway } = options;
  let own = { name: "", placeholder: "" };
  const named = nameFinder(options);
  return {
    announce: (announcement) => {
      // A new placeholder tells the others to ask again.
      if (announcement !== null && announcement.name !== own.name)
        own = { name: announcement.name, placeholder: `edso-${toHex(gateway.drawBytes(PLACEHOLDER_BYTES))}` };
      neighbourhood.announce(announcement && { ...announcement, name: own.placeholder });
    },
    seen: async () => named(await neighbourhood.seen()),
    stop: () => neighbourhood.stop(),
  };
}

/** Returns the response to a question for this home's name, or null if the asker's point is invalid. */
export function nameResponse(name: string, hello: Hello, { drawBytes }: OwnGateway): Uint8Array | null {
  const { sessionId, share: heard } = hello;
  const { scalar, share } = beginRun(NO_CODE, sessionId, drawBytes(SCALAR_RANDOM_BYTES));
  const keys = keysOf({ sessionId, scalar, heard, founder: heard, neighbour: share });
  if (keys === null) return null;

  // The padding hides the length of the name.
  const padded = Buffer.from(name.padEnd(MAX_LABEL));
  return joinBytes(share, writeNote("name", keys.notes, sessionId, padded, drawBytes));
}

/** Returns a function that replaces placeholders. It remembers each answer while its gateway is present. */
function nameFinder({ gateway, logger, mayReach = isLocalAddress }: FoundingOptions) {
  const names = new Map<string, Promise<string>>();
  const failed = new Set<string>();
  const keyOf = ({ name, host, port }: SeenGateway) => `${name} ${host} ${port}`;
  const nameOf = (seen: SeenGateway): Promise<string> =>
    askName(seen, gateway).catch((error: unknown) => {
      if (!(error instanceof FoundingError)) throw error;

      // The gateway is listed under its placeholder. Only the first attempt may delay a list.
      logger.debug("founding.name-unknown", { host: seen.host, why: error.code });
      failed.add(keyOf(seen));
      return seen.name;
    });
  const askAgain = (seen: SeenGateway) =>
    nameOf(seen).then(
      (name) => names.set(keyOf(seen), Promise.resolve(name)),
      (error: unknown) => logger.error("founding.look-failed", error),
    );

  return (present: readonly SeenGateway[]): Promise<SeenGateway[]> => {
    const keys = new Set(present.map(keyOf));
    for (const known of [names, failed])
      for (const key of known.keys()) if (!keys.has(key)) known.delete(key);

    return Promise.all(
      present.map(async (seen) => {
        if (!PLACEHOLDER.test(seen.name) || !mayReach(seen.host)) return seen;
        if (failed.delete(keyOf(seen))) void askAgain(seen);

        const name = names.get(keyOf(seen)) ?? nameOf(seen);
        names.set(keyOf(seen), name);
        return { ...seen, name: await name };
      }),
    );
  };
}

/** @throws FoundingError `FOUNDING_UNREACHABLE`, `FOUNDING_MALFORMED` */
async function askName(seen: SeenGateway, { drawBytes }: OwnGateway): Promise<string> {
  const sessionId = drawBytes(ID_BYTES);
  const { scalar, share } = beginRun(NO_CODE, sessionId, drawBytes(SCALAR_RANDOM_BYTES));
  const answer = await askNeighbour(seen, "name", encodeHello({ sessionId, share }));
  if (answer.kind === "refused") throw malformed(seen, `it refused to give its name (${answer.refusal})`);

  const heard = answer.body.subarray(0, SHARE_BYTES);
  const note = readNote(answer.body.subarray(SHARE_BYTES), MAX_LABEL);
  if (note.kind !== "accept") throw malformed(seen, "its response is invalid");

  const keys = keysOf({ sessionId, scalar, heard, founder: share, neighbour: heard });
  const opened = keys && openNote(note.value, "name", keys.notes);
  const name = opened?.kind === "accept" ? Buffer.from(opened.value).toString().trimEnd() : "";
  if (!MEMBER_NAME.test(name)) throw malformed(seen, "its name is invalid");
  return name;
}
