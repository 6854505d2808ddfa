/** The English texts about the hotspot. They are apart from the others, because every household's sheet loads them. */

export const enHotspot = {
  hotspotOpens: (name: string) =>
    `After about five minutes without a network, the gateway opens its own Wi-Fi network ${name}. Join it with the password`,
  hotspotPage: (address: string) => `and open ${address} to choose your network.`,
};
