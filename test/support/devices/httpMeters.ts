/**
 * Mocks of the meters that are read over HTTP. They listen on loopback, and their responses have the keys and
 * units of the published ones in test/integration/drivers/httpPublished.test.ts.
 */
import { createHash, randomBytes, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo } from "node:net";
import { selfSigned } from "../../../agent/app/access/selfSigned.ts";

/** The state of one channel. Positive power is import. */
export type MockChannel = { readonly importWh: number; readonly exportWh: number; readonly powerW: number };

export type MockFault = "slow" | "endless" | "dripping" | "html" | "redirect" | "null" | "api-disabled";

export type MockModel = keyof typeof MODELS;

export type MockOptions = {
  readonly serial?: string;
  /** The password or token. */
  readonly secret?: string;
  readonly channels?: () => readonly MockChannel[];
  /** Fixed responses by path, in place of the model's. */
  readonly documents?: Documents;
  /** The body of a refused login. */
  readonly refusal?: string;
  /** For how long after its first challenge is due the device responds with status 429. */
  readonly throttleMs?: number;
  /** A loopback address, and a TCP port on it. */
  readonly host?: string;
  readonly tcpPort?: number;
};

export type HttpMeterMock = {
  /** The address for the configuration. */
  readonly port: string;
  readonly tcpPort: number;
  readonly certificate: string | null;
  readonly requests: { readonly path: string; readonly authorization: string | undefined }[];
  serial: string;
  secret: string | undefined;
  channels: () => readonly MockChannel[];
  fault: MockFault | null;
  close(): Promise<void>;
};

type Documents = Readonly<Record<string, unknown>>;
type Model = {
  readonly powers: readonly number[];
  readonly login: "basic" | "digest" | "bearer" | null;
  documents(serial: string, channels: readonly MockChannel[]): Documents;
};

const MS_PER_HOUR = 3_600_000;
const OPEN_PATHS = ["/shelly", "/info"];
const TASMOTA_REFUSAL = '{"WARNING":"Need user=<username>&password=<password>"}';
const REALM = "shelly-mock";
const round = (value: number, digits: number) => Number(value.toFixed(digits));
const kwh = (wh: number) => Math.floor(wh) / 1000;
const total = (channels: readonly MockChannel[], key: keyof MockChannel) =>
  channels.reduce((sum, channel) => sum + channel[key], 0);
const components = (channels: readonly MockChannel[], of: (channel: MockChannel, id: number) => object) =>
  Object.assign({}, ...channels.map(of));

const gen1 = (type: string, powers: readonly number[]): Model => ({
  powers,
  login: "basic",
  documents: (mac, channels) => ({
    "/shelly": { type, mac },
    "/status": {
      wifi_sta: { ssid: "Home network" },
      mac,
      emeters: channels.map(({ importWh, exportWh, powerW }) => ({
        power: powerW,
        voltage: 230.4,
        is_valid: true,
        total: round(importWh, 1),
        total_returned: round(exportWh, 1),
      })),
    },
  }),
});

const gen2 = (
  app: string,
  powers: readonly number[],
  status: (of: readonly MockChannel[]) => object,
): Model => ({
  powers,
  login: "digest",
  documents: (mac, channels) => ({
    "/shelly": { mac, gen: 2, app },
    "/rpc/Shelly.GetStatus": { ...status(channels), sys: { mac }, wifi: { ssid: "Home network" } },
  }),
});

const homeWizard = (type: string): Model => ({
  powers: [1200],
  login: null,
  documents: (serial, channels) => ({
    "/api": { product_type: type, serial: type === "HWE-P1" ? "5c2faf000001" : serial.toLowerCase() },
    "/api/v1/data": {
      wifi_ssid: "Home network",
      ...(type === "HWE-P1" && { unique_id: Buffer.from(serial).toString("hex") }),
      total_power_import_kwh: kwh(total(channels, "importWh")),
      total_power_export_kwh: kwh(total(channels, "exportWh")),
      active_power_w: total(channels, "powerW"),
    },
  }),
});

