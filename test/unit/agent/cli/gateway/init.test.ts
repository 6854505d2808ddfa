/** `edso init` and `edso admin genesis`: from nothing to a signed genesis, and everything that is refused. */
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { secretsOfWords } from "../../../../../agent/app/admin/spareKey.ts";
import { TRANSACTION_FILE } from "../../../../../agent/cli/shared/terminal/files.ts";
import { loadConfig } from "../../../../../agent/config/settings/load.ts";
import { readGenesisFile } from "../../../../../agent/config/stored/genesisFile.ts";
import { toHex } from "../../../../../agent/core/bytes.ts";
import { decode, encode } from "../../../../../agent/core/codec.ts";
import { resolveAliases } from "../../../../../agent/core/membership/aliases.ts";
import { unpack } from "../../../../../agent/core/membership/enclosure.ts";
import {
  cborEnrolment,
  enrolment,
  enrolmentSignBytes,
  validateEnrolment,
} from "../../../../../agent/core/membership/enrolment.ts";
import { chainIdOf, MAX_GENESIS_BYTES } from "../../../../../agent/core/membership/genesis.ts";
import { readGenesis } from "../../../../../agent/core/membership/readGenesis.ts";
import { learnSealed } from "../../../../../agent/core/membership/sealedDirectory.ts";
import { publicKeyOf, verifySignature } from "../../../../../agent/core/signature.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso, identityOf, NOW_MS } from "../../../../support/commands/cliWorld.ts";

const init = suite("edso init");

init("makes an enrolment that its own key signs and a configuration that loads", async () => {
  await withTemporaryDirectory(async (root) => {
    const data = join(root, "new", "dep1");
    const run = await edso([...initArgs("dep1", data), "--address", "/ip4/192.0.2.7/tcp/4001"]);
    assert.equal([run.exit, run.error], [0, ""]);
    const { body } = await enrolled(data);
    const { sign, agree, ...identity } = identityOf(join(data, "keys"));
    assert.equal({ publicKey: body.publicKey, peerId: body.peerId, recordsKey: body.recordsKey }, identity);
    assert.equal(body.meters, [
      { serial: "dep1-1", role: "generation", fuel: "solar" },
      { serial: "dep1-2", role: "consumption", fuel: null },
    ]);
    assert.equal(body.addresses, ["/ip4/192.0.2.7/tcp/4001"]);
    const config = loadConfig(join(data, "edso.yaml"), {});
    assert.is(config.name, "dep1");
    assert.is(config.dataDirectory, data);
    assert.is(config.genesisFile, join(data, "genesis.cbor"));
    assert.is(config.lines[0]?.baudRate, 9600);
    assert.is(config.lines[0]?.port, "/dev/ttyUSB0");
    assert.ok(existsSync(join(data, "edso.schema.json")));
    assert.match(run.out, /address {5}meter1/);
    assert.match(run.out, `edso start --data ${data}`);
  });
});

init("the default rating covers a roof of 60 kW, and stays low for a home that cannot feed in", () =>
  withTemporaryDirectory(async (root) => {
    const ratingOf = async (name: string, ...words: string[]) => {
      const data = join(root, name);
      await edso(["init", "--name", name, "--data", data, "--line", "/dev/ttyUSB0", ...words]);
      return (await enrolled(data)).body.connectionRatingW;
    };
    assert.equal(
      [
        await ratingOf(
          "roof",
          "--meter",
          "generation:sdm630:1:A1:solar",
          "--meter",
          "consumption:sdm630:2:A2",
        ),
        await ratingOf("net", "--meter", "grid:sdm630:1:A1"),
        await ratingOf("flat", "--meter", "consumption:sdm630:1:A1"),
        await ratingOf("given", "--meter", "grid:sdm630:1:A1", "--rating-watts", "11kW"),
      ],
      [3 * 100 * 230, 3 * 100 * 230, 3 * 25 * 230, 11_000],
    );
  }),
);

init("refuses addresses that cannot be dialled, before anything is created", async () => {
  const sound = "/ip4/192.0.2.7/tcp/4001";
  const hosts = ["ip4/192.0.2.311", "ip4/0.0.0.0", "ip6/::", `dns4/${"a".repeat(250)}`];
  const texts = [
    "192.0.2.7:4001",
    `${sound} `,
    `${sound},${sound}`,
    ...hosts.map((host) => `/${host}/tcp/4001`),
  ];
  for (const addresses of [...texts.map((text) => [text]), Array<string>(9).fill(sound)])
    await withTemporaryDirectory(async (root) => {
      const data = join(root, "dep1");
      const run = await edso([...initArgs("dep1", data), ...addresses.flatMap((one) => ["--address", one])]);
      assert.equal([run.exit, existsSync(data)], [64, false], addresses[0]);
    });
});

