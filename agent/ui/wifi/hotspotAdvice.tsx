/** Tells a household how to reach a gateway that has lost its network. */

import type { VNode } from "preact";
import { HOTSPOT_PAGE, type Hotspot } from "../../core/installation/wifi.ts";
import { translated } from "../shared/translated.ts";
import { deHotspot } from "./texts/deHotspot.ts";
import { enHotspot } from "./texts/enHotspot.ts";

const t = translated({ en: enHotspot, de: deHotspot });

/** The password stays on one line, because a hyphen at the end of a line may or may not belong to it. */
export function HotspotAdvice({ name, password }: Hotspot): VNode {
  return (
    <>
      {t.hotspotOpens(name)} <b class="hotspot-password">{password}</b> {t.hotspotPage(HOTSPOT_PAGE)}
    </>
  );
}
