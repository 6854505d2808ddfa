/** Sends one request to the local API as any client does, with plain HTTP on the agent's socket. */
import { request } from "node:http";

/** A response. For an event stream, it contains only the first event. */
export type Answer = { readonly status: number; readonly body: string };

/**
 * Sends a request, and returns status 0 if the agent does not answer.
 * @param path the route with its query
 * @param body JSON or bytes to POST; without it, the request is a GET
 */
export function askSocket(socketPath: string, path: string, body?: unknown): Promise<Answer> {
  const method = body === undefined ? "GET" : "POST";
  return new Promise((resolve) => {
    const outgoing = request({ socketPath, path, method, agent: false }, async (response) => {
      let text = "";
      const isStream = response.headers["content-type"]?.startsWith("text/event-stream") === true;
      for await (const chunk of response) {
        text += chunk;
        if (isStream && /^data:[\s\S]*\n\n/m.test(text)) break;
      }
      resolve({ status: response.statusCode ?? 0, body: text });
    });
    outgoing.once("error", () => resolve({ status: 0, body: "" }));
    outgoing.end(body === undefined || body instanceof Uint8Array ? body : JSON.stringify(body));
  });
}
