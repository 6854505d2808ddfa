/**
 * Runs one round of Street.sol on revm for each message of its parent, and answers with the trades and the CPU time. A
 * message is either a new street or "next". A round is one block in memory, with a signed transaction from each member
 * and one from the DSO. Nobody votes.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createLegacyTx } from "@ethereumjs/tx";
import { bytesToHex, createAddressFromPrivateKey, createContractAddress } from "@ethereumjs/util";
import edr from "@nomicfoundation/edr";
import solc from "solc";

const GAS = { transaction: 100_000_000n, block: 10n ** 12n };
const WORD_DIGITS = 64;

const { bytecode, methodIdentifiers } = compiled();
const context = new edr.EdrContext();
await context.registerProviderFactory(edr.L1_CHAIN_TYPE, edr.l1ProviderFactory());
let rounds;
process.on("message", async (message) => {
  if (message !== "next") rounds = played(await inRevm(), transactionsOf(message));
  process.send((await rounds.next()).value);
});
process.on("disconnect", () => process.exit());

function compiled() {
  const sources = { street: { content: readFileSync(new URL("Street.sol", import.meta.url), "utf8") } };
  const outputSelection = { "*": { "*": ["evm.bytecode.object", "evm.methodIdentifiers"] } };
  const settings = { optimizer: { enabled: true }, evmVersion: "cancun", outputSelection };
  const { contracts, errors } = JSON.parse(
    solc.compile(JSON.stringify({ language: "Solidity", sources, settings })),
  );
  if (contracts === undefined) throw new Error(errors.map((error) => error.formattedMessage).join("\n"));
  return contracts.street.Street.evm;
}

function transactionsOf({ seed, ids, rounds }) {
  const [dso, ...members] = ["dso", ...ids].map((name) => {
    const key = createHash("sha256").update(name).digest();
    return { key, address: createAddressFromPrivateKey(key), nonce: 0 };
  });
  const send = (from, to, head, words) => {
    const data = `0x${head}${words.map((word) => BigInt(word).toString(16).padStart(WORD_DIGITS, "0")).join("")}`;
    return createLegacyTx({ to, data, nonce: from.nonce++, gasLimit: GAS.transaction })
      .sign(from.key)
      .serialize();
  };
  const call = (from, method, ...words) =>
    send(from, createContractAddress(dso.address, 0n), methodIdentifiers[method], words);
  const addresses = members.map(({ address }) => BigInt(address.toString()));
  const lists = [3 * 32, (4 + ids.length) * 32, ids.length, ...addresses, ids.length, ...ids];
  return {
    addresses,
    deployment: send(dso, undefined, bytecode.object, [seed, ...lists]),
    blocks: rounds.map(({ interval, energies }) => [
      ...members.map((member, at) => call(member, "report(uint64,uint96,uint96)", interval, ...energies[at])),
      call(dso, "balance(uint64)", interval),
    ]),
  };
}

/** Plays a street's rounds. `runBlock` returns the event data of a block's last transaction. */
async function* played(runBlock, { addresses, deployment, blocks }) {
  await runBlock([deployment]);
  for (const block of blocks) {
    const from = process.cpuUsage();
    const events = await runBlock(block);
    const { user, system } = process.cpuUsage(from);
    const words = events.map((data) =>
      data
        .slice(2)
        .match(/.{64}/g)
        .map((word) => BigInt(`0x${word}`)),
    );
    const trades = words
      .slice(0, -1)
      .map(([seller, buyer, wh]) => [addresses.indexOf(seller), addresses.indexOf(buyer), Number(wh)]);
    yield { cpuMs: (user + system) / 1000, outcome: { trades, left: words.at(-1).map(Number) } };
  }
}

async function inRevm() {
  const chain = {
    allowBlocksWithSameTimestamp: true,
    allowUnlimitedContractSize: false,
    bailOnCallFailure: true,
    bailOnTransactionFailure: true,
    chainId: 1n,
    networkId: 1n,
    coinbase: new Uint8Array(20),
    defaultTransactionGasLimit: GAS.transaction,
    genesisState: edr.l1GenesisState(edr.l1HardforkFromString(edr.CANCUN)),
    hardfork: edr.CANCUN,
    initialBaseFeePerGas: 0n,
    minGasPrice: 0n,
    mining: { autoMine: false, blockGasLimit: GAS.block, memPool: { order: edr.MineOrdering.Fifo } },
    network: { genesisBlockGasLimit: GAS.block },
    observability: {},
    ownedAccounts: [],
    precompileOverrides: [],
  };
  const silent = { enable: false, decodeConsoleLogInputsCallback: () => [], printLineCallback: () => {} };
  const provider = await context.createProvider(
    edr.L1_CHAIN_TYPE,
    chain,
    silent,
    { subscriptionCallback: () => {} },
    new edr.ContractDecoder(),
  );
  const ask = async (method, ...params) => {
    const { result, error } = JSON.parse(
      (await provider.handleRequest(JSON.stringify({ method, params }))).data,
    );
    if (error) throw new Error(error.message);
    return result;
  };
  return async (block) => {
    let last;
    for (const bytes of block) last = await ask("eth_sendRawTransaction", bytesToHex(bytes));
    await ask("evm_mine");
    return (await ask("eth_getTransactionReceipt", last)).logs.map(({ data }) => data);
  };
}
