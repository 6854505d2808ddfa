/** The page that plain HTTP shows in place of any screen that needs a secret or a session. */

import type { VNode } from "preact";
import { privateOrigin } from "../../base/httpsAddress.ts";
import { LinkRow } from "./form.tsx";
import { hash, useTitle } from "./route.ts";
import { translated } from "./translated.ts";

const texts = translated({
  en: {
    title: "Your browser will show a warning",
    lead: "The next page is encrypted. The gateway has made its own certificate for that, so your browser does not know it yet.",
    steps: [
      "Select the button below.",
      "Open the certificate. Chrome shows it under the symbol beside the address, and other browsers in the warning’s details.",
      "Compare its SHA-256 fingerprint with the one on your handover sheet, or on a new gateway’s label. If they differ, stop and ask your installer.",
      "Select “Advanced” or “Show Details”, and continue to the site.",
    ],
    link: "Continue with HTTPS",
    hint: "Bookmark the next page to skip this one.",
  },
  de: {
    title: "Ihr Browser zeigt gleich eine Warnung",
    lead: "Die nächste Seite ist verschlüsselt. Das Gateway hat sein Zertifikat dafür selbst erstellt, daher kennt Ihr Browser es noch nicht.",
    steps: [
      "Wählen Sie die Schaltfläche unten.",
      "Öffnen Sie das Zertifikat. Chrome zeigt es unter dem Symbol neben der Adresse, andere Browser in den Details der Warnung.",
      "Vergleichen Sie seinen SHA-256-Fingerabdruck mit dem auf Ihrem Übergabeblatt oder auf dem Etikett eines neuen Gateways. Weichen sie ab, brechen Sie ab und fragen Sie Ihren Installateur.",
      "Wählen Sie „Erweitert“ oder „Details einblenden“, und öffnen Sie die Website.",
    ],
    link: "Weiter mit HTTPS",
    hint: "Mit einem Lesezeichen für die nächste Seite überspringen Sie diese.",
  },
});

/** The link keeps the fragment, which can hold the label's setup code and is never sent. */
export function ContinueWithHttps(): VNode {
  useTitle(texts.link);
  return (
    <>
      <h1>{texts.title}</h1>
      <p>{texts.lead}</p>
      <ol>
        {texts.steps.map((step) => (
          <li>{step}</li>
        ))}
      </ol>
      <LinkRow
        kind="main"
        href={privateOrigin(location.href) + location.pathname + hash.value}
        text={texts.link}
      />
      <p class="quiet">{texts.hint}</p>
    </>
  );
}
