/** The page at `#/prices`, on which the holder of the admin key reviews and signs new prices. */

import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { ChangePreview, PricesState } from "../../web/prices/priceViews.ts";
import type { TypedTariff } from "../../web/requestSchemas.ts";
import { SigningForm } from "../adminKey/signingForm.tsx";
import { UpgradeNotice } from "../adminKey/upgradeNotice.tsx";
import { act, askPrices } from "../gateway.ts";
import { t } from "../messages.ts";
import { OwnerPage, type PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { faultOf } from "../refusals.ts";
import { type Action, type Fault, useAction } from "../shared/action.ts";
import { Checkbox, Field } from "../shared/fields.tsx";
import { Button, Form, FormFault, LinkButton, Notice, Submit } from "../shared/form.tsx";
import {
  AmountField,
  answerFault,
  BROWSER,
  bindPrice,
  PlaceFields,
  PriceFields,
  type PriceForm,
  priceFault,
  SharingField,
  useFaultFocus,
} from "./priceFields.tsx";
import { initialTexts, isCommunityForm, type PriceTexts, requestOf } from "./priceInput.ts";
import { PriceWarnings, priceRows, SummaryList, startText, termRows } from "./priceSummary.tsx";

/** A change that the gateway has planned, with the request that it was planned from. */
type Review = ChangePreview & { readonly tariff: TypedTariff; readonly isSigned?: boolean };

type Props = PageData<PricesState> & Pick<PriceForm, "typed" | "onChange">;

const POLL_MS = 3_000;
const LIST_LINK = { kind: "link", href: "#/changes", text: t.change.list } as const;

/** The typed prices are kept here, so that they are still there after a new sign-in. */
export function PricesPage(): VNode {
  const [typed, setTyped] = useState<PriceTexts>({});
  return (
    <OwnerPage texts={t.change} read={() => askPrices(BROWSER.timeZone)} pauseMs={POLL_MS}>
      {(page) => <Prices {...page} typed={typed} onChange={setTyped} />}
    </OwnerPage>
  );
}

function Prices(props: Props): VNode {
  const { value: street, send } = props;
  const action = useAction();
  const [review, setReview] = useState<Review | null>(null);
  const close = () => setReview(null);
  const plan = async (tariff: TypedTariff) => {
    const answer = await act<ChangePreview>("prices/preview", tariff);
    setReview(answer.kind === "done" ? { ...answer.value, tariff } : null);
    return priceFault(faultOf(answer));
  };
  if (review === null && street.obstacle !== null) return <Overview street={street} />;
  if (review === null) return <EditForm {...props} action={action} onReview={plan} />;
  if (review.isSigned) return <Signed {...props} review={review} onClose={close} />;
  const { tariff, start, hash, prices, before, warnings, upgrade } = review;
  const sign = async (key: object) => {
    const { fault, value } = await send("prices/sign", {
      tariff,
      start,
      upgradeTo: upgrade?.toVersion,
      ...key,
    });
    // The gateway may have signed even though its answer was lost.
    if (fault !== null && !value?.waiting.includes(hash) && !value?.deployed.includes(hash))
      return fault.refusal?.code === "PAGE_PRICES_OUTDATED" ? ((await plan(tariff)) ?? fault) : fault;
    setReview({ ...review, isSigned: true });
    props.onChange({});
    return null;
  };
  return (
    <SigningForm action={action} hash={hash} onSign={sign} onBack={close}>
      <Title text={t.change.reviewTitle} />
      <p class="lead">{t.change.starts(startText(prices))}</p>
      {upgrade && <UpgradeNotice {...upgrade} />}
      <PriceWarnings warnings={warnings} />
      <SummaryList rows={termRows(prices, street)} before={before === null ? [] : termRows(before, street)} />
      <p class="quiet">{before !== null && t.change.kept}</p>
    </SigningForm>
  );
}

function EditForm(
  props: Props & { readonly action: Action; onReview(tariff: TypedTariff): Promise<Fault | null> },
): VNode {
  const { value: street, typed, onChange, action, onReview } = props;
  const { mode, isSite, replaced: before } = street;
  const initial = useMemo(() => initialTexts(before, BROWSER), [before?.version]);
  const form = { mode, isSite, before, initial, typed, onChange, locale: BROWSER.locale };
  const hasCurrency = typeof before?.currency === "string";
  const { hints, labels } = t.prices;
  const isAnswered = typeof before?.sharing === "string";
  const sharing = <SharingField form={form} hasCommunities={street.hasCommunities} />;
  useFaultFocus(action);
  return (
    <Form action={action} onSubmit={async () => answerFault(form) ?? onReview(requestOf(form))}>
      <Overview street={street} />
      <section>
        <h2>{t.change.fresh}</h2>
        {!hasCurrency && before !== null && <p class="quiet">{t.change.noCurrency}</p>}
      </section>
      {!hasCurrency && <PlaceFields form={form} />}
      <PriceFields form={form} />
      {!isAnswered && sharing}
      <details>
        <summary>{t.change.more}</summary>
        <Field {...bindPrice(form, "from")} type="date" label={labels.from} hint={hints.from} />
        <AmountField form={form} id="fee" hint={hints.fee} />
        {!isCommunityForm(form) && <AmountField form={form} id="creditLimit" hint={hints.creditLimit} />}
        {isAnswered && sharing}
        {hasCurrency && <PlaceFields form={form} />}
      </details>
      {street.scheduled.length > 0 && (
        <Checkbox
          label={labels.cancelScheduled}
          isChecked={typed.cancelScheduled === true}
          onChange={(cancelScheduled) => onChange({ ...typed, cancelScheduled })}
        />
      )}
      <FormFault />
      <Submit>{t.change.review}</Submit>
    </Form>
  );
}

function Overview({ street }: { readonly street: PricesState }): VNode {
  const { current, scheduled, obstacle, hasRefusedChange } = street;
  return (
    <>
      <Title text={t.change.title} />
      {obstacle !== null && <Notice title={t.change.impossible} text={t.change.obstacles[obstacle]} />}
      {hasRefusedChange && <Notice title={t.change.refused} text={<LinkButton {...LIST_LINK} />} />}
      {street.isOverridden && (
        <Notice
          title={t.change.voted}
          text={<LinkButton kind="link" href="#/neighbours/votes" text={t.change.toVotes} />}
        />
      )}
      {current === null && scheduled.length === 0 && (
        <Notice title={t.prices.none} text={t.prices.noneText} />
      )}
      {current !== null && (
        <section>
          <h2>{t.change.current}</h2>
          <SummaryList rows={priceRows(current, street)} />
        </section>
      )}
      {scheduled.map((later) => (
        <section>
          <h2>{t.change.scheduled(startText(later))}</h2>
          {later.isWaiting && <p class="quiet">{t.change.unconfirmed}</p>}
          <SummaryList rows={priceRows(later, street)} />
        </section>
      ))}
    </>
  );
}

function Signed(props: Props & { readonly review: Review; onClose(): void }): VNode {
  const { value: street, isStale, review, onClose } = props;
  const isDeployed = street.deployed.includes(review.hash);
  const hasFailed = !isDeployed && !street.waiting.includes(review.hash) && !isStale;
  return (
    <>
      <Title text={hasFailed ? t.change.failed : t.change.signed} />
      <p class="lead">{hasFailed ? t.change.failedText : t.change.starts(startText(review.prices))}</p>
      {!hasFailed && (
        <p class={isDeployed ? "right" : "warning"} role="status">
          {isDeployed ? t.change.confirmed : t.change.waiting}
        </p>
      )}
      {!hasFailed && <SummaryList rows={priceRows(review.prices, street)} />}
      <p class="buttons">
        <Button onClick={onClose}>{t.change.again}</Button>
        <LinkButton {...LIST_LINK} />
      </p>
    </>
  );
}
