/** What a region learns and may do, and the form that names its service. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { LinkChange } from "../../app/region/planLink.ts";
import { MAX_REGION_URL } from "../../core/ledger/state/regionState.ts";
import type { GatewayFault } from "../refusals.ts";
import { Checkbox, Field, FileField } from "../shared/fields.tsx";
import { Button, Form, FormFault, LinkRow, Submit } from "../shared/form.tsx";
import { texts } from "./messages.ts";

type Values = { readonly url: string; readonly caFile: File | null; readonly delegate: boolean };
type ConnectFields = readonly [Values, (change: Partial<Values>) => void];

/** Larger than the certificates that the ledger takes, but small enough for the gateway's request limit. */
const MAX_CA_FILE_BYTES = 12_000;

const { region } = texts;

/** Holds the form's values outside it, so that they are still there after a review. */
export function useConnectFields(): ConnectFields {
  const [values, setValues] = useState<Values>({ url: "", caFile: null, delegate: true });
  return [values, (change) => setValues((before) => ({ ...before, ...change }))];
}

export function Disclosure(): VNode {
  return (
    <>
      <section>
        <h2>{region.learns}</h2>
        <p>{region.learnsText}</p>
      </section>
      <section>
        <h2>{region.may}</h2>
        <p>{region.mayText}</p>
      </section>
    </>
  );
}

export function ConnectForm(props: {
  readonly fields: ConnectFields;
  onReview(change: LinkChange): Promise<GatewayFault | null>;
}): VNode {
  const [{ url, caFile, delegate }, edit] = props.fields;
  const submit = async () => {
    const caPem = caFile && caFile.size <= MAX_CA_FILE_BYTES ? await caFile.text() : null;
    // A private key must not cross the network, even though the gateway would refuse it.
    if (caFile !== null && (caPem === null || caPem.includes("PRIVATE KEY")))
      return { text: texts.refusals.CONNECT_CA_FILE ?? "" };
    const fault = await props.onReview({ kind: "connect", url, caPem, delegate });
    return fault?.refusal?.code === "CONNECT_URL" ? { ...fault, field: "region-url" } : fault;
  };
  return (
    <Form onSubmit={submit}>
      <section>
        <h2>{region.add}</h2>
        <p>{region.addText}</p>
        <LinkRow href="/page/v1/admin/region/genesis" download="" text={region.download} />
      </section>
      <section>
        <h2>{region.enter}</h2>
      </section>
      <Field
        id="region-url"
        label={region.url}
        hint={region.urlHint}
        maxlength={MAX_REGION_URL}
        value={url}
        onChange={(typed) => edit({ url: typed })}
      />
      {caFile === null ? (
        <FileField id="region-ca" label={region.caFile} onChange={(file) => edit({ caFile: file })} />
      ) : (
        <p>
          <Button onClick={() => edit({ caFile: null })}>{region.removeCa(caFile.name)}</Button>
        </p>
      )}
      <Checkbox
        label={region.delegate}
        isChecked={delegate}
        onChange={(isSet) => edit({ delegate: isSet })}
      />
      <FormFault />
      <Submit>{region.review}</Submit>
    </Form>
  );
}
