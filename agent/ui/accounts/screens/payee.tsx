/** Shows in a review who receives the money. */

import type { VNode } from "preact";
import type { Payee } from "../../../app/accounts/accountingViews.ts";
import { inGroupsOfFour } from "../../../input/bankIdentifiers.ts";
import { isolateName } from "../../shared/format.ts";
import { t } from "../messages.ts";

export function PayeeNote({ name, iban, formerIban }: Payee): VNode {
  return (
    <p class={formerIban === null ? "notice" : "notice bad"}>
      {t.payee.text(isolateName(name), inGroupsOfFour(iban))}{" "}
      {formerIban !== null && <b>{t.payee.changed(inGroupsOfFour(formerIban))}</b>}
    </p>
  );
}
