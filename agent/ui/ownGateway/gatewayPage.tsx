/** The page at `#/gateway`, on which the owner or the installer sets the clock, renames the home and prints the handover sheet. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { displayNameOf, MAX_DISPLAY_NAME, shownName } from "../../core/membership/displayName.ts";
import type { GatewayView } from "../../web/gateway/gatewayView.ts";
import { useSetupBackupCode } from "../backup/backupCode.tsx";
import { askGateway } from "../gateway.ts";
import { t } from "../messages.ts";
import { OwnerPage, type PageData } from "../ownerPage.tsx";
import { BothTimes, Title } from "../pageParts.tsx";
import { useAction } from "../shared/action.ts";
import { Field, useFields } from "../shared/fields.tsx";
import { Button, Form, FormFault, Notice, Submit } from "../shared/form.tsx";
import { HandoverSheet } from "./handoverSheet.tsx";

const MAX_CONTACT = 120;
const POLL_MS = 5_000;

export function GatewayPage(): VNode {
  return (
    <OwnerPage texts={t.own} read={askGateway} pauseMs={POLL_MS}>
      {(page) => <Gateway {...page} />}
    </OwnerPage>
  );
}

function Gateway(page: PageData<GatewayView>): VNode {
  const { clock } = page.value;
  const action = useAction();
  const [wasSent, setSent] = useState(false);
  const sendTime = async () => {
    setSent(true);
    return (await page.send("gateway/clock", { nowMs: Date.now() })).fault;
  };
  const clockForm = (
    <Form action={action} onSubmit={sendTime}>
      <BothTimes clock={clock} />
      <p class="quiet">{t.clock.untilRestart}</p>
      <FormFault />
      <div role="status">
        {wasSent && !action.isBusy && !action.fault && <p class="right">{t.clock.done}</p>}
      </div>
      <Submit>{t.clock.use}</Submit>
    </Form>
  );
  return (
    <>
      <Title text={t.own.title} />
      {!clock.isSet && <Notice title={t.clock.unset}>{clockForm}</Notice>}
      <DetailsForm {...page} />
      <Sheet view={page.value} />
      {clock.isSet && (
        <details open={wasSent}>
          <summary>{t.clock.check}</summary>
          {clockForm}
        </details>
      )}
    </>
  );
}

/** A session alone sees the backup code only until the household has a password. */
function Sheet({ view }: { readonly view: GatewayView }): VNode {
  return <HandoverSheet view={view} backupCode={useSetupBackupCode(view.ownerCode === null)} />;
}

function DetailsForm({ value: view, send }: PageData<GatewayView>): VNode {
  const { values, bind, reset } = useFields({ home: view.displayName, contact: view.contact });
  const action = useAction();
  const [wasSaved, setSaved] = useState(false);
  const displayName = displayNameOf(values.home);
  const isEdited = values.home !== view.displayName || values.contact !== view.contact;
  const save = async () => {
    if (displayName === null) return { field: "home", text: t.own.nameInvalid };
    const fault = isEdited
      ? (await send("gateway", { displayName, contact: values.contact.trim() })).fault
      : null;
    setSaved(fault === null);
    if (fault === null) reset();
    return fault;
  };
  // The timer lets the sheet show the saved details first.
  const saveAndPrint = () => action.run(async () => (await save()) ?? void setTimeout(() => print()));
  const hint = t.meters.nameSeen(shownName(view.name, { [view.name]: displayName ?? "" }));
  const fault = displayName === null ? t.own.nameInvalid : null;
  return (
    <Form action={action} onSubmit={save}>
      <Field {...bind("home")} label={t.meters.name} hint={hint} fault={fault} maxlength={MAX_DISPLAY_NAME} />
      <Field {...bind("contact")} label={t.own.contact} hint={t.own.contactHint} maxlength={MAX_CONTACT} />
      <FormFault />
      <div role="status">{wasSaved && !isEdited && <p class="right">{t.own.saved}</p>}</div>
      <p class="buttons">
        <Button kind="main" onClick={saveAndPrint}>
          {t.own.print}
        </Button>
        <Submit kind="plain">{t.own.save}</Submit>
      </p>
    </Form>
  );
}
