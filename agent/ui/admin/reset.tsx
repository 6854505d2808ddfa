/** The screen on which the owner deletes this gateway's household, so that the next one can set it up. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { ResetDoubt, ResetPreview } from "../../app/reset/planReset.ts";
import { act, askOwnerState, Secret } from "../gateway.ts";
import { t } from "../messages.ts";
import { Title } from "../pageParts.tsx";
import { faultOf } from "../refusals.ts";
import { Checkbox, Field, useFields } from "../shared/fields.tsx";
import { Form, FormFault, LinkButton, Notice, Submit } from "../shared/form.tsx";
import { usePolledQuery } from "../shared/query.ts";
import { explained, texts } from "./messages.ts";

const POLL_MS = 2_000;
const { reset } = texts;

export function Reset(props: ResetPreview & { onRequested(setupCode: string): void }): VNode {
  const { name, obstacle, doubts, unsentReadings, onRequested } = props;
  const { values, bind } = useFields({ "gateway-name": "", "reset-password": "" });
  const [ticked, setTicked] = useState<readonly ResetDoubt[]>([]);
  const tick = (doubt: ResetDoubt) => (isOn: boolean) =>
    setTicked(isOn ? [...ticked, doubt] : ticked.filter((one) => one !== doubt));
  const submit = async () => {
    const body = {
      name: values["gateway-name"],
      doubts: ticked,
      password: new Secret(values["reset-password"]),
    };
    const answer = await act<{ setupCode: string }>("admin/reset", body);
    if (answer.kind === "done") onRequested(answer.value.setupCode);
    return explained(faultOf(answer));
  };
  return (
    <>
      <Title text={reset.title} />
      <p class="lead">{reset.lead}</p>
      {obstacle !== null ? (
        <Notice title={reset.impossible} text={reset.obstacles[obstacle]} />
      ) : (
        <Form onSubmit={submit}>
          <p class="warning">{reset.final}</p>
          <LinkButton kind="link" href="#/money/year" text={reset.download} />
          {doubts.map((doubt) => (
            <div class="notice caution">
              <p>{reset.doubts[doubt].text(unsentReadings)}</p>
              <Checkbox
                label={reset.doubts[doubt].label}
                isChecked={ticked.includes(doubt)}
                onChange={tick(doubt)}
              />
            </div>
          ))}
          <Field {...bind("gateway-name")} label={reset.name(name)} />
          <Field {...bind("reset-password")} type="password" label={t.change.password} />
          <FormFault />
          <Submit>{reset.submit}</Submit>
        </Form>
      )}
    </>
  );
}

/** Shows the new setup code. The polling also makes systemd start the web UI again. */
export function ResetRequested({ setupCode }: { readonly setupCode: string }): VNode {
  const isDone = usePolledQuery(askOwnerState, POLL_MS).value?.isInStreet === false;
  return (
    <>
      <Title text={isDone ? reset.done : reset.running} />
      <p class="lead">{reset.code}</p>
      <p class="display">{setupCode}</p>
      <p role="status">{isDone ? reset.next : reset.wait}</p>
      {isDone && <LinkButton kind="main" href={`#${setupCode}`} text={reset.setUp} />}
    </>
  );
}
