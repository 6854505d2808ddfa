/** The form fields for the admin key file and its passphrase. */

import type { ComponentChildren } from "preact";
import { encryptForGateway } from "../gateway.ts";
import { keyFileText } from "../keyFile.ts";
import { t } from "../messages.ts";
import { field, fileField, quiet } from "../shared/formControls.tsx";
import { change, type, type Ui } from "../ui.ts";

/** Renders the two fields with the given element ids. Their values stay in memory for the next home. */
export function adminKeyFields(
  ui: Ui,
  ids: { readonly file: string; readonly passphrase: string },
): ComponentChildren {
  return [
    fileField(ids.file, t.settled.keyFile, (keyFile) => change({ keyFile })),
    <div>{ui.keyFile !== null && quiet(t.settled.keyChosen(ui.keyFile.name))}</div>,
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

/** Returns the key file and the encrypted passphrase as request fields, or null if either is missing. */
export async function adminKeyOf({ keyFile, typed, state }: Ui): Promise<object | null> {
  const { keyPassphrase = "" } = typed;
  const sealedKey = keyFile && (await keyFileText(keyFile));
  if (sealedKey === null || keyPassphrase === "") return null;
  return { sealedKey, passphrase: await encryptForGateway(keyPassphrase, state?.wordKey ?? "") };
}
