/**
 * As a service the page reaches the own network alone. So it leaves the code in a file, for which edso.path starts
 * edso.service; that joins before the agent starts, and leaves what came of it.
 */

import { rm } from "node:fs/promises";
import { list, nullable, text, tuple } from "../../core/codec.ts";
import { AgentError, isAgentError } from "../../core/errors.ts";
import { MAX_TYPED_INVITATION, MAX_WAYS, showInvitation } from "../../core/membership/invitationCode.ts";
import type { Clock } from "../../ports/clock.ts";
import { foundingPath, readStored } from "../foundingFiles.ts";
import { isInStreet, type OwnGateway } from "../ownGateway.ts";
import { InvitationError } from "./invitationError.ts";
import { keep } from "./invitationFiles.ts";
import { invitationOf } from "./joinStreet.ts";
import { refuseWays } from "./ways.ts";

/** As systemd/edso.path and edso.service name it. */
const ASKED_FILE = "join-asked";
const ANSWERED_FILE = "join-answered";
/** Three ways that stay silent take 30 s; a browser waits for a minute. */
const LOOKS = 220;
const LOOK_MS = 250;
const MAX_FACT = 512;

/** A failure of the service, told again by the page. */
class ErrandError extends AgentError<string> {}

/** @param typed an invitation @returns once this gateway has joined @throws with the code that joining failed with */
export async function leaveErrand(
  dataDirectory: string,
  typed: string,
  addresses: readonly string[],
  clock: Pick<Clock, "after">,
): Promise<void> {
  const code = showInvitation(invitationOf(typed));
  refuseWays(addresses);
  const asked = foundingPath(dataDirectory, ASKED_FILE);
  const answered = foundingPath(dataDirectory, ANSWERED_FILE);
  await rm(answered, { force: true });
  await keep(asked, [code, addresses]);
  for (let look = 0; look < LOOKS; look++) {
    await new Promise<void>((later) => clock.after(LOOK_MS, later));
    const answer = await readStored(answered, tuple(nullable(text(64)), nullable(text(MAX_FACT))));
    if (answer === null) continue;
    const [failure, fact] = answer;
    if (failure === null) return;
    throw new ErrandError(failure, { fact });
  }
  await rm(asked, { force: true });
  throw new InvitationError("INVITATION_NOT_TRIED");
}

/** Tries once what the page has left; a gateway that is in a street is never kept from starting. @throws as `join` */
export async function runErrand(
  gateway: OwnGateway,
  join: (code: string, addresses: readonly string[]) => Promise<unknown>,
): Promise<void> {
  const asked = foundingPath(gateway.dataDirectory, ASKED_FILE);
  const answered = foundingPath(gateway.dataDirectory, ANSWERED_FILE);
  const [code = "", addresses = []] =
    (await readStored(asked, tuple(text(MAX_TYPED_INVITATION), list(text(MAX_FACT), MAX_WAYS)))) ?? [];
  try {
    if (!isInStreet(gateway)) await join(code, addresses);
  } catch (error) {
    const fact = isAgentError(error) ? String(error.detail.fact ?? "").slice(0, MAX_FACT) : "";
    await keep(answered, [isAgentError(error) ? error.code : "UNEXPECTED", fact === "" ? null : fact]);
    throw error;
  } finally {
    // Not before: after a power cut the next start goes on with it.
    await rm(asked, { force: true });
  }
  await keep(answered, [null, null]);
}
