/** The warning above a field for the admin key file, on a connection that others on the network can alter. */

import type { VNode } from "preact";
import { httpsAddress } from "../shared/httpsAddress.ts";
import { translated } from "../shared/translated.ts";

const texts = translated({
  en: {
    text: "This connection is not encrypted. Somebody who can alter the traffic on this network could steal the admin key.",
    link: "Open this page with HTTPS",
    hint: "Your browser warns of the gateway’s own certificate. Compare its fingerprint with the handover sheet.",
  },
  de: {
    text: "Diese Verbindung ist nicht verschlüsselt. Wer den Datenverkehr in diesem Netzwerk verändern kann, könnte den Admin-Schlüssel stehlen.",
    link: "Diese Seite mit HTTPS öffnen",
    hint: "Ihr Browser warnt vor dem eigenen Zertifikat des Gateways. Vergleichen Sie dessen Fingerabdruck mit dem Übergabeblatt.",
  },
});

/** Renders nothing over HTTPS or on loopback, which browsers count as secure. */
export function PlainHttpWarning(): VNode | null {
  if (isSecureContext) return null;
  return (
    <div class="notice">
      <p>{texts.text}</p>
      <a
        class="button link"
        href={httpsAddress(location) + (location.hash.startsWith("#/") ? location.hash : "")}
      >
        {texts.link}
      </a>
      <small>{texts.hint}</small>
    </div>
  );
}
