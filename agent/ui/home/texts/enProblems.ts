/** The English cause and action of each problem on the Health screen. */

import type { ProblemTexts } from "./../health/problems.ts";

const ROUTER = "Check the gateway’s network cable and your router.";
const CARD = "Save a backup now, and ask your installer to check the card.";
const COUNTS = "The meter normally keeps counting, and the missing period will be settled later.";
const MISCOUNTS = "Ask your installer to check the meter, and tell your treasurer, who can correct the bill.";
const SWAP = "If the meter was replaced, register the new one. Otherwise contact your installer.";
const ADMIN = "Contact your street’s administrator.";
const INSTALLER = "Contact your installer.";
const REPORT = "Send your installer the support report from Settings.";
const ASK = "Ask the homes that are offline whether their gateways are switched on and connected.";
const ASK_LATER =
  "If a home stays offline, ask that household whether its gateway is switched on and connected.";
const WAIT = "Leave the gateway on. Contact your installer only if this lasts for several hours.";
const RESUME =
  "Contact your street’s administrator now. Enough gateways must be connected again, or the street must be recovered.";
const RELAY = "Ask your street’s administrator for a relay server, and enter it in Settings.";
const AUTOMATIC = "Turn on automatic connections in Settings, and ask your neighbours to do the same.";
const PRICES = "Ask your street’s administrator to set prices.";
const INTERNET = "Check your internet connection.";
const DEVICE = "Check that the device is on, and that it shows no error.";
const NOTHING = "You do not need to do anything.";

