/** The entry point of the playable demo. It signs in, holds the admin key, and starts the web UI below a panel. */

import { render } from "preact";
// With the frame, the build keeps the first screen of a real gateway in as few files as without the demo.
import "../frame/frame.tsx";
import { type HeldSecrets, secretsHolder } from "../adminKey/heldKey.ts";
import { endedSignIns } from "../frame/session.ts";
import { post } from "../gateway.ts";
import { Panel } from "./panel.tsx";

/** These screens ask for the owner's password. Others may ask for that of a mail server. */
const ASKS_FOR_PASSWORD = /^#\/(backup|access|sign-in)\b/;

const filled = new WeakSet<Element>();
const token = new URLSearchParams(location.search).get("demo") ?? "";
const pathOf = (route: string) => `/demo/${route}?${new URLSearchParams({ demo: token })}`;
/** The owner's password, for as long as it is the link's token. */
let password: string | undefined;

void open();

async function open(): Promise<void> {
  const answer = await post<HeldSecrets>(pathOf("sign-in"), {});
  if (answer.kind === "done") {
    await checkPassword();
    const hold = () => secretsHolder()({ ...answer.value, passphrase: token, ...(password && { password }) });
    hold();
    // An idle tab forgets the key, and the visitor has no file from which to load it again.
    addEventListener("hashchange", hold);
    const before = endedSignIns.value;
    endedSignIns.subscribe((ended) => {
      if (ended !== before) void checkPassword();
    });
  }
  const panel = document.createElement("div");
  render(<Panel pathOf={pathOf} />, panel);
  // The web UI empties the body before it renders.
  new MutationObserver(() => panel.isConnected || document.body.prepend(panel)).observe(document.body, {
    childList: true,
  });
  new MutationObserver(fillPasswords).observe(document.body, { childList: true, subtree: true });
  document.head.append(Object.assign(document.createElement("script"), { type: "module", src: "/page.js" }));
}

/** A change of the password ends the sign-in, and nothing is filled in until the gateway has said what has happened. */
async function checkPassword(): Promise<void> {
  password = undefined;
  const answer = await post<{ isToken: boolean }>(pathOf("password"), {});
  if (answer.kind === "done" && answer.value.isToken) password = token;
  fillPasswords();
}

/** The visitor has never chosen the password, so the demo enters it once in each field, as a password manager would. */
function fillPasswords(): void {
  if (password === undefined || !ASKS_FOR_PASSWORD.test(location.hash)) return;

  for (const field of document.querySelectorAll<HTMLInputElement>("[autocomplete=current-password]")) {
    if (filled.has(field)) continue;
    filled.add(field);
    field.value = password;
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }
}
