/** Sends the requests of the accounts screens to a web UI. */

import { randomBytes } from "node:crypto";
import * as assert from "uvu/assert";
import { boundPassphrase } from "../../../agent/api/boundPassphrase.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { sealPassphrase, sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import type { PageWorld } from "../web/pageWorld.ts";

export const API = "/page/v1/accounts";

export const PASSWORD = "teapot violin harbour";

/** Signs in as the owner, and returns the requests that the screens make. A street signs with `sealedKey`. */
export async function managerOf(
  { ask, url, cookie, directory }: Pick<PageWorld, "ask" | "url" | "cookie" | "directory">,
  sealedKey?: string,
) {
  const { wordKey } = (await ask("/page/v1/owner")).body;
  const code = await new OwnerFiles(directory, randomBytes).newCode();
  await ask(
    "/page/v1/owner/claim",
    sealRequest("/page/v1/owner/claim", { isOpen: true }, { code, password: PASSWORD }, wordKey),
  );
  const job = async (action: string, asked: object) => {
    let { body } = await ask(`${API}/${action}`, asked);
    while (body.kind === "running") ({ body } = await ask(`${API}/jobs/${body.id}`));
    return {
      ...body.result,
      id: body.id,
      code: body.code ?? body.refusal?.code,
      detail: body.refusal?.detail,
    };
  };
  const secretFor = (subject: string, password = PASSWORD) =>
    sealPassphrase(boundPassphrase(subject, password), wordKey);
  const signed = (change: object, digest: string, password = PASSWORD) => {
    const attempt = randomBytes(16).toString("hex");
    return { change, sealedKey, digest, attempt, secret: secretFor(`${digest} ${attempt}`, password) };
  };
  return {
    job,
    signed,
    secretFor,
    /** Returns a request whose secrets are confirmed with the owner's password. */
    sealed: (action: string, plain: object, secrets: Readonly<Record<string, string>>, password = PASSWORD) =>
      sealRequest(`${API}/${action}`, plain, { ...secrets, password }, wordKey),
    make: async (change: object) => {
      const { digest, preview, code } = await job("review", change);
      assert.is(code ?? (await job("commit", signed(change, digest))).code, undefined);
      return preview;
    },
    upload: async (body: string | Uint8Array<ArrayBuffer>, origin = url) =>
      (
        await fetch(`${url}${API}/upload?name=bank.csv`, {
          method: "POST",
          body,
          headers: { origin, cookie: cookie() },
        })
      ).json() as Promise<{ id: string; code?: string }>,
    file: async (asked: object) =>
      Buffer.from(
        await (
          await fetch(`${url}${API}/files/${(await job("download", asked)).id}`, {
            headers: { cookie: cookie() },
          })
        ).arrayBuffer(),
      ),
  };
}
