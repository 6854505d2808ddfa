/** The page at `#/access`. Anybody but the owner sees My data instead, which offers to sign in. */

import type { FunctionComponent, VNode } from "preact";
import { Frame } from "../frame/frame.tsx";
import { ownerPlace } from "../frame/ownerTabs.ts";
import { laterTexts, loadLaterTexts } from "../home/laterTexts.ts";
import { Access } from "../home/screens/access.tsx";
import { hash, useHeadingFocus, useTitle } from "../shared/route.ts";

export async function loadAccess(): Promise<FunctionComponent> {
  await loadLaterTexts();
  return AccessPage;
}

function AccessPage(): VNode {
  useTitle(laterTexts.access.title);
  useHeadingFocus(hash.value);
  return (
    <Frame {...ownerPlace()}>
      <Access />
    </Frame>
  );
}
