/** Asks a form's user for the admin key, unless this tab holds it already. */

import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { Secret } from "../gateway.ts";
import type { GatewayFault } from "../refusals.ts";
import { Field, FileField } from "../shared/fields.tsx";
import { Button } from "../shared/form.tsx";
import { translated } from "../shared/translated.ts";
import { forgetSecrets, held, IDLE_MINUTES, secretsHolder } from "./heldKey.ts";
import { keyFileText } from "./keyFile.ts";
import { de, en } from "./texts.ts";

/** The owner's password signs if the gateway stores the admin key. */
export type Signer = "key-file" | "password";

/** The fields of a request that signs. If the password signs, it takes the place of the passphrase. */
export type KeyFields = { readonly sealedKey?: string; readonly passphrase: Secret };

export type AdminKey = {
  readonly isHeld: boolean;
  readonly fields: VNode;
  /** Passes the key to a request. The tab holds a key that the gateway accepts, and forgets one that it refuses. */
  sign(send: (key: KeyFields) => Promise<GatewayFault | null>): Promise<GatewayFault | null>;
};

type Typed = { readonly file: File | null; readonly secret: string };

const t = translated({ en, de });
const NOTHING_TYPED: Typed = { file: null, secret: "" };
const WRONG_SECRET = /^(ADMIN_KEY_|PAGE_PASSWORD_WRONG|PAGE_NO_SESSION|PAGE_NOT_SIGNED_IN)/;

/** @param id the id of the passphrase's field, which differs between the forms of one screen */
export function useAdminKey(id = "passphrase", signer: Signer = "key-file"): AdminKey {
  const [typed, setTyped] = useState(NOTHING_TYPED);
  const isHeld = heldKey(signer) !== null;
  useLayoutEffect(() => setTyped(NOTHING_TYPED), [isHeld, signer]);
  const sign: AdminKey["sign"] = async (send) => {
    const hold = secretsHolder();
    const key = heldKey(signer) ?? (await typedKey(typed, signer));
    if ("text" in key) return key;
    const fault = await send(key);
    const { sealedKey, passphrase } = key;
    if (fault === null)
      hold(sealedKey ? { sealedKey, passphrase: passphrase.text } : { password: passphrase.text });
    else if (WRONG_SECRET.test(fault.refusal?.code ?? "")) forgetSecrets();
    return fault?.refusal?.code === "ADMIN_KEY_PASSPHRASE" ? { ...fault, field: id } : fault;
  };
  const fields = isHeld ? (
    <HeldKey signer={signer} />
  ) : (
    <Fields id={id} signer={signer} typed={typed} onChange={setTyped} />
  );
  return { isHeld, fields, sign };
}

/** Returns what the user has entered as request fields, or says what is missing. */
export async function typedKey({ file, secret }: Typed, signer: Signer): Promise<KeyFields | GatewayFault> {
  if (secret === "" || (signer === "key-file" && file === null)) return { text: t[signer].missing };
  const passphrase = new Secret(secret);
  if (file === null) return { passphrase };
  const sealedKey = await keyFileText(file).catch(() => null);
  return sealedKey
    ? { sealedKey, passphrase }
    : { text: t.unreadable, refusal: { code: "ADMIN_KEY_FOREIGN", detail: {} } };
}

function heldKey(signer: Signer): KeyFields | null {
  const { sealedKey, passphrase, password } = held.value;
  if (signer === "password") return password ? { passphrase: new Secret(password) } : null;
  return sealedKey && passphrase ? { sealedKey, passphrase: new Secret(passphrase) } : null;
}

/** Says that this tab holds a secret, and offers to forget it. */
export function HeldKey({ signer }: { readonly signer: Signer }): VNode | null {
  if (heldKey(signer) === null) return null;
  return (
    <p class="quiet">
      {t[signer].held}{" "}
      <Button kind="link" onClick={forgetSecrets}>
        {t.forget}
      </Button>
    </p>
  );
}

function Fields(
  props: Readonly<{ id: string; signer: Signer; typed: Typed; onChange(typed: Typed): void }>,
): VNode {
  const { id, signer, typed, onChange } = props;
  const hasFile = signer === "key-file";
  return (
    <div class="fields">
      {hasFile && (
        <FileField id={`${id}-file`} label={t.file} onChange={(file) => onChange({ ...typed, file })} />
      )}
      <Field
        id={id}
        type="password"
        autocomplete={hasFile ? "off" : "current-password"}
        label={t[signer].label}
        hint={t.kept(IDLE_MINUTES)}
        value={typed.secret}
        onChange={(secret) => onChange({ ...typed, secret })}
      />
    </div>
  );
}
