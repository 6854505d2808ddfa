/** What the web UI's server answers over HTTP: its pages, its mounted routes, and the state that has no schema. */
import { request } from "node:http";
import { withPage } from "../support/web/pageWorld.ts";
import { fieldPhrases } from "./fieldPhrases.ts";
import type { Surface } from "./surface.ts";

/** The addresses that people open or copy. The other files have names that change with each build. */
const FILES = ["/", "/site", "/verify.js"];
/** One path below each prefix that the server forwards to other routes. */
const MOUNTED = ["/api/v1/status", "/api/v1/openapi.json", "/page/v1/site/visitor"];
const STATES = ["/page/v1/state", "/page/v1/owner"];

/** Returns the status of each of those routes for an installer who has signed in, and the fields of the states. */
export async function pageAnswers(): Promise<Surface> {
  const found: Surface[] = [];
  await withPage({}, async ({ url, ask, signIn }) => {
    await signIn();
    for (const path of [...FILES, ...MOUNTED, ...STATES]) {
      const { status, body } = await ask(path);
      const route = `GET ${path} of the web UI`;
      found.push(
        { [`route ${route}`]: String(status) },
        STATES.includes(path) ? fieldPhrases(route, [body]) : {},
      );
    }
    // Another gateway sends none of a browser's headers.
    found.push({
      "route POST /street/v1/hello of the web UI": String(await postStatus(`${url}/street/v1/hello`)),
    });
  });
  return Object.assign({}, ...found);
}

function postStatus(url: string): Promise<number> {
  return new Promise((resolve, reject) => {
    request(url, { method: "POST", agent: false }, (response) => resolve(response.resume().statusCode ?? 0))
      .once("error", reject)
      .end();
  });
}
