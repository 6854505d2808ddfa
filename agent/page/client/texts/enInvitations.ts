/** What the page says of invitations, in English. In a refusal, % stands for the fact that comes with it. */

export const enInvitations = {
  invite: {
    title: "Invite a home with its own router",
    name: "Name of the new home",
    nameHint: "Its gateway has to get the same name.",
    address: "This home on the internet (optional)",
    addressHint:
      "The name that its router keeps up to date, if it has one: addresses often change overnight.",
    missing: "The name, the file with the key or its passphrase is missing.",
    make: "Make the invitation",
    made: (name: string) => `Invitation for ${name}`,
    madeText: (until: string) => `It works once, until ${until}. Leave this gateway on.`,
    picture: "The invitation as a QR picture",
    care: "It is shown only now. Take it along like a key, and leave no copy in this home.",
    done: "I have it",
  },
  invited: {
    title: "Use an invitation",
    way: "The street has begun in a home with another router.",
    code: "Code of the invitation",
    codeHint: "Type it, or read its QR picture with the camera and paste it.",
    file: "Or its file",
    moved: "The inviting home has a new address?",
    address: "Its address on the internet",
    join: "Join the street",
    soon: "This home is admitted, and usually takes part within an hour. Leave the gateway on. Where the homes decide, they vote on it first.",
  },
  refusals: {
    INVITATION_MISTYPED: "A character is wrong or missing. Compare group by group, or use the file.",
    INVITATION_NEWER: "A newer edso made this invitation. Update this gateway first.",
    INVITATION_EXPIRED: "This invitation has expired. Have a new one made.",
    INVITATION_USED:
      "Another gateway has joined with this invitation. Tell whoever made it, and ask for a new one.",
    INVITATION_REPLACED: "A newer invitation was made for this home. Use that one.",
    INVITATION_UNKNOWN:
      "The street does not know this invitation: it was altered, or is long over. Have a new one made.",
    INVITATION_OTHER_HOME:
      "This invitation is for %. Go back and give this home that name, or use its own invitation.",
    INVITATION_REFUSED: "The street cannot take this home (%). Check its name and meters, then try again.",
    INVITATION_UNREACHABLE:
      "The inviting gateway does not answer. See that both homes are online and that it is on, then try again.",
    INVITATION_ANSWER: "The answer of the inviting gateway cannot be used. Update both gateways.",
    INVITATION_NO_WAY:
      "Nobody outside can call this gateway. Open port 4001 in the router and type its address here, or invite from another home.",
    INVITATION_ADDRESS: "That is no address. Type a name such as home.example.org, or an IPv4 address.",
    INVITATION_NAME: "The home needs another name: letters from a to z, digits and hyphens.",
    INVITATION_NAME_TAKEN: "% is in the street already. Take another name.",
    INVITATION_TOO_MANY: "This gateway has made too many invitations. Invite from another home.",
    INVITATION_NOT_TRIED: "The gateway did not get to it. Switch it off and on, then try again.",
    ADMIN_KEY_NEWER: "A newer edso made this key. Update this gateway first.",
  },
};
