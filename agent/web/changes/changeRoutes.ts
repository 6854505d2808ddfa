/**
 * The routes of the list of changes.
 *
 * @source docs/reference/web-ui.md, "The list of changes"
 */

import { type Context, Hono } from "hono";
import * as z from "zod";
import { passphraseFor } from "../../api/boundPassphrase.ts";
import { type ChangeView, changeIds } from "../../api/changes.ts";
import { ChangeError } from "../../app/admin/changeError.ts";
import { planSigningAgain } from "../../app/admin/signAgain.ts";
import { rosterHistoryOf } from "../../app/ledger/reader/history.ts";
import { waitingTransactions } from "../../app/prices/tariffStreet.ts";
import { encode } from "../../core/codec.ts";
import { hashOf } from "../../core/hash.ts";
import { openStreetHistory, withRosterHistoryEntry } from "../../core/ledger/reports/streetHistory.ts";
import { genesisState, type LedgerContext } from "../../core/ledger/state/context.ts";
import { GRID_ADMIN, transactionId } from "../../core/ledger/state/transaction.ts";
import { knownPlainName } from "../../core/membership/aliases.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { height } from "../../core/units.ts";
import { isOwner, ownerOrInstaller } from "../access/visitors.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import { withValidBody } from "../guards.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import type { PriceModules } from "../prices/priceModules.ts";
import { signPricesRequest } from "../requestSchemas.ts";
import { type ChangeList, contentOf, type NamedStreet, type SigningReview } from "./changeViews.ts";

/** A setup session sees the kinds of change that it can make itself. */
const FOR_INSTALLERS = ["policy", "roster"];
const idsRequest = z.object({ ids: changeIds.min(1) });
const signRequest = signPricesRequest.omit({ tariff: true, start: true }).extend(idsRequest.shape);

export function changeRoutes(parts: PageParts): Hono {
  const { prices: modules, logger } = parts.modules;
  const app = new Hono().use(ownerOrInstaller(parts));
  const serve = <Asked extends z.infer<typeof idsRequest>>(
    path: string,
    schema: z.ZodType<Asked>,
    act: (asked: Asked) => Promise<object>,
  ) =>
    app.post(
      path,
      withValidBody(schema, async (context, asked) => {
        const visible = new Set((await visibleChanges(parts, context)).map(({ id }) => id));
        if (!asked.ids.every((id) => visible.has(id))) throw new ChangeError("CHANGE_NOT_REFUSED");
        return context.json(await act(asked));
      }),
    );
  app.get("/", async (context) =>
    context.json(await listOf(parts.modules, await visibleChanges(parts, context))),
  );
  serve("/dismiss", idsRequest, async ({ ids }) => {
    await modules.agent().markChangesSeen({ ids });
    return { ids };
  });
  serve("/review", idsRequest, async ({ ids }) => (await planOf(modules, ids)).review);
  serve("/sign", signRequest, async (asked) => {
    await parts.installer.withSecret(asked.passphrase, (secret) => sign(modules, asked, secret));
    logger.info("page.changes.signed", { count: asked.ids.length });
    return { ids: asked.ids };
  });
  return app;
}

async function visibleChanges(parts: PageParts, context: Context): Promise<readonly ChangeView[]> {
  const { changes } = await parts.modules.prices.agent().changes();
  if (await isOwner(context, parts)) return changes;
  return changes.filter(({ signer, kind }) => signer === GRID_ADMIN && FOR_INSTALLERS.includes(kind));
}

async function listOf(modules: PageModules, views: readonly ChangeView[]): Promise<ChangeList> {
  const street = await streetOf(modules.prices);
  const listWith = (names: NamedStreet["names"]) =>
    views.flatMap(({ signed, ...view }) =>
      waitingTransactions({ waitingAdminTransactions: [signed] }).map(({ content }) => ({
        ...view,
        ...contentOf(content, view.what, { ...street, names }),
      })),
    );

  // Only the membership history names a home that has joined and left again, and reading it takes longer.
  const changes = listWith(street.names);
  const lacksName = changes.some(({ lines }) => lines?.some(({ subject }) => subject === null));
  return {
    mode: street.genesis.mode,
    currency: street.currency,
    changes: lacksName ? listWith(await namesOfAllKeys(modules, street)) : changes,
  };
}

/** Returns the name of the home for each key that a member has ever had, as far as this gateway knows that name. */
async function namesOfAllKeys(
  { site }: PageModules,
  street: NamedStreet & { readonly context: LedgerContext },
) {
  const { context, genesis, names, displayNames } = street;
  let history = openStreetHistory(genesis, genesisState(context), context.epochs);
  for await (const { entry } of rosterHistoryOf(site.ledger, height(0), Infinity))
    history = withRosterHistoryEntry(history, entry);

  const former = [...history.households].flatMap(([key, { name: stored }]) => {
    const name = knownPlainName(genesis, stored);
    return name ? [[key, shownName(name, displayNames)] as const] : [];
  });
  return new Map<string, string>([...former, ...names]);
}

async function planOf(modules: PriceModules, ids: readonly string[]) {
  const street = await streetOf(modules);
  const { contents, shown, commit } = await planSigningAgain(modules.agent(), street.context, ids);
  const contentIds = contents.map((content) => transactionId({ signer: GRID_ADMIN, sequence: 1, content }));
  const review: SigningReview = {
    ids,
    hash: hashOf(encode([ids, contentIds])),
    contents: contents.map((content, at) => contentOf(content, shown[at] ?? "", street)),
  };
  return { review, commit };
}

/** Signs what a review has shown. `secret` is the passphrase, which is bound to the review's hash. */
async function sign(
  modules: PriceModules,
  asked: z.infer<typeof signRequest>,
  secret: string,
): Promise<void> {
  const passphrase = passphraseFor(asked.hash, secret);
  if (passphrase === null) throw new AccountsError("PAGE_REVIEW_OUTDATED");
  const admin = await modules.openAdmin(Buffer.from(asked.sealedKey, "base64"), passphrase);
  // Decrypting takes seconds on a small board, so the street is read afterwards.
  const { review, commit } = await planOf(modules, asked.ids);
  if (review.hash !== asked.hash) throw new AccountsError("PAGE_REVIEW_OUTDATED");
  await commit(admin);
}

async function streetOf(modules: PriceModules) {
  const [context, { members, currency = null }, { displayNames }] = await Promise.all([
    modules.street(),
    modules.agent().charter(),
    modules.agent().status(),
  ]);
  const founders = context.roster.members.flatMap(({ id, name: stored }) => {
    const name = knownPlainName(context.genesis, stored);
    return name ? { address: id, name } : [];
  });
  const names = new Map(
    [...founders, ...members].map(({ address, name }) => [address, shownName(name, displayNames)]),
  );
  return { context, genesis: context.genesis, currency, names, displayNames };
}
