/** Browsers that sign in to a web UI as the real one does, and the commands that manage access. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import { edso } from "../commands/cliWorld.ts";
import type { PageAnswer } from "./pageWorld.ts";

export const PASSWORD = "teapot violin harbour";

/** Keeps its cookies across restarts of the web UI, which may then have another port. */
export class Browser {
  readonly #cookies = new Map<string, string>();

  /** Returns a browser with a copy of the cookies, as a listener on the network could make it. */
  copy(): Browser {
    const copy = new Browser();
    for (const [name, value] of this.#cookies) copy.#cookies.set(name, value);
    return copy;
  }

  headers(url: string): Record<string, string> {
    const { port } = new URL(url);
    const cookies = [...this.#cookies].map(
      ([name, value]) => `${name}${name === "edso_session" ? "" : port}=${value}`,
    );
    return { origin: url, "content-type": "application/json", cookie: cookies.join("; ") };
  }

  /** Posts `body` to a route below `/page/v1`, or gets the route. */
  async ask(url: string, route: string, body?: object): Promise<PageAnswer> {
    const posted = body && { method: "POST", body: JSON.stringify(body) };
    const response = await fetch(`${url}/page/v1/${route}`, { ...posted, headers: this.headers(url) });
    for (const line of response.headers.getSetCookie()) {
      const [, name = "", value = ""] = /^(\D+?)\d*=([^;]*)/.exec(line) ?? [];
      this.#cookies.set(name, value);
    }
    return { status: response.status, headers: response.headers, body: await response.json() };
  }

  /** Returns a request's body, with the secrets encrypted for that request. */
  async sealed(
    url: string,
    route: string,
    secrets: Record<string, string>,
    plain: object = {},
  ): Promise<object> {
    return sealRequest(`/page/v1/${route}`, plain, secrets, (await this.ask(url, "owner")).body.wordKey);
  }

  /** Sends secrets, and returns the error code or null. */
  async send(
    url: string,
    route: string,
    secrets: Record<string, string>,
    plain: object = {},
  ): Promise<string | null> {
    const { status, body } = await this.ask(url, route, await this.sealed(url, route, secrets, plain));
    return status === 200 ? null : body.code;
  }
}

/** Runs `edso owner` on a data directory, and returns its output. Like the web UI, it has the system time. */
export async function ownerCommand(directory: string, ...words: readonly string[]): Promise<string> {
  await writeFile(join(directory, "edso.yaml"), "dataDirectory: .\n");
  const { out, error } = await edso(["owner", ...words, "--data", directory], { nowMs: Date.now });
  return out.trim() || error;
}
