/** The screen on which a street connects to a region, takes that back, or forbids uploads. */

import type { VNode } from "preact";
import type { LinkView } from "../../api/printed/regionConnection.ts";
import type { LinkChange, LinkPreview } from "../../app/region/planLink.ts";
import type { RegionPageView } from "../../web/admin/adminViews.ts";
import { momentText } from "../admissionText.ts";
import { t } from "../messages.ts";
import type { PageData } from "../ownerPage.tsx";
import { Success, Title } from "../pageParts.tsx";
import { SummaryList, type SummaryRow } from "../prices/priceSummary.tsx";
import { useAction } from "../shared/action.ts";
import { Button, FormFault, LinkButton, Notice } from "../shared/form.tsx";
import { texts } from "./messages.ts";
import { ConnectForm, Disclosure, useConnectFields } from "./regionForm.tsx";
import { useSigning } from "./useSigning.tsx";

type Review = LinkPreview & { readonly change: LinkChange };
type Step = Exclude<LinkChange["kind"], "connect">;

const { region } = texts;

export function Region(page: PageData<RegionPageView>): VNode {
  const { value } = page;
  const { open, review, form: signingForm } = useSigning<LinkChange, LinkPreview>("admin/region", page);
  const stepping = useAction();
  const fields = useConnectFields();
  if (open !== null) return signingForm(open, <ReviewText {...open} />);
  const { isSupported, link, waiting } = value;
  const newest = waiting ?? link;
  const form = <ConnectForm fields={fields} onReview={review} />;
  return (
    <>
      <Title text={region.title} />
      {waiting !== null && <Success>{region.waiting}</Success>}
      <p class="lead">{region.states[link.kind]}</p>
      <Connection {...value} />
      {!isSupported && (
        <Notice title={region.upgrade} text={region.upgradeText}>
          <LinkButton kind="link" href="#/admin/upgrade" text={texts.upgrade.title} />
        </Notice>
      )}
      {newest.kind === "none" && <Disclosure />}
      {isSupported && newest.kind === "none" && form}
      {newest.kind === "connected" && (
        <details>
          <summary>{region.change}</summary>
          <Disclosure />
          {form}
        </details>
      )}
      <p class="buttons">
        {(isSupported ? stepsFrom(newest) : []).map((kind) => (
          <Button onClick={() => stepping.run(() => review({ kind }))}>{region.steps[kind].title}</Button>
        ))}
      </p>
      <FormFault action={stepping} />
      <LinkButton kind="link" href="#/admin" text={t.back} />
    </>
  );
}

function Connection({ link, contact }: RegionPageView): VNode | null {
  if (contact === null) return <SummaryList rows={linkRows(link)} />;
  const { url, lastContact, failure, refusal, role } = contact;
  const last = [lastContact === null ? region.noContact : momentText(lastContact)];
  const rows: readonly SummaryRow[] = [
    ...(link.kind === "connected" ? linkRows(link) : [[region.bySetting, [url]] as const]),
    [region.lastContact, role === "standby" ? [...last, region.standby] : last],
  ];
  return (
    <>
      {refusal === "UPLOAD_UNKNOWN_STREET" ? (
        <Notice title={region.notAdded} text={region.notAddedText}>
          <a href="/page/v1/admin/region/genesis" download>
            {region.download}
          </a>
        </Notice>
      ) : (
        failure !== null && (
          <Notice title={region.failed} text={texts.refusals[failure] ?? t.refused(refusal ?? failure)} />
        )
      )}
      <SummaryList rows={rows} />
    </>
  );
}

function ReviewText({ change, before, after, service, warning }: Review): VNode {
  const { title, text } = region.steps[change.kind];
  const isDelegating = after.kind === "connected" && after.delegates !== null;
  const wasDelegating = before?.kind === "connected" && before.delegates !== null;
  const named: readonly SummaryRow[] = service
    ? [[region.name, [`${service.name} (${service.currency})`]]]
    : [];
  return (
    <>
      <Title text={title} />
      <p class="lead">{text}</p>
      <SummaryList rows={[...named, ...linkRows(after)]} />
      {isDelegating && <p class="warning">{region.compare}</p>}
      {warning !== null && <p class="warning">{region.warnings[warning]}</p>}
      {wasDelegating && !isDelegating && <p>{region.pricesStay}</p>}
      {before?.kind === "connected" && after.kind !== "connected" && <p>{region.dataStays}</p>}
    </>
  );
}

function linkRows(link: LinkView): readonly SummaryRow[] {
  if (link.kind !== "connected") return [];
  const { url, delegates } = link;
  const rows: readonly SummaryRow[] = [
    [region.url, [url]],
    [region.delegation, [delegates === null ? region.notDelegated : region.delegated]],
  ];
  if (delegates === null) return rows;
  return [
    ...rows,
    [region.gridAdminKey, [delegates.gridAdmin]],
    [region.regulatorKey, [delegates.regulator]],
  ];
}

function stepsFrom(link: LinkView): readonly Step[] {
  if (link.kind !== "connected") return [link.kind === "none" ? "forbid" : "allow"];
  return link.delegates === null ? ["disconnect", "forbid"] : ["end-delegation", "disconnect", "forbid"];
}
