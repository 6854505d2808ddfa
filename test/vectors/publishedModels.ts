/**
 * Bodies of SunSpec models that other people captured. Each reaches up to the active energies and their scale factor.
 */

type PublishedModel = {
  readonly definitionId: string;
  readonly source: string;
  /** The maker's name, for the model chain that a test builds around this model. */
  readonly maker: string;
  readonly model: readonly [id: number, length: number];
  readonly body: string;
  /**
   * The values in our sign convention. They are decoded from the words, unless the entry says that the source prints
   * them.
   */
  readonly shows: readonly [importWh: bigint | null, exportWh: bigint, powerW: number | null];
};

const BASJES = "nielsbasjes/sunspec-device@6f6d4c7, sunspec-device/src/test/kotlin/nl/basjes/sunspec/devices";
const SOLARNETWORK =
  "SolarNetwork/solarnetwork-node, net.solarnetwork.node.hw.sunspec.test/src/net/solarnetwork/node/hw/sunspec";

export const PUBLISHED_MODELS: readonly PublishedModel[] = [
  {
    // A Symo 3.0-3-S; the source's test of this device prints both values.
    definitionId: "fronius-inverter",
    source: `${SOLARNETWORK}/inverter/test/fronius-01.txt at 652b4e2`,
    maker: "Fronius",
    model: [113, 60],
    body: "3f3333333e4ccccc3e2e147b3ea8f5c243d7800043d5800043d5199a43776667437ae6674376199a428c000042483333428c00000000000042c800004b3624fc",
    shows: [null, 11_937_020n, -70],
  },
  {
    // The unnamed grid meter at unit 71 beside a Plenticore. Its power is printed; its export is negative.
    definitionId: "kostal-meter",
    source: "https://github.com/evcc-io/evcc/issues/18358",
    maker: "KOSTAL",
    model: [203, 105],
    body: "8000040600d000a0fffe800059c65aae5aad8000800080008000fffe1386fffe013300eb002f00180001013500ec002f001d0001ffe3fff20000fff1000103e303e603e80348fffdffb6d9fdffddef20ffe473deffe0ba02002e108f001822c10017c1ff0011e8cc0000",
    shows: [0x002e_108fn, 4_793_859n, 3070],
  },
  {
    // A sleeping Sunny Boy 3.6. Its model 122 reports 29 479 142 Wh.
    definitionId: "sma-inverter",
    source: `${BASJES}/DeviceSMASunnyBoy36_20250410.kt`,
    maker: "SMA",
    model: [101, 50],
    body: "ffffffffffffffffffffffffffffffffffffffffffffffff80000001fffffffe80000001800000018000fffd002cfb4a0001",
    shows: [null, 29_479_140n, null],
  },
  {
    definitionId: "solaredge-inverter",
    source: "https://github.com/evcc-io/evcc/issues/12708",
    maker: "SolarEdge",
    model: [103, 50],
    body: "01e400a000a400a0fffe0fb80fc50fbb090e0918091bffff2b02ffff138afffe2c1effff9d90fffed9f1fffe01ef44640000",
    shows: [null, 0x01ef_4464n, -1101],
  },
  {
    definitionId: "solaredge-meter",
    source: "https://github.com/evcc-io/evcc/issues/12708",
    maker: "SolarEdge",
    model: [203, 105],
    body: "0035000f000d0018ffff5a855a855af85aff0000000000000000fffe1388fffe0005ffe50109ff18000002f10128011d01a80000fd0ffed9ff99fe9e0000fae6012bded710adfffe00f7cef40064139e006a0b84005657b6016fe348007bd80f0068a73800b80be60000",
    shows: [0x016f_e348n, 0x00f7_cef4n, -5],
  },
  {
    // Its common model names FIMER, although a comment in the source says SMA.
    definitionId: "sunspec-inverter",
    source: `${BASJES}/DeviceOther.kt`,
    maker: "FIMER",
    model: [103, 50],
    body: "0c81042b042a042cffff1de81dde1dec114711401141ffff373a00011387fffe373a000100010001d8f0fffc02bd21740001",
    shows: [null, 459_493_000n, -141_380],
  },
  {
    // An E51C2 that has never fed in.
    definitionId: "sunspec-meter",
    source: `${SOLARNETWORK}/meter/test/test-data-203-01.txt at 4ff3bf2`,
    maker: "Veris Industries",
    model: [203, 105],
    body: "14e40a790a6b0000fffe033404ce04cd00020667099b04cc04ceffff1771fffe028e01480146000000010293014a014800000001ffb1ffd9ffd90000000126c526ca26ca2710fffc00000000000000000000000000000000000162270000b1900000007d000000000001",
    shows: [906_630n, 0n, 6540],
  },
];
