/** Step 1 of the wizard: scanning for the home's meters and configuring them. */

import type { VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import type { PageState, ScanState, Sweep } from "../../web/pageState.ts";
import { t } from "../messages.ts";
import { createAction, useAction } from "../shared/action.ts";
import { Field } from "../shared/fields.tsx";
import { Button, FaultText, Form, FormFault, Notice } from "../shared/form.tsx";
import { bindDraft, type Draft, draft, updateDraft } from "./draft.ts";
import { HouseholdForm } from "./householdForm.tsx";
import { isUnreachable, perform, type StepProps } from "./setupState.ts";
import { BackButton, Heading } from "./stepParts.tsx";

/** Other screens start a scan too, and this one shows why it failed. */
const scanAction = createAction();

export function Meters({ state }: StepProps): VNode {
  const { scan, ports, meters } = state;
  const isLost = isUnreachable.value;
  // The fault of a lost request is outdated once the gateway answers again.
  useLayoutEffect(() => (isLost ? scanAction.clearFault : undefined), [isLost]);
  const hasNothing = ports.length === 0 && meters.length === 0 && scan.kind !== "running";
  return (
    <>
      <Heading step={1} title={t.meters.title} />
      {hasNothing ? <Notice title={t.meters.noPort} text={t.meters.noPortText} /> : <Scan state={state} />}
      <FormFault action={scanAction} />
      {meters.length > 0 && <HouseholdForm state={state} />}
      {scan.kind !== "running" && <MoreMeters state={state} />}
      {draft.value.isChanging && <BackButton onClick={() => updateDraft({ isChanging: false })} />}
    </>
  );
}

export function startScan(sweep: Sweep = "short"): void {
  void scanAction.run(() => perform("scan", { sweep }));
}

/** Returns to this step from a saved household, and scans again. The meter settings entered on this device are kept. */
export function changeHousehold({ place, mayOpenPort }: PageState, part: Partial<Draft> = {}): void {
  const home = draft.value.home || (place.kind === "new" ? "" : place.name);
  updateDraft({ isChanging: true, home, openPort: mayOpenPort, ...part });
  startScan();
}

function Scan({ state: { scan, meters } }: StepProps): VNode {
  const start = (
    <Button kind="main" onClick={startScan}>
      {scan.kind === "idle" ? t.meters.search : t.meters.again}
    </Button>
  );
  switch (scan.kind) {
    case "idle":
      return <p>{start}</p>;
    case "running":
      return <ScanProgress {...scan} />;
    case "failed":
      return (
        <Notice title={t.refusals[scan.code] ?? t.refused(scan.code)}>
          <p class="quiet">{scan.port}</p>
          {start}
        </Notice>
      );
    case "done":
      return meters.length > 0 ? (
        <p class="lead" role="status">
          {t.meters.found(meters.length)}
        </p>
      ) : (
        <Notice title={t.meters.none} text={t.meters.noneText}>
          <p class="buttons">
            {start}
            <Button onClick={() => startScan("full")}>{t.meters.full}</Button>
          </p>
        </Notice>
      );
    default:
      return scan satisfies never;
  }
}

function ScanProgress({ asked, toAsk, secondsLeft }: Extract<ScanState, { kind: "running" }>): VNode {
  const left = secondsLeft === null ? "" : `, ${t.meters.left(secondsLeft)}`;
  return (
    <div class="search">
      <p class="lead" role="status">
        {t.meters.searching}
      </p>
      <progress max={Math.max(1, toAsk)} value={String(asked)} aria-label={t.meters.searching} />
      <p class="quiet">{t.meters.asked(asked, toAsk) + left}</p>
      <Button onClick={() => scanAction.run(() => perform("scan/stop"))}>{t.meters.stop}</Button>
    </div>
  );
}

function MoreMeters({ state: { scan, ports } }: StepProps): VNode {
  const action = useAction();
  const unanswered = scan.kind === "done" ? scan.unanswered : undefined;
  const { network, networkHint, networkSilent, networkClosed, networkFull } = t.meters;
  const unansweredText = unanswered?.isReachable ? networkSilent : networkClosed;
  const scanAddress = (sweep: Sweep) => perform("scan", { sweep, port: draft.value.address.trim() });
  const scanFully = () => action.run(() => scanAddress("full"));
  return (
    <details open={unanswered !== undefined || ports.length === 0}>
      <summary>{t.meters.missing}</summary>
      {ports.length > 0 && (
        <>
          <p class="quiet">{t.meters.fullText}</p>
          <p class="buttons">
            <Button onClick={startScan}>{t.meters.again}</Button>
            <Button onClick={() => startScan("full")}>{t.meters.full}</Button>
          </p>
        </>
      )}
      <Form action={action} onSubmit={() => scanAddress("short")}>
        <Field {...bindDraft("address")} label={network} hint={networkHint} maxlength={200} />
        <FormFault />
        {unanswered && <FaultText>{unansweredText(unanswered.address)}</FaultText>}
        <p class="buttons">
          <button type="submit">{t.meters.networkSearch}</button>
          {unanswered?.isReachable && <Button onClick={scanFully}>{networkFull}</Button>}
        </p>
      </Form>
    </details>
  );
}
