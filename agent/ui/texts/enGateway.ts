/** The English texts for the handover sheet, which every household loads. */

export const enGateway = {
  roles: { consumption: "Consumption", generation: "Generation", grid: "Grid meter" },
  sheet: {
    title: "Handover sheet",
    street: (street: string, name: string) => `This home is ${name} in the street ${street}.`,
    dashboard: "Your dashboard",
    picture: "QR code of the dashboard’s address",
    atHome: "Scan the QR code or type the address while you are on your home network.",
    anywhere: "Scan the QR code or type the address.",
    otherwise: (addresses: string) => `If it does not open, try ${addresses}`,
    ownerCode: "Owner code: for you",
    ownerCodeText: "Enter it once, on your own device, to choose your password. You then get a new sheet.",
    recoveryCode: "Recovery code: only for you",
    recoveryCodeText: "Enter it under “Forgot password?” to choose a new password. It works once.",
    incomplete:
      "This copy lacks it, so keep your earlier sheet. You can create a complete one under Settings and Access.",
    setupCode: "Setup code: for an installer",
    setupCodeText:
      "It opens the settings, but no measurements unless you allow that. Read it out to an installer, and do not show the sheet.",
    fingerprint: (digits: string) => `The certificate for HTTPS has this SHA-256 fingerprint: ${digits}`,
    keep: "Keep this sheet private. Your neighbours need none of its codes.",
    meters: "Meters",
    serial: (serial: string) => `Serial number ${serial}`,
    handedOver: "Files that were handed over",
    backupCode: "Backup code",
    backupCodeText: "Only this code opens your gateway’s backups. Your neighbours never need it.",
    backupCodeFirst: "It is valid until you confirm the new code that comes with your password.",
    backupCodeOwn:
      "Keep this sheet apart from the handover sheet, and do not show it to your installer. An earlier code opens only the files that were downloaded while it was valid.",
    backupCodeUnstored:
      "The gateway has not confirmed that it uses this code. Open Backup, and ask for the code again.",
    failed: "If your gateway or its SD card fails",
    failedSteps: (name: string) => [
      `Ask a neighbour to open Settings and Backup on its own gateway, and to download the backup of ${name} for you. Without a neighbour, use the newest backup that you have downloaded, or your building’s USB stick.`,
      "Start a gateway with a new SD card, and select “Restore a backup” in its setup.",
      "Select the file, and enter this code yourself. Never switch the old gateway on again.",
    ],
    keyFiles: { admin: "The street’s admin key.", spare: "The street’s spare key." },
    keysApart: "Each key file has its own passphrase, which does not belong on this sheet.",
    fault: "If something is wrong",
    faultSteps: [
      "Open the dashboard and select Health. It names the fault and says what to do.",
      "If the dashboard does not open, check the gateway’s power and network. Unplug it for ten seconds, plug it in again and wait five minutes.",
      "If the clock is not set after a power cut, follow the notice at the top of the dashboard, and use your phone’s time.",
      "If the fault remains, contact your installer. The meters keep counting in the meantime. Never open the meter cabinet yourself.",
    ],
    installer: "Your installer",
    installerAccess: "Your installer may have remote access. You can see and remove it under My data.",
  },
};
