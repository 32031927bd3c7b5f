/** Texts of the pages and mails about sign-ups and addresses. */

/** A link or the contact address follows the body. */
type Mail = readonly [subject: string, body: string]

export const en = {
  invited: "You have been invited.",
  byApproval: "A moderator reviews each new account before it can be used.",
  reason: "Why do you want to join?",
  rules: "Rules",
  terms: "Terms of service",
  privacy: "Privacy policy",
  agreement: "I have read the above and agree",
  byInvitation: "You need an invitation",
  badInvitation: "This invitation is no longer valid",
  askForInvitation: "Ask a member or the people who run this server for an invitation link.",
  blockedNetwork: "You can’t sign up from this network",
  blockedNetworkHint: "The people who run this server have blocked it.",
  blockedEmail: "This address can’t be used here.",
  sentTo: (email: string) => `We’ve sent a link to ${email}. Open it to confirm your address.`,
  sendAgain: "Send the link again",
  confirm: "Confirm your e-mail address",
  confirmButton: "Confirm",
  pending: "Your account is waiting for approval",
  pendingHint: "You can log in once a moderator has approved it. Try again later.",
  pendingMailHint: "We’ll send you an e-mail when a moderator has decided.",
  ready: "Your account is ready",
  changed: "Your e-mail address has been changed",
  taken: "Another account uses this address",
  expiredHint: "It was already used, or is more than a day old. Log in to continue.",
  greeting: (username: string) => `Hello ${username},`,
  mails: {
    "confirm-address": (server: string): Mail => [
      `Confirm your address for ${server}`,
      `This address was entered for your account on ${server}. If that was not you, ignore this mail. To confirm it, open this link within a day:`
    ],
    "address-changes": (server: string): Mail => [
      `Your address for ${server} is being changed`,
      `Somebody has entered a new e-mail address for your account on ${server}. If that was not you, change your password now, and write to:`
    ],
    approved: (server: string): Mail => [
      `Welcome to ${server}`,
      `Your account on ${server} has been approved. You can log in now:`
    ],
    rejected: (server: string): Mail => [
      `Your application to ${server}`,
      `The moderators of ${server} have not accepted your application, and your account is being deleted. If you have questions, write to:`
    ],
    "applications-wait": (server: string): Mail => [
      `Somebody wants to join ${server}`,
      `A new account on ${server} is waiting for approval. You get no further mail until the queue has been empty.`
    ]
  }
}

export type SignUpWords = typeof en