init("an undiallable address that an older release enrolled is kept out of the genesis", () =>
  withTemporaryDirectory(async (root) => {
    const data = join(root, "dep1");
    const file = join(root, "older.cbor");
    await edso(initArgs("dep1", data));
    const body = { ...(await enrolled(data)).body, addresses: ["192.0.2.7:4001"] };
    const signature = await identityOf(join(data, "keys")).sign(enrolmentSignBytes(body));
    await writeFile(file, encode(cborEnrolment({ body, signature })));
    const files = [file, "--out", join(root, "genesis"), "--admin-keys", join(root, "admin")];
    const run = await edso([
      "admin",
      "genesis",
      ...files,
      "--mode",
      "islanded",
      "--street",
      body.microgridId,
    ]);
    assert.is(run.exit, 65);
    assert.match(run.error, /ENROLMENT_ADDRESS.*192\.0\.2\.7:4001/s);
  }),
);

init("prints the result as JSON", async () => {
  await withTemporaryDirectory(async (root) => {
    const run = await edso([...initArgs("dep1", join(root, "dep1")), "--json"]);
    const { schema, name, microgridId, addresses } = run.json();
    assert.equal(
      { schema, name, microgridId, addresses },
      {
        schema: "edso.init/1",
        name: "dep1",
        microgridId: "street",
        addresses: [],
      },
    );
    assert.match(run.error, "--address");
  });
});

init("without a microgrid leads to the neighbours' street, and warns of no address", async () => {
  await withTemporaryDirectory(async (root) => {
    const data = join(root, "dep1");
    const run = await edso(initArgs("dep1", data).filter((arg) => !["--street", "street"].includes(arg)));
    assert.equal([run.exit, run.error], [0, ""]);
    assert.is((await enrolled(data)).body.microgridId, "street");
    assert.match(run.out, `edso street code --data ${data}`);
  });
});

init(
  "--finish continues with the keys of an interrupted attempt, and leaves a finished one alone",
  async () => {
    await withTemporaryDirectory(async (root) => {
      const data = join(root, "dep1");
      await mkdir(join(data, "keys"), { recursive: true });
      await writeFile(join(data, "keys/ledger.key"), "mine");
      await writeFile(join(data, "enrolment.cbor"), "half");
      assert.is((await edso(initArgs("dep1", data))).exit, 73);
      assert.is((await edso([...initArgs("dep1", data), "--finish"])).exit, 0);
      assert.is(await readFile(join(data, "keys/ledger.key"), "utf8"), "mine");
      await enrolled(data);
      assert.is((await edso([...initArgs("dep1", data), "--finish"])).exit, 73);
    });
  },
);

init("enrols the external address when the router opens its port, but only a public one", async () => {
  for (const [externalHost, addresses, told] of [
    ["44.128.1.2", ["/ip4/44.128.1.2/tcp/4711"], ""],
    ["100.64.1.2", [], "the router has no public address"],
  ] as const)
    await withTemporaryDirectory(async (root) => {
      const data = join(root, "dep1");
      const asked: number[] = [];
      const openPort = async (port: number) => {
        asked.push(port);
        return { externalPort: 4711, externalHost, by: "upnp" as const };
      };
      const run = await edso([...initArgs("dep1", data), "--open-port"], { openPort });
      assert.is(run.exit, 0);
      assert.match(run.error, told);
      assert.equal((await enrolled(data)).body.addresses, addresses);
      assert.is(loadConfig(join(data, "edso.yaml"), {}).openPort, true);
      assert.equal(asked, [4001]);
    });
});

