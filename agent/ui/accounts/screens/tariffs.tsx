/** The prices of a community: the standard ones, and its named tariffs. */

import type { VNode } from "preact";
import type { BillingDetails } from "../../../config/policy/billingDetails.ts";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { Field, type FieldProps, type Option, Select } from "../../shared/fields.tsx";
import { number } from "../../shared/format.ts";
import { type Column, Table } from "../../shared/table.tsx";
import { numberColumn } from "../components.tsx";
import { t } from "../messages.ts";
import { latestAccounts } from "../session.ts";

export type Entry = { entry(id: keyof BillingDetails): FieldProps };

export function PriceFields({ entry, tariffs }: Entry & Pick<AccountsState, "tariffs">): VNode {
  const { labels } = t.settings;
  const texts = t.community.tariffs;
  const columns: readonly Column<AccountsState["tariffs"][number]>[] = [
    { heading: texts.one, cell: ({ name }) => <bdi>{name}</bdi> },
    numberColumn(labels.buyerPrice, ({ buyerPrice = "–" }) => decimalText(buyerPrice)),
    numberColumn(labels.sellerPrice, ({ sellerPrice = "–" }) => decimalText(sellerPrice)),
  ];
  return (
    <section>
      <h2>{t.community.prices}</h2>
      <p class="quiet">{t.community.pricesText}</p>
      <div class="fields">
        <Field {...entry("buyerPrice")} inputmode="decimal" />
        <Field {...entry("sellerPrice")} inputmode="decimal" />
        <Select {...entry("netPrices")} options={Object.entries(texts.net)} />
      </div>
      <details open={tariffs.length > 0 || undefined}>
        <summary>{texts.title}</summary>
        <p class="quiet">{texts.text}</p>
        {tariffs.length > 0 && <Table isList columns={columns} rows={tariffs} />}
        <div class="fields">
          <Field {...entry("tariff")} />
          <Field {...entry("tariffBuyerPrice")} inputmode="decimal" />
          <Field {...entry("tariffSellerPrice")} inputmode="decimal" />
        </div>
      </details>
    </section>
  );
}

/** Lists the standard prices first. */
export function tariffOptions(): readonly Option[] {
  const named = latestAccounts.value?.tariffs ?? [];
  return [["", t.community.tariffs.standard], ...named.map(({ name }): Option => [name, name])];
}

/** Writes a stored decimal with the user's separator, and keeps all of its digits. */
export function decimalText(stored: string): string {
  return stored.replace(".", number(0, 1).charAt(1));
}
