/** The web UI's access to the logins and update keys, through systemd/edso-access-request.socket. */
import { existsSync } from "node:fs";
import { connect } from "node:net";
import { json } from "node:stream/consumers";
import { Turns } from "../../base/turns.ts";
import type { RemoteAccess, RemoteAccessAnswer, RemoteAccessView } from "../../ports/remoteAccess.ts";

const SOCKET_PATH = "/run/edso-access.sock";
/** A little more than the service's own time limit. */
const ANSWER_LIMIT_MS = 50_000;

/** Returns the client. Each call makes one connection. */
export function socketRemoteAccess(path = SOCKET_PATH): RemoteAccess {
  // Each request starts a process as root, so they run one at a time.
  const turns = new Turns();
  return (request) => turns.take(() => ask(path, request));
}

async function ask(path: string, request: string): Promise<RemoteAccessAnswer> {
  if (!existsSync(path)) return { kind: "unavailable" };

  const socket = connect({ path });
  socket.setTimeout(ANSWER_LIMIT_MS, () => socket.destroy());
  socket.write(`${request}\n`);

  // A service that fails writes its reason to the journal, and answers nothing.
  return json(socket).then(
    (access) => ({ kind: "done", access: access as RemoteAccessView }),
    () => ({ kind: "failed" }),
  );
}
