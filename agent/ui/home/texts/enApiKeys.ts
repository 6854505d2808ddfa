/** The English texts of the API keys under My data. */

export const enApiKeys = {
  title: "API keys",
  lead: "An API key lets an application on your network read your data and the street’s totals.",
  program: "Application name",
  nameless: "Enter a name for the application.",
  taken: "A key already has this name. Choose another name, or remove that key first.",
  readsStreet: "Also let it read the consumption and balances of all other homes",
  make: "Create API key",
  once: "Copy the key now. It will not be shown again.",
  allowsHttp: "Allow plain HTTP, which others on your network can read",
  remove: "Remove",
  rights: {
    home: "Reads your home and the street’s totals",
    street: "Reads every home’s consumption and balance",
    change: "Reads every home’s consumption and balance, and acts for you",
    light: "Reads only what is needed to check proofs",
    device: "Asks for spare power for one device",
  },
};