const tasmota = (sensors: (of: readonly MockChannel[]) => object): Model => ({
  powers: [1200],
  login: "basic",
  documents: (serial, channels) => ({
    "/cm?cmnd=Status%200": {
      StatusFWR: { Version: "14.4.1(tasmota)" },
      StatusNET: { Mac: serial.replace(/..(?!$)/g, "$&:") },
      StatusSNS: { Time: "2026-01-01T12:00:00", ...sensors(channels) },
    },
  }),
});

const MODELS = {
  "shelly-gen1-em": gen1("SHEM", [1200, -800]),
  "shelly-gen1-3em": gen1("SHEM-3", [600, 400, 200]),
  "shelly-pro-em": gen2("ProEM", [1200, -800], (channels) =>
    components(channels, ({ importWh, exportWh, powerW }, id) => ({
      [`em1:${id}`]: { id, voltage: 230.4, act_power: powerW, freq: 50 },
      [`em1data:${id}`]: {
        id,
        total_act_energy: round(importWh, 2),
        total_act_ret_energy: round(exportWh, 2),
      },
    })),
  ),
  "shelly-pro-3em": gen2("Pro3EM", [600, 400, 200], (channels) => ({
    "em:0": { id: 0, total_act_power: total(channels, "powerW"), a_voltage: 230.4 },
    "emdata:0": {
      total_act: round(total(channels, "importWh"), 2),
      total_act_ret: round(total(channels, "exportWh"), 2),
    },
  })),
  "shelly-pm": gen2("MiniPMG3", [-800], (channels) =>
    components(channels, ({ importWh, exportWh, powerW }, id) => ({
      [`pm1:${id}`]: {
        apower: powerW,
        aenergy: { total: round(importWh + exportWh, 3) },
        ret_aenergy: { total: round(exportWh, 3) },
      },
    })),
  ),
  "homewizard-p1": homeWizard("HWE-P1"),
  "homewizard-kwh": homeWizard("HWE-KWH3"),
  enphase: {
    powers: [-800, 1200],
    login: "bearer",
    documents: (serial, channels) => ({
      "/info": `<envoy_info><device><sn>${serial}</sn><pn>800-00654-r08</pn></device></envoy_info>`,
      "/ivp/meters": ["production", "net-consumption"].map((measurementType, eid) => ({
        eid,
        state: "enabled",
        measurementType,
      })),
      "/ivp/meters/readings": channels.map(({ importWh, exportWh, powerW }, eid) => ({
        eid,
        actEnergyDlvd: round(eid === 0 ? exportWh : importWh, 3),
        actEnergyRcvd: round(eid === 0 ? importWh : exportWh, 3),
        activePower: eid === 0 ? -powerW : powerW,
      })),
    }),
  } as Model,
  tasmota: tasmota((channels) => ({
    ENERGY: { Total: kwh(total(channels, "importWh")), Power: total(channels, "powerW"), Voltage: 230 },
  })),
  "tasmota-sml": tasmota((channels) => ({
    SML: {
      Total_in: kwh(total(channels, "importWh")),
      Total_out: kwh(total(channels, "exportWh")),
      Power_curr: total(channels, "powerW"),
    },
  })),
} as const satisfies Record<string, Model>;

export const MOCK_MODELS = Object.keys(MODELS) as readonly MockModel[];

/** Returns channels whose counters follow constant powers in real time. */
export function steadyChannels(powers: readonly number[]): () => readonly MockChannel[] {
  const startMs = Date.now();
  return () =>
    powers.map((powerW) => {
      const wh = (powerW * (Date.now() - startMs)) / MS_PER_HOUR;
      return { importWh: 500_000 + Math.max(0, wh), exportWh: 200_000 + Math.max(0, -wh), powerW };
    });
}

