/** Parses one move, as it is typed into a command, a form or a row of a list. */
import type { Tenant } from "../../../config/stored/tenantsFile.ts";
import { HOUSE, readSiteAccount, type SiteAccount } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { labelOf } from "../../../core/membership/label.ts";
import type { Tenancy } from "../../../core/site/tenancy.ts";
import { type Wh, wh } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import { amountReader, dateReader, type Parsed } from "../../../input/valueParsers.ts";
import { flatsOf } from "../bills/overview.ts";
import type { OpenAccounts } from "../site/openAccounts.ts";
import type { SiteAccounts } from "../site/siteAccounts.ts";
import { intervalOf, parseTenantText } from "../site/typedValues.ts";

/** A tenancy, with what is known about its tenant. */
export type Move = Tenancy & { readonly tenant: Partial<Tenant> };

/** The texts of a move. `to` is an account number or `vacant`, and `on` is the first day. */
export type MoveTexts = Readonly<
  Partial<Record<"flat" | "to" | "on" | "register" | "name" | "address", string>>
>;

/** Returns a parsed value. For an invalid one, it throws, or records the fault and returns null. */
export type Take = <Value>(field: string, read: Parsed<Value>) => Value | null;

const VACANT = /^(vacant|leer|house)$/i;
const MILLIONTHS_PER_WH = 1_000n;

/** Returns the move, or null if `take` has recorded that its flat, account or day is invalid. */
export function typedMove(
  { siteAccounts, nowMs }: Pick<OpenAccounts, "siteAccounts" | "nowMs">,
  texts: MoveTexts,
  take: Take,
  readDate = dateReader([]),
): Move | null {
  const point = take("flat", parseFlat(siteAccounts, texts.flat ?? ""));
  const account = take("account", parseAccount(texts.to ?? ""));
  const from = take("day", intervalOf(siteAccounts, texts.on ?? "", nowMs(), readDate));
  const register = texts.register ? take("register", parseRegister(texts.register)) : null;
  const tenant = typedTenant(texts, take);
  return point === null || account === null || from === null
    ? null
    : { point, account, from, register, tenant };
}

/** Returns the tenant's name and address, as far as they are given. */
export function typedTenant(texts: MoveTexts, take: Take): Move["tenant"] {
  const name = take("name", parseTenantText(texts.name ?? ""));
  const address = take("address", parseTenantText(texts.address ?? ""));
  return { ...(name && { name }), ...(address && { address }) };
}

/** Finds a flat by its name, however that is spelt. */
export function parseFlat(siteAccounts: SiteAccounts, text: string): Parsed<MemberId> {
  const value = flatsOf(siteAccounts).get(labelOf(text));
  return value
    ? { value }
    : { message: msg`the site has no flat ${text}`, fix: msg`\`edso site accounts\` lists the flats` };
}

/** Parses an account number. A vacant flat belongs to the house's account. */
export function parseAccount(text: string): Parsed<SiteAccount> {
  const value = VACANT.test(text) ? HOUSE : readSiteAccount(text);
  return value
    ? { value }
    : {
        message: msg`"${text}" is not an account number`,
        fix: msg`use a number from 1 to 999999, or vacant`,
      };
}

function parseRegister(text: string): Parsed<Wh> {
  const read = amountReader([], null)(text);
  if (!("value" in read)) return read;
  return read.value < 0n
    ? { message: msg`${text} is negative`, fix: msg`enter the meter reading in kWh` }
    : { value: wh(read.value / MILLIONTHS_PER_WH) };
}
