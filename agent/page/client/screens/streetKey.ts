/** The street's key as a form asks for it: its file and its passphrase. */
import { base64Of } from "../base64.ts";
import type { Child } from "../dom.ts";
import { sealed } from "../gateway.ts";
import { field, fileField } from "../parts.ts";
import { change, type, type Ui } from "../ui.ts";
import { t } from "../words.ts";

/** Longer than any sealed key, and shorter than what the gateway refuses. */
const MAX_KEY_BYTES = 12_000;

/** @param ids of the two fields */
export function streetKeyFields(ui: Ui, ids: { readonly file: string; readonly passphrase: string }): Child {
  return [
    fileField(ids.file, t.settled.keyFile, (keyFile) => change({ keyFile })),
    field({
      id: ids.passphrase,
      label: t.key.first,
      value: ui.typed.keyPassphrase ?? "",
      type: "password",
      maxlength: 256,
      onInput: (text) => type("keyPassphrase", text),
    }),
  ];
}

/** @returns both as the gateway takes them; null while one is missing */
export async function streetKeyOf({ keyFile, typed, state }: Ui): Promise<object | null> {
  const { keyPassphrase = "" } = typed;
  if (keyFile === null || keyFile.size > MAX_KEY_BYTES || keyPassphrase === "") return null;
  const sealedKey = base64Of(new Uint8Array(await keyFile.arrayBuffer()));
  return { sealedKey, passphrase: await sealed(keyPassphrase, state?.wordKey ?? "") };
}
