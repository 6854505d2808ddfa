/** What the page says of invitations, in German. In a refusal, % stands for the fact that comes with it. */

export const deInvitations = {
  invite: {
    title: "Ein Haus mit eigenem Router einladen",
    name: "Name des neuen Hauses",
    nameHint: "Sein Gateway muss denselben Namen bekommen.",
    address: "Dieses Haus im Internet (optional)",
    addressHint:
      "Der Name, den sein Router aktuell hält, falls es einen gibt: Adressen wechseln oft über Nacht.",
    missing: "Der Name, die Datei mit dem Schlüssel oder ihre Passphrase fehlt.",
    make: "Einladung erstellen",
    made: (name: string) => `Einladung für ${name}`,
    madeText: (until: string) => `Sie gilt einmal, bis ${until}. Lassen Sie dieses Gateway eingeschaltet.`,
    picture: "Die Einladung als QR-Bild",
    care: "Sie wird nur jetzt angezeigt. Nehmen Sie sie mit wie einen Schlüssel, und lassen Sie keine Kopie in diesem Haus.",
    done: "Ich habe sie",
  },
  invited: {
    title: "Eine Einladung einlösen",
    way: "Die Straße hat in einem Haus mit einem anderen Router begonnen.",
    code: "Code der Einladung",
    codeHint: "Tippen Sie ihn ein, oder lesen Sie das QR-Bild mit der Kamera und fügen Sie ihn ein.",
    file: "Oder ihre Datei",
    moved: "Das einladende Haus hat eine neue Adresse?",
    address: "Seine Adresse im Internet",
    join: "Der Straße beitreten",
    soon: "Dieses Haus ist aufgenommen und macht meist binnen einer Stunde mit. Lassen Sie das Gateway eingeschaltet. Wo die Häuser entscheiden, stimmen sie erst darüber ab.",
  },
  refusals: {
    INVITATION_MISTYPED:
      "Ein Zeichen ist falsch oder fehlt. Vergleichen Sie Gruppe für Gruppe, oder nehmen Sie die Datei.",
    INVITATION_NEWER:
      "Diese Einladung stammt von einem neueren edso. Aktualisieren Sie zuerst dieses Gateway.",
    INVITATION_EXPIRED: "Diese Einladung ist abgelaufen. Lassen Sie eine neue erstellen.",
    INVITATION_USED:
      "Mit dieser Einladung ist schon ein anderes Gateway beigetreten. Melden Sie das, und bitten Sie um eine neue.",
    INVITATION_REPLACED: "Für dieses Haus gibt es eine neuere Einladung. Nehmen Sie diese.",
    INVITATION_UNKNOWN:
      "Die Straße kennt diese Einladung nicht: Sie ist verändert oder lange abgelaufen. Lassen Sie eine neue erstellen.",
    INVITATION_OTHER_HOME:
      "Diese Einladung gilt für %. Gehen Sie zurück und nennen Sie dieses Haus so, oder nehmen Sie seine eigene Einladung.",
    INVITATION_REFUSED:
      "Die Straße kann dieses Haus nicht aufnehmen (%). Prüfen Sie Namen und Zähler, und versuchen Sie es noch einmal.",
    INVITATION_UNREACHABLE:
      "Das einladende Gateway antwortet nicht. Prüfen Sie, ob es läuft und beide Häuser online sind, und versuchen Sie es noch einmal.",
    INVITATION_ANSWER:
      "Die Antwort des einladenden Gateways ist unbrauchbar. Aktualisieren Sie beide Gateways.",
    INVITATION_NO_WAY:
      "Niemand erreicht dieses Gateway von außen. Öffnen Sie Port 4001 im Router und geben Sie hier seine Adresse ein, oder laden Sie von einem anderen Haus aus ein.",
    INVITATION_ADDRESS:
      "Das ist keine Adresse. Geben Sie einen Namen wie haus.example.org oder eine IPv4-Adresse ein.",
    INVITATION_NAME:
      "Das Haus braucht einen anderen Namen: Buchstaben von a bis z, Ziffern und Bindestriche.",
    INVITATION_NAME_TAKEN: "% gehört schon zur Straße. Nehmen Sie einen anderen Namen.",
    INVITATION_TOO_MANY:
      "Dieses Gateway hat zu viele Einladungen erstellt. Laden Sie von einem anderen Haus aus ein.",
    INVITATION_NOT_TRIED:
      "Das Gateway ist nicht dazu gekommen. Schalten Sie es aus und ein, und versuchen Sie es noch einmal.",
    ADMIN_KEY_NEWER:
      "Dieser Schlüssel stammt von einem neueren edso. Aktualisieren Sie zuerst dieses Gateway.",
  },
};
