/** Limits the connections of the agent's socket, and tells a client beyond the limit that the agent is busy. */
import { createServer, type Server } from "node:http";

export const MAX_CONNECTIONS = 64;
/** This many more may wait for their refusal. Any further one is closed at once. */
const MAX_REFUSED = 192;
/** A refused connection that stays silent for this long is closed. */
const REFUSED_SILENCE_MS = 2_000;
const REFUSAL = {
  code: "API_BUSY",
  message: `the socket already has its limit of ${MAX_CONNECTIONS} connections`,
};

/** Replaces Node's own limit, which closes a connection without a response, as an agent does that has stopped. */
export function limitConnections(server: Server): void {
  // The response waits for the whole request, because a client that is still sending would miss it.
  const refuser = createServer((request, response) => {
    const headers = { "content-type": "application/json", connection: "close" };
    request.resume().once("end", () => response.writeHead(503, headers).end(JSON.stringify(REFUSAL)));
  }).setTimeout(REFUSED_SILENCE_MS);

  const listeners = server.listeners("connection");
  let open = 0;
  server.maxConnections = MAX_CONNECTIONS + MAX_REFUSED;
  server.removeAllListeners("connection").on("connection", (socket) => {
    if (open >= MAX_CONNECTIONS) return void refuser.emit("connection", socket);

    open += 1;
    socket.once("close", () => {
      open -= 1;
    });
    for (const listener of listeners) listener.call(server, socket);
  });
}
