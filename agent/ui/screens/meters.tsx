/** Step 1 of the wizard: scanning for the home's meters and configuring them. */

import type { ComponentChildren } from "preact";
import type { Sweep } from "../../web/pageState.ts";
import { choicesOf, firstProblem, householdOf } from "../household.ts";
import { t } from "../messages.ts";
import { button, choice, faultText, field, form, notice, quiet } from "../shared/formControls.tsx";
import { backButton, faultOf, heading, submit } from "../stepParts.tsx";
import { change, type Draft, perform, type Ui, updateDraft } from "../ui.ts";
import { homeName } from "./homeName.ts";
import { meterPart } from "./meter.tsx";

const VOLTS = 230;
/** Common main fuse ratings, as phases and amperes. */
const FUSES = [
  [1, 25],
  [1, 40],
  [1, 63],
  [1, 100],
  [3, 16],
  [3, 25],
  [3, 35],
  [3, 50],
  [3, 63],
  [3, 80],
  [3, 100],
] as const;

export function meters(ui: Ui): ComponentChildren {
  const { scan, ports = [], meters: found = [] } = ui.state ?? {};
  return [
    heading(1, t.meters.title),
    ports.length === 0 && found.length === 0 && scan?.kind !== "running"
      ? notice(t.meters.noPort, <p>{t.meters.noPortText}</p>)
      : searchPart(ui),
    faultOf(ui, "scan"),
    found.length > 0 && foundPart(ui),
    scan?.kind !== "running" && morePart(ui),
    ui.draft.isChanging && backButton(() => updateDraft({ isChanging: false })),
  ];
}

/** Returns to this step from a saved household, and scans again. The meter settings entered on this device are kept. */
export function changeHousehold({ draft, state }: Ui, part: Partial<Draft>): void {
  const name = state !== null && state.place.kind !== "new" ? state.place.name : "";
  updateDraft({ isChanging: true, home: draft.home || name, openPort: state?.mayOpenPort === true, ...part });
  void perform("scan", { sweep: "short" });
}

function searchPart(ui: Ui): ComponentChildren {
  const scan = ui.state?.scan ?? { kind: "idle" };
  const search = (text: string) => button(text, () => void perform("scan", { sweep: "short" }), "main");
  switch (scan.kind) {
    case "idle":
      return <p>{search(t.meters.search)}</p>;
    case "running": {
      const { asked, toAsk, secondsLeft } = scan;
      const left = secondsLeft === null ? "" : `, ${t.meters.left(secondsLeft)}`;
      return (
        <div class="search">
          <p class="lead" role="status">
            {t.meters.searching}
          </p>
          <progress max={Math.max(1, toAsk)} value={String(asked)} aria-label={t.meters.searching} />
          {quiet(`${t.meters.asked(asked, toAsk)}${left}`)}
          {button(t.meters.stop, () => void perform("scan/stop"))}
        </div>
      );
    }
    case "failed":
      return notice(t.refusals[scan.code] ?? t.refused(scan.code), quiet(scan.port), search(t.meters.again));
    case "done": {
      const count = ui.state?.meters.length ?? 0;
      const full = button(t.meters.full, () => void perform("scan", { sweep: "full" }));
      const buttons = (
        <p class="buttons">
          {search(t.meters.again)}
          {full}
        </p>
      );
      if (count === 0) return notice(t.meters.none, <p>{t.meters.noneText}</p>, buttons);
      return (
        <p class="lead" role="status">
          {t.meters.found(count)}
        </p>
      );
    }
    default:
      return scan satisfies never;
  }
}

function foundPart(ui: Ui): ComponentChildren {
  const choices = choicesOf(ui);
  const missing = firstProblem(ui, choices);
  const { connectionW, openPort } = ui.draft;
  const make = async () => {
    if (missing !== null) change({ fault: { action: "household", text: missing } });
    else if (await perform("household", householdOf(ui, choices))) updateDraft({ isChanging: false });
  };
  return form(
    () => void make(),
    <ul class="meters">{choices.map((chosen) => meterPart(ui, chosen))}</ul>,
    homeName(ui),
    choice(
      "fuse",
      t.meters.rating,
      FUSES.map(([phases, amperes]) => [String(phases * amperes * VOLTS), `${phases} × ${amperes} A`]),
      String(connectionW),
      (value) => updateDraft({ connectionW: Number(value) }),
    ),
    quiet(t.meters.ratingHint),
    portTick(openPort, () => updateDraft({ openPort: !openPort })),
    faultOf(ui, "household"),
    submit(ui, t.meters.done, "household"),
  );
}

/** Renders the checkbox that allows a port mapping on the router. It is off by default, because the owner must agree. */
export function portTick(checked: boolean, onChange: () => void): ComponentChildren {
  const tick = <input type="checkbox" checked={checked} onChange={onChange} />;
  return [
    <label class="tick">
      {tick}
      {t.meters.openPort}
    </label>,
    quiet(t.meters.openPortHint),
  ];
}

function morePart(ui: Ui): ComponentChildren {
  const { address } = ui.draft;
  const hasPort = (ui.state?.ports.length ?? 0) > 0;
  const unanswered = ui.state?.scan.kind === "done" ? ui.state.scan.unanswered : undefined;
  const scanAddress = (sweep: Sweep) => void perform("scan", { sweep, port: address.trim() }, "network");
  return (
    <details open={unanswered !== undefined || !hasPort}>
      <summary>{t.meters.missing}</summary>
      {hasPort && [
        quiet(t.meters.fullText),
        <p class="buttons">
          {button(t.meters.again, () => void perform("scan", { sweep: "short" }))}
          {button(t.meters.full, () => void perform("scan", { sweep: "full" }))}
        </p>,
      ]}
      {form(
        () => scanAddress("short"),
        field({
          id: "address",
          label: t.meters.network,
          value: address,
          hint: t.meters.networkHint,
          maxlength: 200,
          onInput: (text) => updateDraft({ address: text }),
        }),
        faultOf(ui, "network"),
        unanswered !== undefined &&
          faultText(t.meters[unanswered.isReachable ? "networkSilent" : "networkClosed"](unanswered.address)),
        <p class="buttons">
          <button type="submit">{t.meters.networkSearch}</button>
          {unanswered?.isReachable === true && button(t.meters.networkFull, () => scanAddress("full"))}
        </p>,
      )}
    </details>
  );
}