init(
  "asks a person once about the port, never asks a script, and contacts the router only after a yes",
  async () => {
    for (const [answers, flags, questions, isOpen] of [
      [["y"], [], 1, true],
      [[""], [], 1, false],
      [["y"], ["--no-open-port"], 0, false],
      [["y"], ["--json"], 0, false],
      ["y", [], 0, false],
    ] as const)
      await withTemporaryDirectory(async (root) => {
        const data = join(root, "dep1");
        const asked = { person: 0, router: 0 };
        const openPort = async () => {
          asked.router += 1;
          return { externalPort: 4001, externalHost: null, by: "pcp" as const, ipv6Host: "2001:db8::10" };
        };
        const onQuestion = () => void asked.person++;
        await edso([...initArgs("dep1", data), ...flags], {
          isTerminal: true,
          answers,
          onQuestion,
          openPort,
        });
        assert.equal(asked, { person: questions, router: Number(isOpen) });
        assert.is(loadConfig(join(data, "edso.yaml"), {}).openPort, isOpen);
        assert.equal((await enrolled(data)).body.addresses, isOpen ? ["/ip6/2001:db8::10/tcp/4001"] : []);
      });
  },
);

init("never overwrites keys, configuration or enrolment", async () => {
  for (const name of ["keys/ledger.key", "edso.yaml", "enrolment.cbor", "edso.schema.json"]) {
    await withTemporaryDirectory(async (root) => {
      const data = join(root, "dep1");
      await mkdir(dirname(join(data, name)), { recursive: true });
      await writeFile(join(data, name), "mine");
      const run = await edso(initArgs("dep1", data));
      assert.is(run.exit, 73, name);
      assert.match(run.error, "code: CLI_FILE_EXISTS");
      assert.is(await readFile(join(data, name), "utf8"), "mine");
    });
  }
});

init("makes nothing when an option is wrong", async () => {
  const cases: readonly (readonly [wrong: readonly string[], told: string])[] = [
    [["--meter", "generation:sdm120:1:A1"], "needs a fuel"],
    [["--meter", "consumption:sdm120:1:A1:solar"], "only a generation meter has a fuel"],
    [["--meter", "roof:sdm120:1:A1"], "the role must be one of"],
    [["--meter", "grid:sdm120:1:A1:coal"], "the fuel must be one of"],
    [["--meter", "grid:sdm120:248:A1"], "from 1 to 247"],
    [["--meter", "grid:sdm120:1"], "use the form role:definition"],
    [["--meter", "grid:smd120:1:A1"], "`edso meter list`"],
    [["--meter", "grid:sdm120:1:A1", "--meter", "consumption:sdm630:2:A2"], "use one of"],
    [["--meter", "consumption:sdm630:1:A2", "--baud", "9601"], "baudRate"],
    [["--meter", "consumption:sdm630:1:A2", "--name", "Dep 1"], "name"],
    [["--meter", "consumption:sdm630:1:A2", "--street", "My Street"], "--street"],
    [["--meter", "consumption:sdm630:1:A2", "--listen", "0.0.0.0:4001"], "multiaddress"],
    [["--meter", "consumption:sdm630:1:A2", "--rating-watts", "1.5"], "--rating-watts"],
  ];
  await withTemporaryDirectory(async (root) => {
    const data = join(root, "dep1");
    const base = ["init", "--data", data, "--line", "/dev/ttyUSB0"];
    for (const [wrong, told] of cases) {
      const named = wrong.includes("--name") ? [] : ["--name", "dep1"];
      const joined = wrong.includes("--street") ? [] : ["--street", "street"];
      const run = await edso([...base, ...named, ...joined, ...wrong]);
      assert.is(run.exit, 64, wrong.join(" "));
      assert.match(run.error, told);
      assert.not(existsSync(data), wrong.join(" "));
    }
  });
});

init.run();

const admin = suite("edso admin genesis");

admin("signs a genesis that every gateway accepts, and prints its members and chain id", async () => {
  await withTemporaryDirectory(async (root) => {
    const files = await twoEnrolments(root);
    const out = join(root, "genesis.cbor");
    const keys = join(root, "admin");
    const run = await edso([
      ...genesisArgs(out, keys),
      ...["--interval-seconds", "5", "--mode", "grid-tied", "--term-max", "7", "--first-interval", "1000"],
      ...files,
    ]);
    assert.is(run.exit, 0, run.error);
    assert.match(run.error, "generated the GridAdmin's keys");
    const judged = readGenesis(Uint8Array.from(await readFile(out)), verifySignature);
    assert.is(judged.kind, "accept");
    if (judged.kind !== "accept") return;
    const { body } = judged.value;
    assert.equal(
      [body.microgridId, body.intervalMs, body.mode, body.termMax, body.firstInterval, body.timeLapse],
      ["street", 5000, "grid-tied", 7, 1000, 1],
    );
    assert.equal(body.gridAdminKey, identityOf(keys).publicKey);
    learnSealed(body, unpack(await readFile(out)).enclosure, identityOf(keys));
    assert.equal(
      body.members.map((member) => resolveAliases(body, member.body.name)),
      ["dep1", "dep2"],
    );
    assert.match(run.out, chainIdOf(body));
    assert.match(run.out, /^dep1 {4}meter1/m);
  });
});

