/** What a run does with a period, given its issued bill and its draft. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { affectsLaterBills, isUnchanged } from "../../../../../../agent/app/accounts/bills/billChanges.ts";
import {
  cancellationOf,
  decideBill,
  keptDetailsOf,
} from "../../../../../../agent/app/accounts/bills/decideBill.ts";
import { line, monthlyBill, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";

const KEPT = monthlyBill(1, 900);
const OTHER = monthlyBill(1, 800);
const decide = (kept, draft, ...flags) =>
  decideBill(
    { issued: kept === undefined ? null : {}, kept },
    draft,
    Object.fromEntries(flags.map((flag) => [flag, true])),
  ).kind;
const changed = (part, values, bill = KEPT) => ({ ...bill, [part]: { ...bill[part], ...values } });

test("an issued bill is corrected only on request, and only if its time is still known", () => {
  assert.equal(
    [
      decide(KEPT, KEPT, "corrects"),
      decide(KEPT, OTHER),
      decide(KEPT, OTHER, "corrects"),
      decide(KEPT, null, "corrects"),
    ],
    [...["keep", "outdated", "correct", "outdated"]],
  );
  assert.equal(
    [decide(null, KEPT), decide(null, KEPT, "corrects"), decide(null, null, "corrects")],
    ["lost", "correct", "lost"],
  );
});

test("a new bill for an earlier time forces a correction of those that open with another balance", () => {
  const reopened = monthlyBill(1, 900, { openingCents: 5 });
  assert.equal(
    [decide(KEPT, reopened, "followsNewBill"), decide(KEPT, reopened), decide(KEPT, OTHER, "followsNewBill")],
    [...["correct", "outdated", "outdated"]],
  );
});

test("another currency outdates a bill, and another IBAN does if payments go there", () => {
  const [crowns, none] = ["CZK", null].map((currency) => changed("style", { currency }));
  assert.equal([decide(KEPT, crowns), decide(none, KEPT)], ["outdated", "keep"]);
  const [moved, without] = ["OTHER", null].map((iban) => changed("terms", { iban }));
  assert.equal(
    [
      decide(KEPT, moved),
      decide(KEPT, moved, "directsPayments"),
      decide(without, KEPT, "directsPayments"),
      decide(KEPT, KEPT, "directsPayments"),
    ],
    [...["keep", "outdated", "keep", "keep"]],
  );
});

test("other details count on request, and are otherwise named as kept", () => {
  const drafts = [
    changed("letter", { footer: "New" }),
    changed("style", { language: "de" }),
    changed("terms", { bic: "X" }),
    changed("taxDetails", { exemption: "X" }),
  ];
  for (const draft of drafts) {
    assert.equal([decide(KEPT, draft), decide(KEPT, draft, "replaces")], ["keep", "outdated"]);
    assert.equal(keptDetailsOf({ kept: KEPT }, draft, settingsOf()), ["details"]);
  }
  const taxed = settingsOf({ taxPercent: { usual: 7 } });
  assert.equal(
    [decide(KEPT, KEPT, "replaces"), keptDetailsOf({ kept: KEPT }, KEPT, taxed)],
    ["keep", ["rates"]],
  );
  assert.equal(keptDetailsOf({ kept: KEPT, hasInferredTerms: true }, drafts[0], taxed), []);
});

test("a period gets a bill if it has something to show", () => {
  const isIssued = (figures, more = {}, ...flags) =>
    decide(undefined, monthlyBill(1, [], { figures, ...more }), ...flags) === "issue";
  const payments = [{}];
  for (const [figures, more, expected, ifFollowed = false] of [
    [{}, {}, false],
    [{ lines: [{}] }, {}, true, true],
    [{ meters: [{}] }, {}, true, true],
    [{ lines: [{ forBill: 1 }] }, {}, true],
    [{ payments }, {}, true],
    [{ payments }, { isStreet: true }, false],
    [{ payments }, { ledger: undefined }, false],
    [{ payments, stays: [{}] }, { isStreet: true }, true],
    [{ payments, dueCents: 1 }, { isStreet: true }, true],
    [{ dueCents: 1 }, {}, false],
    [{ dueCents: 1 }, { converted: {} }, true],
    [{}, { converted: {} }, false],
  ])
    assert.equal(
      [isIssued(figures, more), isIssued(figures, more, "isFollowed")],
      [expected, ifFollowed],
      JSON.stringify([figures, more]),
    );
  assert.is(decide(undefined, null), "skip");
});

test("a period stays cancelled until its cancelling bill is named", () => {
  const cancelling = { number: 5, cancels: 1 };
  assert.equal(
    [cancellationOf(KEPT, 1), cancellationOf(KEPT, 2), cancellationOf(null, undefined)],
    [{ cancels: 1 }, {}, {}],
  );
  assert.equal(
    [cancellationOf(cancelling, 5), cancellationOf(cancelling, 1), cancellationOf(cancelling, undefined)],
    [{}, { cancels: 1 }, { cancels: 1 }],
  );
});

test("a bill is unchanged if only the division of its lines or an erased recipient differs", () => {
  const split = monthlyBill(1, [line("local", 400, 300), line("late", 0, 0), line("local", 600, 600)]);
  const named = (name, address) => changed("letter", { name, address });
  assert.equal(
    [split, named("", ""), named("Ada Specimen", ""), named("", "1 Oak Road")].map((draft) =>
      isUnchanged(KEPT, draft),
    ),
    [true, true, false, false],
  );
  assert.equal([affectsLaterBills(split, KEPT), affectsLaterBills(KEPT, null)], [false, true]);
  for (const draft of [
    monthlyBill(1, 900, { openingCents: 1 }),
    monthlyBill(1, [line("local", 1_000, 900), line("late", 1, 0)]),
  ])
    assert.ok(affectsLaterBills(draft, KEPT));
});

test("a share of the rounding outdates only a bill that was issued with another share", () => {
  const shared = (cents) => changed("figures", { totalCents: 900 + cents, balanceRoundingCents: 0 - cents });
  assert.equal([isUnchanged(KEPT, shared(1)), isUnchanged(shared(1), shared(1))], [true, true]);
  assert.not.ok(isUnchanged(shared(0), shared(1)));
});

test("a seller's status and number matter only on a bill with sales", () => {
  const taxDetails = { status: "taxable", recipientNumber: "1" };
  const [sale, purchase] = [{ isSale: true }, {}].map((more) =>
    monthlyBill(1, [line("late", 1, 9, 0, more)], { taxDetails }),
  );
  const stays = (bill, values) => isUnchanged(bill, changed("taxDetails", values, bill));
  assert.equal(
    [{}, { recipientNumber: "" }, { recipientNumber: "2" }, { status: "private" }].map((values) =>
      stays(sale, values),
    ),
    [true, true, false, false],
  );
  assert.ok(stays(purchase, { status: "private" }));
});

test.run();
