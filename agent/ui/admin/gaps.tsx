/** The screen on which the administrator enters closing readings for a home that has a gap. */

import type { VNode } from "preact";
import type { GapToClose } from "../../app/admin/closeGap.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { registerCount } from "../../core/metering/energy.ts";
import type { HomeChange } from "../../web/admin/adminRequests.ts";
import type { GapsView, HomeReview } from "../../web/admin/adminViews.ts";
import { momentText } from "../admissionText.ts";
import { t } from "../messages.ts";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { moneyText, SummaryList, type SummaryRow } from "../prices/priceSummary.tsx";
import { Field, useFields } from "../shared/fields.tsx";
import { Form, FormFault, LinkRow, Submit } from "../shared/form.tsx";
import { kwh } from "../shared/format.ts";
import { texts } from "./messages.ts";
import { useSigning } from "./useSigning.tsx";

type Change = Extract<HomeChange, { kind: "close-gap" }>;
type Review = Extract<HomeReview, { kind: "close-gap" }>;

type Props = PageData<GapsView> & Readonly<Record<"name" | "back", string>>;

/** One value on a meter's display. */
type Register = Readonly<Record<"id" | "label", string>> & { readonly lastWh: number | undefined };

/** Gaps are closed one at a time, oldest first. */
export function Gaps(props: Props): VNode {
  const { value, name, back } = props;
  const { values, bind, reset } = useFields<string>({});
  const { action, open, review, form } = useSigning<Change, Review>("admin", props, reset);
  const gap = value.gaps.find(({ isSigned }) => !isSigned);
  const home = shownName(name, value.displayNames);
  const registers = gap?.meters.flatMap(registersOf) ?? [];
  const whOf = ({ id }: Register) => typedWh(values[id] ?? "");
  if (open !== null && gap !== undefined) {
    const charge = BigInt(open.chargeMicro);
    const amount = moneyText(`${charge < 0n ? -charge : charge}`, value.currency);
    const rows = registers.map((one): SummaryRow => {
      const typed = whOf(one);
      const { lastWh } = one;
      return [
        one.label,
        [kwh(typed), ...(lastWh === undefined ? [] : [texts.gaps.more(kwh(typed - lastWh))])],
      ];
    });
    return form(
      open,
      <>
        <Title text={texts.gaps.reviewTitle} />
        <p class="lead">{periodText(home, gap)}</p>
        <SummaryList rows={[...rows, [charge < 0n ? texts.gaps.credit : texts.gaps.charge, [amount]]]} />
        <p class="warning">{texts.gaps.final}</p>
      </>,
    );
  }
  const submit = ({ to, meters }: GapToClose) => {
    const invalid = registers.find((one) => Number.isNaN(whOf(one)));
    if (invalid !== undefined) return { field: invalid.id, text: texts.gaps.notANumber };
    const typed = meters.map((meter) => ({
      serial: meter.serial,
      registersWh: registersOf(meter).map(whOf),
    }));
    return review({ kind: "close-gap", name, to, meters: typed });
  };
  return (
    <>
      <Title text={texts.gaps.title} />
      {value.gaps.some(({ isSigned }) => isSigned) && <p class="right">{texts.gaps.signed}</p>}
      {value.isWithheld && <p class="notice">{texts.gaps.withheld}</p>}
      {value.gaps.length === 0 && !value.isWithheld && <p class="right">{texts.gaps.none(home)}</p>}
      {gap !== undefined && (
        <Form action={action} onSubmit={() => submit(gap)}>
          <p class="lead">{periodText(home, gap)}</p>
          <p class="quiet">{hintOf(gap)}</p>
          {registers.map(({ id, label, lastWh }) => (
            <Field
              {...bind(id)}
              value={values[id] ?? ""}
              label={`${label} (kWh)`}
              hint={lastWh === undefined ? undefined : texts.gaps.last(kwh(lastWh))}
              inputmode="decimal"
            />
          ))}
          <FormFault />
          <Submit>{texts.gaps.review}</Submit>
        </Form>
      )}
      <LinkRow href={back} text={t.back} />
    </>
  );
}

function registersOf({ serial, role, lastWh }: GapToClose["meters"][number]): readonly Register[] {
  const names = registerCount(role) === 2 ? texts.gaps.directions : [t.roles[role]];
  return names.map((name, at) => ({
    id: `meter-${serial}-${at}`,
    label: texts.gaps.meter(serial, name),
    lastWh: lastWh[at],
  }));
}

/** Reads kWh with a decimal point or comma as Wh. Returns NaN for anything else. */
function typedWh(text: string): number {
  const [, whole, fraction = ""] = /^(\d{1,12})(?:[.,](\d{1,9}))?$/.exec(text.trim()) ?? [];
  return whole === undefined ? Number.NaN : Number(whole + fraction.slice(0, 3).padEnd(3, "0"));
}

function periodText(home: string, { begins, ends }: GapToClose): string {
  return texts.gaps.period(home, momentText(begins), momentText(ends));
}

function hintOf({ hasBothEnds, followsClosing }: GapToClose): string {
  if (hasBothEnds) return texts.gaps.bothEnds;
  return followsClosing ? texts.gaps.again : texts.gaps.read;
}
