/** The page that leads from plain HTTP to HTTPS. */

import type { VNode } from "preact";
import { ContinueWithHttps } from "../shared/continueWithHttps.tsx";
import { HelpLink } from "../shared/manualLinks.tsx";

export function HttpsPage(): VNode {
  return (
    <main class="sign-in">
      <ContinueWithHttps />
      <HelpLink guide="dashboard#sign-in-for-the-first-time" />
    </main>
  );
}
