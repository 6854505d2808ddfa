/** Says in a review that the signature upgrades the street's protocol version. */

import type { VNode } from "preact";
import type { Upgrade } from "../../app/admin/upgrade.ts";
import { Notice } from "../shared/form.tsx";
import { translated } from "../shared/translated.ts";
import { de, en } from "./texts.ts";

const texts = translated({ en, de });

export function UpgradeNotice({ fromVersion, toVersion }: Upgrade): VNode {
  return <Notice title={texts.upgrade(fromVersion, toVersion)} text={texts.upgradeText} />;
}
