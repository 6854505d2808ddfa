/** The English texts for erasing a former member, and for deleting a former treasurer's accounts. */

export const enErasure = {
  erase: "Erase personal data",
  title: (account: string) => `Erase ${account}`,
  confirm: "Erase permanently",
  done: "The personal data is erased.",
  accounts: {
    title: "Delete your copy of the accounts",
    text: "This gateway still has your neighbours’ names, bank details and bills. You no longer need them, so please delete them.",
    review: "Review the deletion",
    acceptLoss: "The treasurer has confirmed that the accounts are complete and have a copy.",
    confirm: "Delete permanently",
    done: "The accounts are deleted from this gateway.",
  },
};
