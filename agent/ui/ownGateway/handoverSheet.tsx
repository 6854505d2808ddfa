/** The handover sheet: one printed page with everything that a household needs after the installer has left. */

import type { ComponentChildren } from "preact";
import { renderSVG } from "uqr";
import { shownName } from "../../core/membership/displayName.ts";
import type { GatewayView } from "../../web/gateway/gatewayView.ts";
import { t } from "../messages.ts";
import { locale } from "../shared/locale.ts";
import { sheetAddresses } from "./sheetAddresses.ts";

export function handoverSheet(view: GatewayView): ComponentChildren {
  const { sheet } = t;
  const date = new Date().toLocaleDateString(locale, { dateStyle: "long" });
  const roles: Readonly<Record<string, string>> = t.roles;
  return (
    <article class="sheet" aria-label={sheet.title}>
      <p class="quiet">{`${sheet.title} · ${date}`}</p>
      <h2 class="home" dir="auto">
        {shownName(view.name, { [view.name]: view.displayName })}
      </h2>
      <p>{sheet.street(view.street, view.name)}</p>
      {addressPart(view)}
      <div class="codes">
        {codePart(
          sheet.ownerCode,
          view.ownerCode,
          view.ownerCode === null ? sheet.ownerCodeUsed : sheet.ownerCodeText,
        )}
        {codePart(sheet.setupCode, view.setupCode, sheet.setupCodeText)}
      </div>
      <p class="quiet">{sheet.keep}</p>
      <h3>{t.settled.meters}</h3>
      <ul class="rows">
        {view.meters.map(({ role, serial }) => (
          <li>
            {roles[role] ?? role}
            <span>{sheet.serial(serial)}</span>
          </li>
        ))}
      </ul>
      <h3>{sheet.fault}</h3>
      <ol>
        {sheet.faultSteps.map((step) => (
          <li>{step}</li>
        ))}
      </ol>
      <h3>{sheet.installer}</h3>
      <p class="contact" dir="auto">
        {view.contact}
      </p>
    </article>
  );
}

function addressPart(view: GatewayView): ComponentChildren {
  const [main = "", ...others] = sheetAddresses(view, location);
  const picture = `data:image/svg+xml,${encodeURIComponent(renderSVG(main, { border: 4 }))}`;
  return (
    <div class="address">
      <img src={picture} alt={t.sheet.picture} width={148} height={148} />
      <div>
        <h3>{t.sheet.dashboard}</h3>
        <p>
          <b>{main}</b>
        </p>
        <p>{view.origin === null ? t.sheet.atHome : t.sheet.anywhere}</p>
        {others.length > 0 && <p class="quiet">{t.sheet.otherwise(others.join(", "))}</p>}
      </div>
    </div>
  );
}

function codePart(title: string, code: string | null, text: string): ComponentChildren {
  return (
    <div>
      <h3>{title}</h3>
      {code !== null && <p class="code">{code}</p>}
      <p>{text}</p>
    </div>
  );
}
