/** Submits a seed's planned roster changes, as the GridAdmin or as an impostor. */

import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { RosterChange } from "../../../agent/core/membership/rosterDelta.ts";
import { simTransaction } from "./censorship.ts";
import type { Draw } from "./draw.ts";
import type { Gateway } from "./gateway.ts";
import type { RosterPlan, RosterWish } from "./rosterPlan.ts";
import type { SimMember, SimStreet } from "./street.ts";
import { submitAsAdmin } from "./submitAsAdmin.ts";

/** The dependencies for submitting roster changes. */
export type SimRosterModules = {
  readonly street: SimStreet;
  readonly plan: RosterPlan;
  readonly draw: Draw;
  readonly gateways: readonly Gateway[];
  readonly after: (delayMs: number, run: () => void) => void;
  readonly word: (gateway: Gateway, word: string) => void;
};

/** A change and the signer that requests it. */
type Wished = { readonly change: RosterChange; readonly isOwn?: boolean };

/** A change is abandoned after this many attempts to find a gateway that accepts it. */
const TRIES = 4;

/** Submits the roster changes of one run. */
export class SimRoster {
  readonly #modules: SimRosterModules;
  #revoked = 0;

  constructor(modules: SimRosterModules) {
    this.#modules = modules;
  }

  start(): void {
    const { plan, after } = this.#modules;
    for (const { atMs, wish } of plan.wishes) after(atMs, () => this.#handIn(wish));
  }

  /** Submits a change at any founding gateway, whose ledger provides the roster and the next sequence number. */
  #handIn(wish: RosterWish): void {
    const { street, gateways, draw, word } = this.#modules;
    const known = gateways.slice(0, street.members.length);
    const tried = Array.from({ length: TRIES }, () => draw.one(known));
    const gateway = tried.find(({ isAdmitted }) => isAdmitted);
    if (gateway === undefined) return;
    for (const wished of this.#wished(wish, gateway)) {
      word(gateway, `is asked to ${wished.change.kind}: ${wish}`);
      this.#submit(gateway, wished);
    }
  }

  #submit(gateway: Gateway, { change, isOwn = false }: Wished): void {
    const content = { kind: "roster", change } as const;
    if (isOwn) gateway.submit((sequence) => simTransaction(gateway, sequence, content));
    else submitAsAdmin(this.#modules.street, gateway, () => content);
  }

  #wished(wish: RosterWish, gateway: Gateway): readonly Wished[] {
    const { street, draw, plan } = this.#modules;
    const { state, next } = gateway.life.ledger;
    const newcomers = street.outsiders.slice(0, plan.newcomers);
    const newcomer = newcomers.find(({ id }) => !next.roster.byId.has(id)) ?? draw.one(newcomers);
    const guest = next.roster.members.find(({ isVoter }) => !isVoter)?.id ?? newcomer.id;
    const member = draw.one(next.roster.members).id;
    switch (wish) {
      case "admit":
        return newcomers.map((one) => admitted(one, true));
      case "admit-guest":
        return [admitted(newcomer, false)];
      case "give-vote":
        return [{ change: { kind: "reinstate", member: guest } }];
      case "revoke":
        return this.#leaver().map(revoked);
      case "rekey":
        return [...this.#rekeying(), ...newcomers.slice(1).map((one) => admitted(one, true))];
      case "two-at-once":
        return [admitted(newcomer, true), ...this.#leaver().map(revoked)];
      case "own-wish":
        return [
          draw.one([
            { ...admitted(newcomer, true), isOwn: true },
            { ...revoked(member), isOwn: true },
          ]),
        ];
      case "forged-enrolment":
        return [
          admitted(
            { enrolment: { ...newcomer.enrolment, signature: newcomer.sign(new Uint8Array()) } },
            true,
          ),
        ];
      case "gone-again": {
        const gone =
          street.members.find(({ id }) => state.roster.removed.includes(id)) ?? draw.one(street.members);
        return [admitted(gone, true)];
      }
      case "stranger":
        return [revoked(newcomers.at(-1)!.id)].filter(() => !next.roster.byId.has(newcomers.at(-1)!.id));
      case "early-suspension":
        return [{ change: { kind: "suspend", member }, isOwn: draw.chance(0.5) }];
      default:
        return wish satisfies never;
    }
  }

  /** Returns the next member that may leave. */
  #leaver(): readonly MemberId[] {
    const { street, plan } = this.#modules;
    const place = plan.leavers[this.#revoked];
    if (place === undefined) return [];
    this.#revoked += 1;
    return [street.members[place]!.id];
  }

  #rekeying(): readonly Wished[] {
    const { street, plan } = this.#modules;
    if (plan.rekeyed === null) return [];
    const successor = street.outsiders.at(-1)!;
    const member = street.members[plan.rekeyed]!.id;
    return [{ change: { kind: "rekey", member, enrolment: successor.enrolment } }];
  }
}

function admitted({ enrolment }: Pick<SimMember, "enrolment">, isVoter: boolean): Wished {
  return { change: { kind: "admit", enrolment, isVoter } };
}

function revoked(member: MemberId): Wished {
  return { change: { kind: "revoke", member } };
}
