/** The entry point of the playable demo. It signs in, holds the admin key, and starts the web UI below a panel. */

import { render } from "preact";
// With the frame, the build keeps the first screen of a real gateway in as few files as without the demo.
import "../frame/frame.tsx";
import { type HeldSecrets, secretsHolder } from "../adminKey/heldKey.ts";
import { post } from "../gateway.ts";
import { Panel } from "./panel.tsx";

const token = new URLSearchParams(location.search).get("demo") ?? "";
const pathOf = (route: string) => `/demo/${route}?${new URLSearchParams({ demo: token })}`;

void open();

async function open(): Promise<void> {
  const answer = await post<HeldSecrets>(pathOf("sign-in"), {});
  if (answer.kind === "done") {
    const hold = () => secretsHolder()({ ...answer.value, passphrase: token, password: token });
    hold();
    // An idle tab forgets the key, and the visitor has no file from which to load it again.
    addEventListener("hashchange", hold);
  }
  const panel = document.createElement("div");
  render(<Panel pathOf={pathOf} />, panel);
  // The web UI empties the body before it renders.
  new MutationObserver(() => panel.isConnected || document.body.prepend(panel)).observe(document.body, {
    childList: true,
  });
  document.head.append(Object.assign(document.createElement("script"), { type: "module", src: "/page.js" }));
}
