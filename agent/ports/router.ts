/** The home's router, as far as it lets others in when it is asked. */

/** A port that the router says leads here. */
export type OpenedPort = {
  readonly externalPort: number;
  /** The router's address outside, as it says; null when it does not. A private one lies behind another router. */
  readonly externalHost: string | null;
  /** How it was asked; `pcp` when it opened nothing for IPv4. */
  readonly by: "upnp" | "nat-pmp" | "pcp";
  /** This gateway's IPv6 address, where the router has opened its firewall for it. */
  readonly ipv6Host?: string;
};

/** Asks the router; nothing is asked unless the owner said yes. */
export interface Router {
  /**
   * @param port of this gateway
   * @param seconds after which the router may close it again
   * @returns what it opened; null when no router answers, or it refuses
   */
  open(port: number, seconds: number): Promise<OpenedPort | null>;
  /** Closes what was opened; a router that does not answer forgets it by itself. */
  close(port: number, opened: OpenedPort): Promise<void>;
}