// biome-ignore format: one problem per line
export const enProblems: ProblemTexts = {
  agent: { title: "Your gateway is not reading the meters", means: "The gateway software is not responding, so the figures here are out of date. Your meters keep counting, and the missing period will be settled later.", action: "If this lasts for five minutes, unplug the gateway and plug it in again." },
  network: { title: "Your gateway has no network connection", means: "It cannot reach your neighbours. Your energy will be settled when the connection is back.", action: ROUTER },
  diskFull: { title: "The SD card is full", means: "Your gateway has stopped confirming the street’s settlements.", action: CARD },
  diskFailing: { title: "The SD card is full or failing", means: "Your gateway cannot store new data.", action: CARD },
  clock: { title: "The clock is not synchronised", means: "Your gateway cannot sign readings without the correct time. Your energy until then will be settled later.", action: "Give the gateway the time of this device." },
  clockWrong: { title: "The clock differs from your street’s time", means: "Your energy may be settled late.", action: "Compare the gateway’s clock with the time on this device." },
  adapter: { title: "The connection to a meter is lost", means: COUNTS, action: "Check that the meter has power, and check its cable or network connection to the gateway." },
  meterBus: { title: "Another device is querying your meter", means: "Readings can be lost or confused, so your energy may be settled wrongly.", action: "Ask your installer to give the gateway a meter connection of its own." },
  meterInstalled: { title: "A meter seems to be installed wrongly", means: "If this can change your bill, the bill waits for a decision.", action: "Ask your installer to check the meter’s wiring and settings." },
  meterSilent: { title: "A meter is not providing readings", means: COUNTS, action: "Check that the meter is on and that its cable or network connection works. Do not break any seals. An inverter may just be off under snow." },
  meterOther: { title: "A different meter is connected", means: "Its serial number is not the registered one, so its readings are not used.", action: SWAP },
  meterJumped: { title: "A meter’s counter has jumped", means: "The energy around the jump is not settled.", action: SWAP },
  meterStands: { title: "A meter has stopped counting", means: "Power flows, but its counter does not advance. The energy is settled only if the counter catches up.", action: MISCOUNTS },
  meterLoss: { title: "A meter has missed energy", means: "Its counter stood still, fell, jumped or counted too little, so some of your energy was not settled. This notice ends after seven days.", action: "Your treasurer decides how it is billed. If this happens again, ask your installer to check the meter." },
  meterExcess: { title: "A meter has counted too much", means: "Its counter rose by more than its power explains, and that energy was settled. This notice ends after seven days.", action: "Ask your treasurer to check the bill. If this happens again, ask your installer to check the meter." },
  meterDifference: { title: "The building’s meters do not add up", means: "The main meter differs from the sum of the other meters by more than a tenth. Bills with a share of this difference wait for a decision.", action: "Ask your installer to look for a flat or an appliance without a meter, and to check the meters." },
  meterUnchanged: { title: "A meter has shown no change for a day", means: "This is right if no energy has flowed through it. Otherwise that energy is not being settled.", action: "If energy has flowed, check the cable of the meter’s reader, or ask your installer." },
  meterScale: { title: "A meter counts too much or too little", means: "Its counter does not match its power, probably because of a wrong unit after an update. Your energy may be settled wrongly.", action: MISCOUNTS },
  meterDirection: { title: "A meter counts in the wrong direction", means: "Energy that you use may be settled as export, or the other way round.", action: MISCOUNTS },
  meterExchanged: { title: "A meter’s counters have changed places", means: "Your import is settled as export, and your export as import.", action: MISCOUNTS },
  meterExport: { title: "Your export is not being measured", means: "Your export cannot be paid for until the meter reports it.", action: "Ask your utility to enable the meter’s extended data, or to install a meter for both directions." },
  meterArrangement: { title: "Your meters do not suit your installation", means: "The energy of your battery or your generation cannot be settled correctly.", action: "Ask your installer for a meter that measures both directions at the grid connection." },
  meterFlow: { title: "Some of your energy is not being settled", means: "A meter shows energy in a direction for which it is not registered, for example from new solar panels.", action: "If you have new panels, add them under Meters. Otherwise ask your installer to check the meter." },
  meterWarning: { title: "A meter reports a problem", means: "Your energy may be settled wrongly.", action: "Ask your installer to check the meter’s wiring." },
  meterToken: { title: "Access to a meter expires soon", means: "Once its token has expired, your energy is settled late and is not traded.", action: "Get a new token from the meter’s manufacturer. To enter it, replace the meter with itself." },
  keyCloned: { title: "Another device is using your gateway’s key", means: "This happens if a copy of the SD card or a restored backup runs beside the original.", action: "Switch off the other device, and ask your street’s administrator for new keys." },
  keyStopped: { title: "Your gateway’s key was reported stolen", means: "Its readings and votes are not counted.", action: "Ask your neighbours to vote to lift the stop, or to approve a new key." },
  notAdmitted: { title: "Your home is not a member", means: "Your energy is not settled, because your home has not been admitted yet or you have moved out.", action: "Unless you have moved out, ask your street’s administrator to admit your home." },
  movedOut: { title: "Your home has left the street", means: "This gateway no longer trades, and later bills and payments do not appear here.", action: "Download your statements and bills under Money, and reset the gateway before you pass it on. Until then it keeps your own statements, and deletes your neighbours’ readings when their time is up." },
  admission: { title: "Joining has not been completed", means: "Your energy is not settled until your street has admitted your home.", action: ADMIN },
  needsUpdate: { title: "The software needs an update", means: "Your street is moving to rules that this version does not know. Your meters are still read.", action: "Install the update." },
  declaredLost: { title: "Your home was declared lost", means: "Your street was recovered without your gateway, so your energy is no longer settled.", action: "Ask your street’s administrator for an invitation, reset your gateway and join anew." },
  recoveryWaiting: { title: "The recovery of your street needs your confirmation", means: "The administrator wants to restart settlement with the remaining homes.", action: "Read what happens to the missing homes, and confirm if you agree." },
  recovery: { title: "Your gateway is waiting for the recovery of your street", means: "Until then it confirms no settlements, so the street settles only if enough other gateways do.", action: ADMIN },
  quorumLost: { title: "Settlement cannot resume by itself", means: "After a restore, other homes must confirm your gateway, and those that it knows cannot. Your meters are still read.", action: "Ask your street’s administrator to recover the street." },
  notVoting: { title: "Your gateway has stopped confirming settlements", means: "The software has found an error in its own work. Your meters are still read.", action: REPORT },
  neighbourNotVoting: { title: "A neighbour’s gateway is not confirming settlements", means: "Settlement resumes when enough gateways confirm again.", action: "Ask that household to open Health on its gateway, or tell your installer." },
  tooFew: { title: "Too few neighbours are online", means: "Your readings are saved, and will be settled when enough gateways are back online.", action: `${ASK} If they are gone for good, the administrator can recover the street.` },
  cutOff: { title: "Your gateway reaches none of your neighbours", means: "Your readings are saved, and will be settled when the connection is back.", action: "Check your internet connection. If it works, ask your neighbours whether their gateways are on. If they are, a neighbour’s address may have changed. That home’s Health page or router shows the new one, and you can enter it in Settings. If the gateways are gone for good, the administrator can recover the street." },
  standstill: { title: "Settlement has stopped", means: "Too few gateways are confirming settlements. Readings are saved, and all balances stay unchanged.", action: "If this lasts for several hours, contact your street’s administrator." },
  awaitsHomes: { title: "Settlement is about to resume", means: "Enough gateways are back. Your street waits up to ten minutes for the readings of the other homes, so that they get their trades too.", action: "If a home is still offline, ask that household to switch its gateway on now." },
  searching: { title: "Your gateway is looking for its neighbours", means: "It was restored from a backup that knows no other gateway, and settles nothing until it has found them.", action: "If no other home or witness has joined, confirm that under Backup." },
  awaiting: { title: "Your gateway is waiting for its neighbours", means: "It was restored from a backup, and settles nothing until a neighbour has sent it the later settlements.", action: "Ask your neighbours to switch their gateways on. If that does not help, ask your installer." },
  awaitingWitness: { title: "Your gateway is waiting for its witness", means: "It was restored from a backup. It settles nothing until the witness has answered and shows that the old gateway is off.", action: "Switch the witness on and the old gateway off, and wait up to half an hour." },
  rejoining: { title: "Your gateway is not confirming settlements yet", means: "This is usual after a restore or an update, and normally ends by itself. Your meters are still read.", action: WAIT },
  catchingUp: { title: "Your gateway is catching up", means: "It is fetching the settlements that it has missed, so the figures here may be incomplete.", action: WAIT },
  offline: { title: "Not all neighbours are online", means: "Your energy is still settled. The amounts are provisional until the missing readings arrive.", action: ASK_LATER },
  noReserve: { title: "One more offline home would stop your street", means: "Your energy is still settled, but only just enough gateways are online. The amounts are provisional until the missing readings arrive.", action: `Leave your own gateway on. ${ASK_LATER}` },
  longAbsent: { title: "A home has been absent for three weeks or more", means: "It is still a member, and its energy is not settled until it returns.", action: "If that household has left for good, ask your street’s administrator to move it out. That is possible only while enough gateways are online." },
  outboxFilling: { title: "Your gateway is running out of room for waiting readings", means: "Three quarters of that room are used. Once it is full, further energy can no longer be traded with your neighbours, and is settled late at the supplier’s prices.", action: RESUME },
  outboxFull: { title: "Your gateway has no room for more waiting readings", means: "The earlier readings are saved, and your meters keep counting. The energy from now on can no longer be traded with your neighbours, and will be settled late at the supplier’s prices.", action: RESUME },
  neighbourAddress: { title: "A neighbour’s network address cannot be used", means: "Your gateway cannot connect to that home with it.", action: INSTALLER },
  neighbourCloned: { title: "Two gateways are using a neighbour’s key", means: "A copy of that home’s gateway is probably running beside the original.", action: "Ask that household to switch one of them off." },
  relay: { title: "The relay server is not working", means: "Your gateway may not reach neighbours who are behind other routers.", action: "Test the relay server in Settings." },
  readingsLate: { title: "Your readings reach your street too late", means: "Your energy is traded afterwards, so your amounts and those of your neighbours are provisional until then.", action: RELAY },
  newAddress: { title: "Your home has a new internet address", means: "Your neighbours still use the old one, so they cannot reach your gateway. Your readings are saved.", action: "Ask your neighbours to enter the new address in Settings, under “Address of a neighbour”. If every home turns on automatic connections instead, the gateways find each other after each change." },
  portClosed: { title: "Your router no longer opens the port", means: "Your neighbours reached your gateway through it. Your readings are saved.", action: "Allow automatic port forwarding for the gateway in your router, or turn on automatic connections in every home." },
  relayNeeded: { title: "Your street needs a relay server", means: "A neighbour’s gateway is running, but your routers allow no automatic connection between them. Your readings are saved.", action: RELAY },
  noIpv4: { title: "Your gateway has no IPv4 address", means: "Your home network has only IPv6, so automatic connections cannot reach your neighbours.", action: "Turn on IPv4 in your router, or ask your internet provider for it." },
  dhtSmall: { title: "The network for automatic connections is too small", means: "Your gateway finds fewer than three computers in it, so it cannot connect to neighbours behind other routers.", action: INSTALLER },
  dhtAway: { title: "Automatic connections are not working", means: "Your gateway cannot reach the public network through which it finds its neighbours. Connections that are open keep working.", action: "Check your internet connection. If this lasts for a day, ask your street’s administrator for a relay server." },
  noRoute: { title: "Your gateway reaches no neighbours over the internet", means: "Homes behind different routers need automatic connections, an open port or a relay server.", action: AUTOMATIC },
  oneHome: { title: "Your street depends on one home", means: "Your gateway reaches other neighbours only through that home. If its gateway fails, your energy is not settled until it is back.", action: RELAY },
  oneRoute: { title: "Your street depends on a single connection", means: "If that gateway or relay server fails, or gets a new address, settlement pauses.", action: AUTOMATIC },
  port: { title: "Your gateway cannot be reached from the internet", means: "The port in your router is not usable. This matters only if no other home can be reached either.", action: "If neighbours stay offline, turn on automatic connections in every home." },
  enrolment: { title: "Your street has different details for your home", means: "The name, the connection or the meters differ from what your gateway has registered.", action: ADMIN },
  changeRefused: { title: "A signed change was refused", means: "It has not taken effect.", action: "Sign the change again, or dismiss it." },
  changeStuck: { title: "A signed change is still waiting", means: "It has not taken effect yet.", action: "See in the list of changes what it is waiting for." },
  changeDoubled: { title: "A payment may have been booked twice", means: "Another gateway booked the same amount for the same account at the same time.", action: "Check the payment in the list of changes." },
  changesLost: { title: "Waiting changes may have been lost", means: "The stored list of changes was damaged.", action: "Check that your latest changes have taken effect, and repeat those that have not." },
  treasurer: { title: "The street’s treasurer is not confirmed", means: "Bills arrive, but your gateway does not ask you to pay them.", action: "Ask the street’s administrator to confirm the treasurer, or to take the accounts back." },
  adminKey: { title: "Your street’s admin key was replaced", means: "Somebody has used the spare key, and can now change prices and name the treasurer. This notice ends after a week.", action: "Ask your street’s administrator whether this was intended. If it was not, pay no bill with a new IBAN." },
  formerTreasurer: { title: "This gateway still has the street’s accounts", means: "Another home is the treasurer now, but your neighbours’ names and bank details are still stored here.", action: "Delete the accounts from this gateway." },
  backupNotHeld: { title: "No neighbour has your current backup", means: "Your gateway has not been able to give it to a neighbour for a day. If its SD card fails, the newest changes are lost.", action: "Download a backup. Ask your neighbours whether their gateways are switched on and updated." },
  newerBackup: { title: "Your neighbours have a different backup of this gateway", means: "Another SD card made it, and it has changes that this gateway lacks. Your gateway does not replace it, so it makes no new backups.", action: "Switch off the old gateway if it still runs. Then restore the neighbours’ backup, or create a new backup code to keep this gateway as it is." },
  billingBlocks: { title: "Older readings for the bills have no second copy", means: "The treasurer’s gateway and its deputy should both keep them, but one of the two has not fetched them all.", action: "Leave both gateways switched on. If this lasts for more than a day, ask your installer." },
  noPrices: { title: "No prices are set", means: "Your energy is billed later, at the next prices.", action: PRICES },
  pricesEnding: { title: "Your street’s prices expire soon", means: "They end within two weeks. By default, the old prices then continue, but their hours may no longer be right.", action: PRICES },
  priceService: { title: "Market prices cannot be fetched", means: "The price service gives no usable answer. Your gateway keeps trying.", action: INTERNET },
  marketPrices: { title: "Market prices have not been published", means: "Your street’s weekly prices apply wherever market prices are missing.", action: ADMIN },
  noBackupCode: { title: "Your gateway does not back itself up", means: "It cannot encrypt a copy, because it has no backup code.", action: "Create a code under Backup, and write it down." },
  noWitness: { title: "The building has no witness yet", means: "If the SD card fails, everything since your last backup is lost.", action: "Ask your installer to add the witness." },
  stickMissing: { title: "The USB stick is missing", means: "The building’s second copy is not being updated. New bills need a backup until it is.", action: "Plug the stick into the gateway. A new one needs FAT32 or exFAT." },
  stickFull: { title: "The USB stick is full", means: "It keeps its earlier copy, but receives nothing new. New bills need a backup until it does.", action: "Delete other files from the stick, or plug in a larger one." },
  stickFailed: { title: "The USB stick cannot be written", means: "It keeps its earlier copy, but receives nothing new. New bills need a backup until it does.", action: "Plug the stick in again, and replace it if this lasts." },
  stickNewer: { title: "The USB stick has a newer copy", means: "It may have payments and bills that this gateway lacks, so the gateway does not overwrite it.", action: "Ask your installer whether to restore the gateway from the stick. Otherwise rename the gateway’s folder on the stick, using a computer." },
  diskFilling: { title: "The SD card is filling up", means: "Your gateway still works, but needs more space soon.", action: "Ask your installer to free up space or to fit a larger card." },
  switches: { title: "A disconnection is not being carried out as ordered", means: "A flat may be without power by mistake, or may still have power.", action: "Ask your electrician to check the switch at once." },
  points: { title: "Some metering points are not being read", means: "Their setup is not complete.", action: "If this lasts for more than an hour, contact your installer." },
  device: { title: "A battery or generator is not ready", means: "Your gateway cannot control it at present.", action: DEVICE },
  offers: { title: "Your battery’s or generator’s offers are suspended", means: "It delivered too little three times in a row. The suspension ends by itself.", action: DEVICE },
  boostRelay: { title: "The switch of your water heater or heat pump is not responding", means: "The device cannot use any surplus.", action: "Check the power supply and the cable of its relay board." },
  evccNotFetching: { title: "evcc does not ask your gateway for the surplus", means: "Your car is not charged with your neighbours’ surplus.", action: "Create evcc’s settings again with the gateway’s IP address, put them into evcc, and restart it." },
  broker: { title: "Home Assistant gets no data from your gateway", means: "Its sensors are unavailable. Your energy is still measured and settled.", action: "Test the connection to Home Assistant in Settings." },
  reports: { title: "Your installer gets no health reports", means: "Your installer’s server refuses them, or cannot be reached. Metering and trading are not affected.", action: "Tell your installer if this lasts for a day." },
  newSensors: { title: "Home Assistant has new energy sensors", means: "The former ones could not be continued, for example after a restore or a meter reset. This note ends after a week.", action: "Add the new sensors to Home Assistant’s Energy dashboard, and leave the old ones there to keep their history." },
  evcc: { title: "Your gateway gets no usable answer from evcc", means: "Your car is not charged with your neighbours’ surplus.", action: "Test the connection to evcc in Settings." },
  records: { title: "Your detailed consumption cannot be stored or copied", means: "Your readings are still settled.", action: INSTALLER },
  update: { title: "The last update was not installed", means: "The attempt was refused, or it failed.", action: "Open Updates to see the reason and to try again." },
  systemUpdate: { title: "The operating system’s updates are failing", means: "The gateway has been unable to complete them for at least two days, so it may lack security fixes. It keeps trying.", action: "Check your internet connection. If it works, contact your installer." },
  systemUpdateUndone: { title: "An update of the operating system was undone", means: "The gateway did not work with it, and has restored its earlier software. It will try again by itself.", action: "Tell your installer. The details are under Updates." },
  regionAway: { title: "The regional service cannot be reached", means: "Your readings are still settled. Your gateway sends the street’s totals later.", action: INTERNET },
  region: { title: "The region is not getting this gateway’s uploads", means: "Your readings are still settled.", action: ADMIN },
  regionSetting: { title: "This gateway’s own setting for a region is not used", means: "The street has connected to a region itself, or has forbidden uploads. That decision applies to every gateway.", action: "Nothing needs to be done. Your installer can remove the setting." },
  vote: { title: "A proposal is waiting for your vote", means: "Your household has not voted yet.", action: "Read the proposal and vote." },
  recordsAsked: { title: "Someone has requested access to your detailed consumption", means: "They can read it only if you agree.", action: "Confirm or refuse the request." },
  inquiry: { title: "There is news about the Regulator’s access to your detailed consumption", means: "Your street’s terms give the Regulator a right of inquiry, or will soon do so.", action: "See the details under My data." },
  oldProtocol: { title: "Your street uses outdated rules", means: "They settle some energy incorrectly. Your administrator can change them once every gateway is up to date.", action: "Install any available update, and tell your street’s administrator." },
  wholeKwh: { title: "A meter reports only whole kWh", means: "Its energy is settled in steps of 1 kWh.", action: "Enter your utility’s PIN at the meter, and turn on its INF setting." },
  hourly: { title: "A meter reports too rarely for trading", means: "Your energy is settled late. It is traded afterwards only if the meter reports at least once an hour.", action: "If you want to trade at once, ask your installer for another meter." },
  asleep: { title: "Your inverter is on standby", means: "This is usual at night.", action: NOTHING },
  peersTime: { title: "The gateway is using your neighbours’ time", means: "No time server has set its clock. Your readings are not affected.", action: NOTHING },
  connecting: { title: "Your gateway is connecting to your neighbours", means: "One of the gateways has just started or stopped.", action: NOTHING },
  other: { title: "Your gateway has something to report", means: "This page has no description for it.", action: REPORT },
};
