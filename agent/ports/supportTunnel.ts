/** Carries SSH from an installer's computer to a gateway, through the routers of both. */

/** The nodes through which to enter the DHT. `default` selects the public ones only in the Debian package. */
export type TunnelNodes = readonly string[] | "public" | "default";

/** `ended` means that the connection was made. `several` means that more than one gateway has answered. */
export type TunnelOutcome = "ended" | "no-dht" | "not-found" | "several" | "no-path";

export interface SupportTunnel {
  /** Passes each caller who knows the secret to the Unix socket of sshd, until `stopping` aborts. */
  serve(secret: Uint8Array, sshSocket: string, stopping: AbortSignal): Promise<void>;
  /** Connects this process's standard input and output to the one gateway that has one of these secrets. */
  connect(secrets: readonly Uint8Array[], stopping: AbortSignal): Promise<TunnelOutcome>;
}
