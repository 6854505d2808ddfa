/**
 * The handover sheet: one printed page with what a household needs after the installer has left. The backup code has
 * a page of its own, because an installer may get to see the first one.
 */

import type { VNode } from "preact";
import { renderSVG } from "uqr";
import { shownName } from "../../core/membership/displayName.ts";
import type { GatewayView } from "../../web/gateway/gatewayView.ts";
import { askBackupCode, BackupCode, reportShown } from "../backup/backupCode.tsx";
import { type Answer, askGateway } from "../gateway.ts";
import { dateText } from "../shared/format.ts";
import { loadStyle } from "../shared/loadStyle.ts";
import { translated } from "../shared/translated.ts";
import { deGateway } from "../texts/deGateway.ts";
import { enGateway } from "../texts/enGateway.ts";
import { HotspotAdvice } from "../wifi/hotspotAdvice.tsx";
import { sheetAddresses } from "./sheetAddresses.ts";

type Props = { readonly view: GatewayView };
/** The codes that the view lacks, because a session alone must not see them. */
type Codes = { readonly backupCode: string | null; readonly recoveryCode?: string | undefined };

/** Households load the sheet too, so it leaves out the wizard's other texts. */
const t = translated({ en: enGateway, de: deGateway });
const { sheet } = t;
const dayText = dateText({ dateStyle: "long" });

/** `keep` tells the gateway that the household has the backup code. */
export type NewSheet = { readonly pages: VNode; readonly backupCode: string; keep(): Promise<boolean> };

/** Loads the sheet of the backup code. With a recovery code, the handover sheet comes before it. */
export async function loadSheet(
  password: string,
  { recoveryCode, isNewCode }: { readonly recoveryCode?: string; readonly isNewCode?: boolean },
): Promise<Answer<NewSheet>> {
  const [asked] = await Promise.all([askBackupCode(password, isNewCode), loadStyle("/setup.css")]);
  if (asked.kind !== "done") return asked;
  const answer = await askGateway();
  if (answer.kind !== "done") return answer;

  const props = { view: answer.value, backupCode: asked.value };
  const pages = recoveryCode ? (
    <HandoverSheet {...props} recoveryCode={recoveryCode} />
  ) : (
    <BackupCodeSheet {...props} />
  );
  return {
    kind: "done",
    value: { pages, backupCode: asked.value, keep: () => reportShown(asked.value, true) },
  };
}

export function HandoverSheet({ view, backupCode, recoveryCode }: Props & Codes): VNode {
  return (
    <>
      <MainSheet view={view} recoveryCode={recoveryCode} />
      {backupCode !== null && <BackupCodeSheet view={view} backupCode={backupCode} />}
    </>
  );
}

function BackupCodeSheet({ view, backupCode }: Props & { readonly backupCode: string }): VNode {
  return (
    <article class="sheet" aria-label={sheet.backupCode}>
      <Head title={sheet.backupCode} view={view} />
      <div class="codes">
        <div>
          <h3>{sheet.backupCode}</h3>
          <BackupCode class="code" code={backupCode} />
          <p>{sheet.backupCodeText}</p>
        </div>
      </div>
      <p>{view.ownerCode === null ? sheet.backupCodeOwn : sheet.backupCodeFirst}</p>
      <h3>{sheet.failed}</h3>
      <ol>
        {sheet.failedSteps(view.name).map((step) => (
          <li>{step}</li>
        ))}
      </ol>
    </article>
  );
}

function Head({ title, view }: Props & { readonly title: string }): VNode {
  return (
    <>
      <p class="quiet">{`${title} · ${dayText(Date.now())}`}</p>
      <h2 class="home" dir="auto">
        {shownName(view.name, { [view.name]: view.displayName })}
      </h2>
      <p>{sheet.street(view.street, view.name)}</p>
    </>
  );
}

function MainSheet({ view, recoveryCode }: Props & Pick<Codes, "recoveryCode">): VNode {
  const roles: Readonly<Record<string, string>> = t.roles;
  return (
    <article class="sheet" aria-label={sheet.title}>
      <Head title={sheet.title} view={view} />
      <Addresses view={view} />
      <AccessCodes view={view} recoveryCode={recoveryCode} />
      <p class="quiet">{sheet.keep}</p>
      {view.fingerprint && <p class="quiet">{sheet.fingerprint(view.fingerprint.replaceAll(":", " "))}</p>}
      <HandedOver view={view} />
      <h3>{sheet.meters}</h3>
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
        {view.hotspot && (
          <li>
            <HotspotAdvice {...view.hotspot} />
          </li>
        )}
      </ol>
      <h3>{sheet.installer}</h3>
      <p class="quiet">{sheet.installerAccess}</p>
      <p class="contact" dir="auto">
        {view.contact}
      </p>
    </article>
  );
}

function Addresses({ view }: Props): VNode {
  const [main = "", ...others] = sheetAddresses(view, location);
  const picture = `data:image/svg+xml,${encodeURIComponent(renderSVG(main, { border: 4 }))}`;
  return (
    <div class="address">
      <img src={picture} alt={sheet.picture} width={148} height={148} />
      <div>
        <h3>{sheet.dashboard}</h3>
        <p>
          <b>{main}</b>
        </p>
        <p>{view.origin === null ? sheet.atHome : sheet.anywhere}</p>
        {others.length > 0 && <p class="quiet">{sheet.otherwise(others.join(", "))}</p>}
      </div>
    </div>
  );
}

function AccessCodes({ view, recoveryCode }: Props & Pick<Codes, "recoveryCode">): VNode {
  const { ownerCode, setupCode } = view;
  return (
    <div class="codes">
      {ownerCode === null ? (
        <Code
          title={sheet.recoveryCode}
          code={recoveryCode ?? null}
          text={recoveryCode ? sheet.recoveryCodeText : sheet.incomplete}
        />
      ) : (
        <Code title={sheet.ownerCode} code={ownerCode} text={sheet.ownerCodeText} />
      )}
      <Code title={sheet.setupCode} code={setupCode} text={sheet.setupCodeText} />
    </div>
  );
}

function HandedOver({ view: { keyFiles } }: Props): VNode | null {
  if (keyFiles.length === 0) return null;
  return (
    <>
      <h3>{sheet.handedOver}</h3>
      <p>{[...keyFiles.map((kind) => sheet.keyFiles[kind]), sheet.keysApart].join(" ")}</p>
    </>
  );
}

function Code({ title, code, text }: Readonly<{ title: string; code: string | null; text: string }>): VNode {
  return (
    <div>
      <h3>{title}</h3>
      {code !== null && <p class="code">{code}</p>}
      <p>{text}</p>
    </div>
  );
}