admin("begins with the next interval by default, and draws another seed each time", async () => {
  await withTemporaryDirectory(async (root) => {
    const files = await twoEnrolments(root);
    const seeds: string[] = [];
    for (const name of ["a.cbor", "b.cbor"]) {
      const run = await edso([...genesisArgs(join(root, name), join(root, "admin")), "--json", ...files]);
      const told = run.json();
      assert.is(told.schema, "edso.genesis/1");
      assert.is(told.firstInterval, Math.floor(NOW_MS / 900_000) + 1);
      seeds.push(String(told.chainId));
    }
    assert.is.not(seeds[0], seeds[1]);
  });
});

admin("gives a person and a script the spare key's words, with the transactions that name it", async () => {
  await withTemporaryDirectory(async (root) => {
    const out = join(root, "genesis.cbor");
    const args = [...genesisArgs(out, join(root, "admin")), ...(await twoEnrolments(root))];
    const assertNamed = async (words: string) => {
      const spare = publicKeyOf(secretsOfWords(words).ledger);
      for (const [at, role] of ["grid-admin", "regulator"].entries()) {
        const bytes = await readFile(`${out}.spare-${at + 1}.tx`);
        const { sequence, content } = TRANSACTION_FILE.validate(Uint8Array.from(bytes)).value.transaction;
        assert.equal(
          [sequence, content.step, content.authority, toHex(content.deed.successor)],
          [at + 1, "name", role, toHex(spare)],
        );
      }
    };

    assert.match((await edso(args, { isTerminal: true, answers: ["n"] })).error, "SIGNING_UNCONFIRMED");
    assert.not(existsSync(out));
    const shown = await edso(args, { isTerminal: true, answers: ["y"] });
    await assertNamed(shown.out.match(/^( +\d+\. [a-z]+){4}$/gm)?.join("\n") ?? shown.error);
    assert.equal(await readdir(join(root, "admin")), []);

    // The files of a discarded genesis are not in the way.
    await rm(out);
    const { spareKey } = (await edso([...args, "--json"])).json();
    await assertNamed(await readFile(spareKey, "utf8"));
    assert.is((await stat(spareKey)).mode & 0o777, 0o600);
  });
});

admin("names every enrolment that it refuses, and writes nothing", async () => {
  await withTemporaryDirectory(async (root) => {
    const [first = "", second = ""] = await twoEnrolments(root);
    const forged = Uint8Array.from(await readFile(first));
    forged[forged.length - 1] = (forged.at(-1) ?? 0) ^ 1;
    await writeFile(join(root, "forged.cbor"), forged);
    await writeFile(join(root, "noise.cbor"), "noise");
    const out = join(root, "genesis.cbor");
    const run = await edso([
      ...genesisArgs(out, join(root, "admin")),
      second,
      join(root, "forged.cbor"),
      join(root, "noise.cbor"),
    ]);
    assert.is(run.exit, 65);
    assert.match(run.error, /forged\.cbor: BAD_SIGNATURE/);
    assert.match(run.error, /noise\.cbor: NOT_C/);
    assert.not(existsSync(out));
    assert.not(existsSync(join(root, "admin")));
  });
});

admin("refuses another microgrid's enrolment, the same one twice, and a missing file", async () => {
  await withTemporaryDirectory(async (root) => {
    const [first = "", second = ""] = await twoEnrolments(root);
    const out = join(root, "genesis.cbor");
    const keys = join(root, "admin");
    const other = [
      "admin",
      "genesis",
      "--mode",
      "islanded",
      "--out",
      out,
      "--admin-keys",
      keys,
      "--street",
      "elsewhere",
    ];
    for (const [args, exit, told] of [
      [[...other, first], 65, "ENROLMENT_MICROGRID every enrolment is for the street street"],
      [[...genesisArgs(out, keys), first, second, first], 65, "GENESIS_DUPLICATE"],
      [[...genesisArgs(out, keys), first, join(root, "none.cbor")], 66, "CLI_FILE_MISSING"],
      [[...genesisArgs(out, keys), "--mode", "grid", first], 64, "grid-tied"],
      [[...genesisArgs(out, keys), "--interval-seconds", "0", first], 64, "from 1 to 86400"],
      [genesisArgs(out, keys), 64, "enrolments"],
    ] as const) {
      const run = await edso(args);
      assert.is(run.exit, exit, run.error);
      assert.match(run.error, told);
      assert.not(existsSync(out));
    }
  });
});

