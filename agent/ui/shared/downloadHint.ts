/** Tells the user how to keep a download that the browser holds back. */

import { translated } from "./translated.ts";

const ID = "download-hint";
const texts = translated({
  en: {
    text: "If the file does not arrive, your browser has blocked it because this connection is not encrypted. Open the browser’s list of downloads, and select “Keep”.",
    close: "Close",
  },
  de: {
    text: "Wenn die Datei nicht ankommt, hat Ihr Browser sie blockiert, weil diese Verbindung nicht verschlüsselt ist. Öffnen Sie die Downloads des Browsers und wählen Sie „Behalten“.",
    close: "Schließen",
  },
});

/** The hint stays at the top of the window until the user closes it or opens another screen. */
export function showDownloadHint(): void {
  if (document.getElementById(ID) !== null) return;
  const hint = Object.assign(document.createElement("aside"), { id: ID, className: "notice" });
  const close = () => hint.remove();
  hint.append(
    Object.assign(document.createElement("p"), { role: "alert", textContent: texts.text }),
    Object.assign(document.createElement("button"), {
      className: "button link",
      textContent: texts.close,
      onclick: close,
    }),
  );
  // The tenants' page shares no style sheet with the others.
  hint.style.cssText =
    "position:fixed;z-index:3;inset:8px 8px auto;max-width:36em;margin:auto;box-shadow:0 4px 24px #0005";
  addEventListener("hashchange", close, { once: true });
  document.body.append(hint);
}
