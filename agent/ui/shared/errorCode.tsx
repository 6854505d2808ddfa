/** Shows an error code as a link to its explanation in the manual. */

import type { VNode } from "preact";
import { language } from "./locale.ts";
import { ManualLink, withManualLinks } from "./manualLinks.tsx";

/** Only an English page shows `english`. Other pages show `quoted`, such as a path or another program's reply. */
export function ErrorCode(props: {
  readonly code: string;
  readonly english?: string;
  readonly quoted?: string;
}): VNode {
  const { code, english, quoted } = props;
  return (
    <p class="quiet">
      <ManualLink page={`reference/error-codes#${code}`}>
        <b>{code}</b>
      </ManualLink>{" "}
      {english && language === "en" ? withManualLinks(english) : quoted && <q lang="en">{quoted}</q>}
    </p>
  );
}