admin("signs the prices of its options, asks about sharing, and warns without prices", () =>
  withTemporaryDirectory(async (root) => {
    const enrolments = await twoEnrolments(root);
    const prices = ["--currency", "EUR", "--supplier-sells", "32ct", "--supplier-buys", "0,08"];
    const create = (name: string, options: readonly string[], overrides = {}) =>
      edso(
        [
          ...genesisArgs(join(root, name), join(root, "admin")),
          ...enrolments,
          "--mode",
          "grid-tied",
          ...options,
        ],
        overrides,
      );
    const priced = await create("priced", prices, { isTerminal: true, answers: ["street", "y"] });
    assert.match(priced.out, /supplier paid by +the street.*trade +0\.20 EUR\/kWh/s);
    assert.not.match(priced.error, "no prices");
    const { genesis: body } = await readGenesisFile(join(root, "priced"), verifySignature);
    const { from, tariff } = body.policies[0]?.policy ?? {};
    assert.equal(
      [from, tariff?.supplierPaidBy, tariff?.week[0]?.supplierSells],
      [body.firstInterval, "street", 320_000n],
    );
    const answered = (name: string, answer: string, ...options: string[]) =>
      create(name, [...prices, ...options], { isTerminal: true, answers: [answer, "y"] });
    assert.match((await answered("open", "")).error, "answer joint, registered or unregistered");
    assert.match((await answered("usual", "un")).out, /sharing +not registered yet.*credit limit +none/s);
    const registered = await answered("registered", "reg", "--network-charge", "4ct");
    assert.match(registered.out, /sharing +registered community.*network charge +0\.04 EUR/s);
    assert.match((await answered("wrong", "maybe")).error, "answer joint, registered or unregistered");
    assert.match((await create("silent", prices)).out, /warning: Your supplier bills.*--sharing/s);
    assert.match(`${(await create("json", [...prices, "--json"])).json().prices}`, "each home");
    assert.match((await create("bare", [])).error, /warning: no prices.*edso tariff set/);
    for (const [options, told] of [
      [["--regulator", toHex(body.regulatorKey)], "only the Regulator can sign prices"],
      [["--policy", "policy-1.cbor"], "both set prices"],
      [["--trade", "20"], "TARIFF_REFUSED"],
    ] as const)
      assert.match((await create("refused", [...prices, ...options])).error, told);
    assert.not(existsSync(join(root, "refused")));
  }),
);

admin("never overwrites a genesis", async () => {
  await withTemporaryDirectory(async (root) => {
    const out = join(root, "genesis.cbor");
    await writeFile(out, "mine");
    const run = await edso([...genesisArgs(out, join(root, "admin")), ...(await twoEnrolments(root))]);
    assert.is(run.exit, 73);
    assert.is(await readFile(out, "utf8"), "mine");
  });
});

admin.run();

function initArgs(name: string, data: string): readonly string[] {
  return [
    ...["init", "--name", name, "--street", "street", "--data", data, "--line", "/dev/ttyUSB0"],
    ...["--meter", `generation:sdm120:1:${name}-1:solar`, "--meter", `consumption:sdm630:2:${name}-2`],
  ];
}

function genesisArgs(out: string, keys: string): readonly string[] {
  return ["admin", "genesis", "--mode", "islanded", "--out", out, "--admin-keys", keys, "--street", "street"];
}

async function twoEnrolments(root: string): Promise<readonly string[]> {
  return Promise.all(
    ["dep1", "dep2"].map(async (name) => {
      const run = await edso(initArgs(name, join(root, name)));
      assert.is(run.exit, 0, run.error);
      return join(root, name, "enrolment.cbor");
    }),
  );
}

async function enrolled(data: string) {
  const encoded = Uint8Array.from(await readFile(join(data, "enrolment.cbor")));
  const decoded = decode(encoded, enrolment, MAX_GENESIS_BYTES);
  assert.is(decoded.kind, "accept");
  if (decoded.kind !== "accept") throw new Error("unreachable");
  assert.is(validateEnrolment(decoded.value, verifySignature).kind, "accept");
  return decoded.value;
}
