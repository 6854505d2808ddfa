/** The scan for meters, which the wizard and the meters page share. */

import { createContext, type VNode } from "preact";
import { useContext } from "preact/hooks";
import type { PageState, ScanState, Sweep } from "../../web/pageState.ts";
import { t } from "../messages.ts";
import { createAction, type Fault, useAction } from "../shared/action.ts";
import { Field } from "../shared/fields.tsx";
import { Button, type Children, FaultText, Form, FormFault, Notice } from "../shared/form.tsx";
import { bindDraft, draft } from "./draft.ts";
import { NetworkDevices } from "./networkDevices.tsx";
import { perform } from "./setupState.ts";

type Props = { readonly state: Pick<PageState, "scan" | "ports" | "meters" | "devices"> };

/** Sends a request about the scan, by default to the wizard's routes. */
export const ScanRequests = createContext<(action: string, body?: object) => Promise<Fault | null>>(perform);

/** Other screens start a scan too, and the search shows why it failed. */
export const scanAction = createAction();

/** `children` are shown once a meter is found. */
export function MeterSearch({ state, children }: Props & Children): VNode {
  const { scan, ports, meters, devices } = state;
  const send = useContext(ScanRequests);
  const isUnanswered = scan.kind === "done" && scan.unanswered !== undefined;
  const hasNothing = ports.length === 0 && meters.length === 0 && scan.kind !== "running" && !isUnanswered;
  return (
    <>
      {!hasNothing && <Scan state={state} />}
      {hasNothing && devices.length === 0 && <Notice title={t.meters.noPort} text={t.meters.noPortText} />}
      <FormFault action={scanAction} />
      {scan.kind !== "running" && devices.length > 0 && (
        <NetworkDevices devices={devices} hasMeters={meters.length > 0} send={send} />
      )}
      {meters.length > 0 && children}
      {scan.kind !== "running" && <MoreMeters state={state} />}
    </>
  );
}

function useScanStart(): (sweep?: Sweep) => void {
  const send = useContext(ScanRequests);
  return (sweep = "short") => void scanAction.run(() => send("scan", { sweep }));
}

function Scan({ state: { scan, ports, meters } }: Props): VNode {
  const startScan = useScanStart();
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
      // The form says why an address gave no meter. The advice below is for a serial bus.
      if (meters.length === 0 && scan.unanswered !== undefined) return <Notice title={t.meters.none} />;
      if (meters.length === 0 && ports.every((port) => port.includes("://"))) return <p>{start}</p>;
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
  const send = useContext(ScanRequests);
  const left = secondsLeft === null ? "" : `, ${t.meters.left(secondsLeft)}`;
  return (
    <div class="search">
      <p class="lead" role="status">
        {t.meters.searching}
      </p>
      <progress max={Math.max(1, toAsk)} value={String(asked)} aria-label={t.meters.searching} />
      <p class="quiet">{t.meters.asked(asked, toAsk) + left}</p>
      <Button onClick={() => scanAction.run(() => send("scan/stop"))}>{t.meters.stop}</Button>
    </div>
  );
}

function MoreMeters({ state: { scan, ports } }: Props): VNode {
  const send = useContext(ScanRequests);
  const startScan = useScanStart();
  const action = useAction();
  const unanswered = scan.kind === "done" ? scan.unanswered : undefined;
  const { network, networkHint, networkSilent, networkClosed, networkFull } = t.meters;
  const unansweredText = unanswered?.isReachable ? networkSilent : networkClosed;
  const scanAddress = (sweep: Sweep) => send("scan", { sweep, port: draft.value.address.trim() });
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