/** Starts a mock. That of Enphase uses TLS with a certificate of its own. */
export async function startHttpMeter(name: MockModel, options: MockOptions = {}): Promise<HttpMeterMock> {
  const model: Model = MODELS[name];
  const { host = "127.0.0.1" } = options;
  const pem = name === "enphase" ? selfSigned("envoy") : null;
  const digest = { nonce: randomBytes(8).toString("hex"), uses: 0 };
  let throttledUntilMs: number | undefined;
  const respond = (request: IncomingMessage, response: ServerResponse) => {
    const path = request.url ?? "";
    const { authorization } = request.headers;
    mock.requests.push({ path, authorization });
    if (mock.fault !== null && (mock.fault !== "api-disabled" || path === "/api/v1/data"))
      return misbehave(mock.fault, response);
    const document = (options.documents ?? model.documents(mock.serial, mock.channels()))[path];
    if (document === undefined) return void response.writeHead(404).end("Not Found");
    if (OPEN_PATHS.includes(path) || isAllowed(request, model, mock.secret, digest))
      return void response.end(typeof document === "string" ? document : JSON.stringify(document));
    throttledUntilMs ??= performance.now() + (options.throttleMs ?? 0);
    if (performance.now() < throttledUntilMs) return void response.writeHead(429).end();
    Object.assign(digest, { nonce: randomBytes(8).toString("hex"), uses: 0 });
    const challenge = `Digest qop="auth", realm="${REALM}", nonce="${digest.nonce}", algorithm=SHA-256`;
    response.writeHead(401, model.login === "digest" ? { "www-authenticate": challenge } : {});
    response.end(options.refusal ?? (name.startsWith("tasmota") ? TASMOTA_REFUSAL : ""));
  };
  const server = pem === null ? createServer(respond) : createSecureServer({ key: pem, cert: pem }, respond);
  await once(server.listen(options.tcpPort ?? 0, host), "listening");
  const tcpPort = (server.address() as AddressInfo).port;
  const mock: HttpMeterMock = {
    port: `${pem === null ? "http" : "https"}://${host}:${tcpPort}`,
    tcpPort,
    certificate:
      pem === null ? null : new X509Certificate(pem).fingerprint256.replaceAll(":", "").toLowerCase(),
    requests: [],
    serial: options.serial ?? (name === "enphase" ? "122200000001" : "08F9E0E1A2B3"),
    secret: options.secret,
    channels: options.channels ?? steadyChannels(model.powers),
    fault: null,
    close: async () => {
      const closed = new Promise((resolve) => server.close(resolve));
      server.closeAllConnections();
      await closed;
    },
  };
  return mock;
}

function isAllowed(
  { url, headers: { authorization = "" } }: IncomingMessage,
  { login }: Model,
  secret: string | undefined,
  digest: { readonly nonce: string; uses: number },
): boolean {
  if (secret === undefined || login === null) return true;
  if (login === "bearer") return authorization === `Bearer ${secret}`;
  if (login === "basic")
    return authorization === `Basic ${Buffer.from(`admin:${secret}`).toString("base64")}`;
  const field = (name: string) => new RegExp(`\\b${name}="?([^",]+)`).exec(authorization)?.[1] ?? "";
  const hash = (text: string) => createHash("sha256").update(text).digest("hex");
  const proof = `${hash(`admin:${REALM}:${secret}`)}:${digest.nonce}:${field("nc")}:${field("cnonce")}:auth:${hash(`GET:${url}`)}`;
  const before = digest.uses;
  const uses = Number.parseInt(field("nc"), 16);
  digest.uses = uses;
  return field("response") === hash(proof) && uses > before;
}

function misbehave(fault: MockFault, response: ServerResponse): void {
  if (fault === "html") response.end("<!doctype html><html><body>Router login</body></html>");
  if (fault === "null") response.end("null");
  if (fault === "redirect") response.writeHead(302, { location: "/elsewhere" }).end();
  if (fault === "api-disabled") response.writeHead(403).end('{"error":{"id":202}}');
  if (fault !== "endless" && fault !== "dripping") return;
  const timer = setInterval(() => response.write(" ".repeat(fault === "endless" ? 65_536 : 1)), 5);
  response.on("close", () => clearInterval(timer));
}
