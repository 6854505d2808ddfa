/**
 * The setup wizard's English texts for invitations. In error messages, % is replaced with the error's detail.
 */

export const enInvitations = {
  automatic: {
    use: "Use automatic connections (recommended)",
    strangers:
      "Automatic connections use a public network that others run, where strangers can learn that the homes’ IP addresses belong together, but no names or readings.",
  },
  invite: {
    title: "Invite a home",
    name: "Name of the new home",
    nameHint: "Use letters (a to z) or digits. The home can choose a display name in any script.",
    address: "Public address of this home (optional)",
    addressHint:
      "Leave this empty to use automatic connections. With an open port, enter the router’s dynamic DNS name if it has one, because IP addresses often change overnight.",
    missing: "Enter the home’s name.",
    make: "Create invitation",
    made: (name: string) => `Invitation for ${name}`,
    madeText: (until: string) => `It can be used once and is valid until ${until}. Leave this gateway on.`,
    picture: "Invitation QR code",
    care: "The invitation is shown only once. Keep it secret, take it with you, and do not leave a copy in this home.",
    done: "Close invitation",
    nameSeen: (name: string) => `Its permanent short name will be ${name}.`,
    until: (time: string) => `Invited, valid until ${time}`,
    another: "Invite another home",
    signAgain: "Sign the admission again",
  },
  invited: {
    title: "Join with an invitation",
    way: "This is the usual way. The home that created the street gives you an invitation.",
    code: "Invitation code",
    codeHint: "Type the code, or scan the QR code with your camera and paste the result.",
    file: "Or select the invitation file",
    moved: "Has the inviting home’s address changed?",
    address: "New public address",
    join: "Join the street",
    rename: (name: string) => `Join as ${name}`,
  },
  refusals: {
    INVITATION_MISTYPED:
      "The invitation code has an incorrect or missing character. Check it group by group, or use the invitation file.",
    INVITATION_NEWER: "This invitation was created by a newer version of edso. Update this gateway first.",
    INVITATION_EXPIRED:
      "This invitation has expired. Ask the holder of the admin key for a new one, and enter it here. The meters stay set up.",
    INVITATION_USED:
      "Another gateway has already used this invitation. Report this to the person who invited you, and ask for a new one.",
    INVITATION_REPLACED:
      "This invitation has been replaced or withdrawn. Use the newer invitation for this home, or ask for one.",
    INVITATION_UNKNOWN:
      "This invitation was not recognised. It was altered, or it expired a long time ago. Ask for a new one.",
    INVITATION_OTHER_HOME:
      "This invitation is for %. If that is this home, join under that name. Otherwise use this home’s own invitation.",
    INVITATION_REFUSED:
      "This home could not be added to the street (%). Check its name and meters, then try again.",
    INVITATION_UNREACHABLE:
      "The inviting gateway is not responding. Check that it is switched on and that both homes are online, then try again. If it uses an open port, check that its router forwards TCP port 4001, and enter its public address above if that has changed.",
    INVITATION_NOT_FOUND:
      "The inviting gateway was not found. Check that both homes are online, then try again. If that fails too, the two routers may allow no direct connection. Ask for an invitation from another home, or from one with a relay server.",
    INVITATION_AUTOMATIC:
      "This invitation works only with automatic connections. Tick them above, or ask for an invitation with a public address.",
    INVITATION_ANSWER: "The inviting gateway sent an invalid response. Update both gateways.",
    INVITATION_NO_WAY:
      "This gateway cannot be reached from the internet. Turn on automatic connections under “Settings”, where you can also open a port or enter a relay server. A home that shares this router needs no invitation: select “Add a home on this network” in the setup wizard.",
    INVITATION_ADDRESS:
      "The address is invalid. Enter a host name such as home.example.org, or an IPv4 address.",
    INVITATION_NAME: "The home’s name is invalid. Use letters (a to z), digits and hyphens.",
    INVITATION_NAME_TAKEN: "The street already has a home named %. Choose another name.",
    INVITATION_TOO_MANY: "This gateway has created too many invitations. Invite from another home.",
    INVITATION_TERMS: "Read the street’s terms for detailed consumption, and accept them to join.",
    INVITATION_NOT_TRIED: "The gateway did not process the invitation. Restart it, then try again.",
    ADMIN_KEY_NEWER: "This admin key was created by a newer version of edso. Update this gateway first.",
  },
};
