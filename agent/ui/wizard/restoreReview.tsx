/** Shows whose backup was opened, and asks for the adapters whose names have changed. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RestorePreview } from "../../web/recovery/recoveryViews.ts";
import { texts, timeText } from "../backup/messages.ts";
import { Title } from "../pageParts.tsx";
import { SummaryList } from "../prices/priceSummary.tsx";
import type { Fault } from "../shared/action.ts";
import { Checkbox, type Option, Select, useFields } from "../shared/fields.tsx";
import { Button, Form, FormEnd } from "../shared/form.tsx";

type Props = {
  readonly preview: RestorePreview;
  onStart(ports: readonly string[]): Promise<Fault | null>;
  onBack(): void;
};

const t = texts.restore;

export function RestoreReview({ preview, onStart, onBack }: Props): VNode {
  const { lines, freePorts } = preview;
  const missing = lines.filter(({ isMissing }) => isMissing);
  const suggested = missing.length === 1 && freePorts.length === 1 ? freePorts[0] : undefined;
  const { values, bind } = useFields(
    Object.fromEntries(missing.map(({ port }) => [port, suggested ?? port])),
  );
  const [isOff, setOff] = useState(false);
  const start = () =>
    isOff ? onStart(lines.map(({ port }) => values[port] ?? port)) : { text: t.isOffMissing };
  const free = freePorts.map((port): Option => [port, port.slice(port.lastIndexOf("/") + 1)]);
  return (
    <Form onSubmit={start}>
      <Title text={t.review} />
      <Summary {...preview} />
      {missing.length > 0 && <p class="warning">{free.length > 0 ? t.portText : t.noPorts}</p>}
      {free.length > 0 &&
        missing.map(({ port, serials }) => (
          <Select
            {...bind(port)}
            label={t.port(serials.join(", "))}
            options={[...free, [port, t.samePort]]}
          />
        ))}
      {preview.lacksServiceFiles && <p class="quiet">{t.serviceFiles}</p>}
      <Checkbox label={t.isOff} isChecked={isOff} onChange={setOff} />
      <FormEnd submitText={t.start}>
        <Button onClick={onBack}>{t.other}</Button>
      </FormEnd>
    </Form>
  );
}

function Summary({ name, street, madeAtMs, version, isFull, lines }: RestorePreview): VNode {
  const rows = [
    [t.home, [name]],
    [t.street, [street ?? t.noStreet]],
    [t.madeAt, [madeAtMs === null ? t.undated(version) : timeText(madeAtMs)]],
    [t.kind, [isFull ? t.full : t.small]],
    [t.meters, [lines.flatMap(({ serials }) => serials).join(", ")]],
  ] as const;
  return <SummaryList rows={rows} />;
}
