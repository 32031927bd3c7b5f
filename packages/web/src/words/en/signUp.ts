/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/internal/words/en"

export const signUp = {
  expiresAfter: "Expires after",
  never: "Never",
  until: (time: string) => `Until ${time}`,
  mode: {
    title: "Sign-up",
    hint: "Who can join, and who can invite",
    ...signUpModes,
    inviters: "Who can invite",
    roles: {
      member: "All members",
      moderator: "Moderators and above",
      admin: "Admins and owners",
      owner: "Only owners"
    },
    confirm: "Confirm email addresses",
    confirmHint: "New accounts and new addresses count once the link in a mail is opened.",
    noMail: "This has no effect until you set up a mail server under Email."
  },
  invitations: {
    one: "Invitation",
    title: "Invitations",
    hint: "Invite people with a link",
    intro: "Anyone who has the link can sign up with it.",
    note: "Note",
    maxUses: "Number of uses (empty for no limit)",
    create: "Create link",
    copy: "Copy link",
    revoke: "Revoke",
    uses: (count: string) => `Uses: ${count}`,
    states: {
      expired: "Expired",
      revoked: "Revoked",
      suspended: "Its maker is suspended",
      used_up: "Used up"
    },
    empty: "No invitations yet",
    closed: "Sign-up is closed, also for invitations.",
    notAllowed: "On this server, your role can’t invite people."
  },
  applications: {
    title: "Applications",
    hint: "New accounts that wait for approval",
    empty: "Nobody is waiting",
    unconfirmed: "Not confirmed yet",
    approve: "Approve",
    reject: "Reject",
    question: (username: string) => `Reject ${username}? The account will be deleted.`
  },
  blocks: {
    title: "Sign-up blocks",
    hint: "Mail domains, addresses and networks",
    kinds: {
      domains: "Mail domains",
      addresses: "Addresses",
      networks: "Networks"
    },
    hints: {
      domains: "Also covers subdomains. Existing accounts stay.",
      addresses: "Also covers variants with dots or a +suffix. Only a hash of the address is kept.",
      networks: "“No access” also shuts out members who use that network."
    },
    domain: "Domain",
    network: "IP address or range",
    severity: "Effect",
    severities: {
      sign_up_requires_approval: "Require approval",
      sign_up_block: "No sign-up",
      no_access: "No access"
    },
    add: "Block",
    remove: "Unblock",
    test: "Is it blocked?",
    isBlocked: "This address is blocked",
    isNotBlocked: "This address isn’t in the list",
    match: "The address that you checked",
    refused: (count: number) => `Refused in the last 7 days: ${count}`,
    empty: "Nothing is blocked"
  },
  email: {
    title: "Email address",
    next: "New address",
    password: "Password, to confirm",
    change: "Change address",
    waiting: (email: string) => `To complete the change, open the link that we sent to ${email}.`,
    cancel: "Keep the old address",
    invalid: "Enter a valid email address.",
    taken: "Another account uses this address.",
    blocked: "This address can’t be used here."
  }
}
