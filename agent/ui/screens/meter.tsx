/** Renders one meter in the wizard: its model, live power, role and direction check. */

import type { ComponentChildren } from "preact";
import { TELEGRAM_KINDS } from "../../core/membership/meterArrangement.ts";
import { FUELS } from "../../core/membership/meterRoles.ts";
import { type MeterChoice, needsLabel } from "../household.ts";
import { t } from "../messages.ts";
import { button, choice, faultText, field, quiet } from "../shared/formControls.tsx";
import { powerText } from "../shared/locale.ts";
import { change, type MeterDraft, type Ui, updateDraft } from "../ui.ts";
import { keyPart } from "./meterKey.tsx";

type Say = (part: MeterDraft) => void;

const ROLES = ["consumption", "generation", "grid", "none"] as const;

export function meterPart(ui: Ui, chosen: MeterChoice): ComponentChildren {
  const { meter, role } = chosen;
  const ports = [...new Set(ui.state?.meters.map(({ port }) => port))];
  const id = `meter-${meter.unitId}-${ports.indexOf(meter.port)}-${meter.kinds[0]?.id}`;
  const say = (part: MeterDraft) => sayOf(ui, meter.id, part);
  const [kind] = meter.kinds;
  if (kind === undefined)
    return (
      <li key={id}>
        <h2>{t.meters.media[meter.mbusMedium ?? ""] ?? t.meters.unknownKind}</h2>
        {meter.hint === undefined ? (
          quiet(t.meters.address(meter.unitId))
        ) : (
          <p class="quiet" lang="en">
            {meter.hint}
          </p>
        )}
      </li>
    );
  const facts = [
    ...(ports.length > 1 ? [meter.port.replace(/^\/.*\//, "")] : []),
    ...(TELEGRAM_KINDS.includes(kind.id) ? [] : [t.meters.address(meter.unitId)]),
    ...(meter.serial === null ? [] : [t.meters.serialOf(meter.serial)]),
  ];
  const isReadable = (meter.key ?? "accepted") === "accepted";
  const roles = ROLES.map((each) => [each, t.meters.roles[each]] as const);
  return (
    <li key={id}>
      <h2>{meter.kinds.find((each) => each.id === chosen.kind)?.name ?? kind.name}</h2>
      {quiet(facts.join(" · "))}
      {role !== null && [keyPart(ui, meter, id), isReadable && powerPart(chosen)]}
      {choice(`${id}-role`, t.meters.role, roles, role ?? "none", (value) => say({ role: value }))}
      {role !== null && isReadable && [checkPart(chosen, say), detailsPart(id, chosen, say)]}
    </li>
  );
}

/** Renders the fields for details that the meter does not report itself. */
function detailsPart(
  id: string,
  { meter, role, fuel, kind, serial, generationBehind }: MeterChoice,
  say: Say,
): ComponentChildren {
  const fuels = FUELS.map((each) => [each, t.meters.fuels[each]] as const);
  const kinds = meter.kinds.map((each) => [each.id, each.name] as const);
  return [
    role === "generation" &&
      choice(`${id}-fuel`, t.meters.fuel, fuels, fuel ?? "solar", (value) => say({ fuel: value })),
    generationBehind !== undefined &&
      choice(
        `${id}-feed-in`,
        t.meters.feedIn,
        Object.entries(t.meters.feedIns),
        generationBehind ? "behind" : "separate",
        (value) => say({ feedIn: value }),
      ),
    needsLabel(meter) && quiet(t.meters.tariffs),
    kinds.length > 1 &&
      choice(`${id}-kind`, t.meters.kind, kind === "" ? [["", ""], ...kinds] : kinds, kind, (value) =>
        say({ kind: value }),
      ),
    meter.serial === null &&
      field({
        ...{ id: `${id}-serial`, label: t.meters.serial, value: serial, hint: t.meters.serialHint },
        maxlength: 32,
        onInput: (text) => say({ serial: text }),
      }),
  ];
}

/** Saves a change to a meter's settings. Reversing the direction restarts the direction check. */
function sayOf(ui: Ui, id: string, part: MeterDraft): void {
  const { [id]: _, ...watched } = ui.watched;
  if (part.invert !== undefined) change({ watched });
  updateDraft({ meters: { ...ui.draft.meters, [id]: { ...ui.draft.meters[id], ...part } } });
}

function powerPart({ meter, role, invert }: MeterChoice): ComponentChildren {
  const { powerW, ageSeconds, problem, importWh } = meter;
  if (powerW === null && importWh !== null && problem === null)
    return (
      <p class="right" role="status">
        {t.meters.noPower(Math.floor(importWh / 1_000))}
      </p>
    );
  if (powerW === null || ageSeconds === null)
    return problem === null ? quiet(t.meters.reading) : faultText(t.refusals[problem] ?? t.meters.silent);
  const flowW = invert ? -powerW : powerW;
  const shown = role === "generation" ? -flowW : role === "grid" ? Math.abs(flowW) : flowW;
  const isOld = ageSeconds > 15;
  const messages = {
    consumption: t.meters.uses,
    generation: t.meters.gives,
    grid: flowW < 0 ? t.meters.feeds : t.meters.takes,
  };
  const { value, unit } = powerText(shown);
  return (
    <p class={isOld ? "power old" : "power"}>
      <b>{value}</b>
      {` ${unit} `}
      <span>{isOld ? t.age(ageSeconds) : messages[role ?? "consumption"]}</span>
    </p>
  );
}

function checkPart({ meter, role, advice, invert }: MeterChoice, say: Say): ComponentChildren {
  const turn = button(t.meters.turn, () => say({ invert: !invert }));
  if (meter.finding === "contradicts") return faultText(t.meters.contradicts);
  switch (advice?.kind) {
    case undefined:
      return null;
    case "rose": {
      const { value, unit } = powerText(advice.byW);
      return (
        <p class="right" role="status">
          {t.meters.rose(`${value} ${unit}`)}
        </p>
      );
    }
    case "generates":
      return (
        <p class="right" role="status">
          {t.meters.generates}
        </p>
      );
    case "dark":
      return quiet(t.meters.dark);
    case "reversed":
      return (
        <div class="check">
          {faultText(t.meters.reversed)}
          {turn}
        </div>
      );
    case "kettle": {
      const text = <p>{t.meters.kettle}</p>;
      const fell = button(invert ? t.meters.turnBack : t.meters.fell, () => say({ invert: !invert }), "link");
      return (
        <div class="check">
          {text}
          {role === "grid" || invert ? fell : null}
        </div>
      );
    }
    default:
      return advice satisfies undefined;
  }
}
