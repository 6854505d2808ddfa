/** The English texts about the gateway's Wi-Fi. */

export const en = {
  title: "Wi-Fi",
  link: "Choose another network, or enter a new password.",
  joined: (name: string) => `The gateway is connected to ${name}.`,
  byCable: "The gateway is connected by a cable.",
  offline: "The gateway has no network. Choose your Wi-Fi network below.",
  noControl: "edso does not control the Wi-Fi of this computer. Use the computer’s own network settings.",
  network: "Network",
  choose: "Choose a network",
  other: "Another network",
  option: (name: string, signal: string) => `${name} (signal ${signal})`,
  search: "Search again",
  searching: "Searching for networks …",
  name: "Name of the network",
  password: "Wi-Fi password",
  passwordHint: "It is often printed on the router. Leave it empty only for an open network.",
  show: "Show the password",
  open: "This network has no password.",
  lead: "The gateway keeps metering. If the new network does not work, it returns to the present one. Avoid a guest network, in which your phone may not reach the gateway.",
  connect: "Connect",
  trying: (name: string) => `Connecting to ${name}`,
  thenOpen: (name: string) =>
    `This takes up to two minutes, and this page may lose its connection. Connect this device to ${name}, and open`,
  ifFailed:
    "If the gateway is not there, return to the present network and open this page again to see the cause.",
  done: (name: string) => `The gateway has joined ${name}, and has stored it.`,
  failed: (name: string) => `The gateway could not join ${name}`,
  causes: {
    "no-adapter": "No Wi-Fi adapter was found. Use a network cable.",
    "radio-off": "The gateway’s Wi-Fi is turned off. A search for networks turns it on.",
    "not-found":
      "The network was not found. Check its name, and that the router is on and near enough. Some gateways need a network with 2.4 GHz.",
    unsupported: "The network does not accept WPA2 or WPA3 with a password. Change that in the router.",
    refused: "The network refused the gateway. Check the password, and that the router admits new devices.",
    "no-address": "The network gave the gateway no address. Check that the router’s DHCP server is on.",
    interrupted: "The attempt was interrupted. Try again.",
  },
  hotspotTitle: "If you get a new router",
  hotspotKeep: "Write this down unless it is on the gateway’s label or your handover sheet.",
  refusals: {
    WIFI_BUSY: "The gateway is trying a network or installing updates. Try again in a few minutes.",
    WIFI_NAME_INVALID: "Enter the network’s name, which has at most 32 characters.",
    WIFI_PASSWORD_INVALID: "A Wi-Fi password has 8 to 63 characters.",
    WIFI_UNAVAILABLE: "The gateway cannot change its Wi-Fi now. Restart it, and try again.",
  },
};
