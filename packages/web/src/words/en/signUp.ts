/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/words/en"
import { counted } from "../Grammar.ts"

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
    protect: "Spam protection",
    protectHint:
      "New accounts reach fewer strangers for three days, unless they were invited or approved. A surge of sign-ups waits for approval.",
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
  list: {
    title: "Invite from a list",
    hint: "A class or a team at once, each with their own link",
    intro:
      "Paste rows from a spreadsheet or choose a CSV file: email address, name and groups. Only the address is needed. You’ll see each row before anything is sent.",
    people: "People, one on each line",
    example: "mia@example.org, Mia Birk, Chess club",
    check: "Check list",
    nobody: "This list has no people.",
    tooLong: "This list is too long. Split it into parts of at most 1,000 people.",
    openQuote: counted("en", { other: "A quotation mark in line # isn’t closed." }),
    chooseAddresses: "Choose the column with the email addresses.",
    columns: "What each column contains",
    column: counted("en", { other: "Column #" }),
    meanings: {
      email: "Email address",
      name: "Name",
      given: "First name",
      family: "Last name",
      groups: "Groups",
      ignored: "Leave out"
    },
    groupsForAll: "Groups for everybody on the list",
    findGroup: "Find a group",
    inviteMembers: "Also invite people who already have an account to their groups",
    asMember: (name: string) => `To the groups only, as ${name}`,
    memberRefused: "Can’t be invited to every group: banned, blocked or not active.",
    toInvite: counted("en", { other: "To invite: #" }),
    wereInvited: counted("en", { other: "Invited: #" }),
    skipped: counted("en", {
      other: "Left out because of a problem: #. You can correct the list and check it again. Nobody is invited twice."
    }),
    withMail: "Each gets an email with a link that works once.",
    mailsOnTheWay: "The emails are on their way.",
    withoutMail: "This server sends no email, so you get the links to pass on. Each works once.",
    undelivered:
      "Email not delivered. Pass the link on yourself, or revoke the invitation and invite this person again.",
    groupsIgnored: "The groups stay as they were. To change them, revoke the invitation and invite this person again.",
    foreignGroups: "You don’t moderate these groups, so the log will show that you invited people to them:",
    leftToday: counted("en", { other: "This is above the server’s daily limit. Invitations left for now: #" }),
    send: counted("en", { one: "Invite # person", other: "Invite # people" }),
    download: "Download links (CSV)",
    person: "Person",
    place: "Line",
    line: counted("en", { other: "Line #" }),
    ready: "Ready",
    invited: "Invited",
    accepted: "Accepted",
    acceptedBy: (name: string) => `Accepted by ${name}`,
    usedBy: (name: string) => `Used by ${name}, who has another address`,
    inviteAgain: "Invite again",
    earlier: "Personal invitations",
    unread: "This line can’t be read. Check its columns and quotation marks",
    problems: {
      invalid_email: "No valid email address",
      duplicate: "An earlier line has this address",
      member: "Has an account",
      invited: "Already invited",
      blocked_email: "This address is blocked",
      invalid_name: "The name is too long, or has damaged characters",
      unknown_group: "No such group:",
      ambiguous_group: "Several groups have this name. Write its @username instead:",
      not_moderator: "You don’t moderate this group:",
      too_many_groups: "Too many groups"
    }
  },
  help: {
    onlyUnconfirmed: "Only unconfirmed",
    waits: "This person hasn’t confirmed their email address, so they can’t log in yet.",
    confirm: "Confirm address",
    confirmMeaning: (email: string) =>
      `Confirm ${email} only if you know that it is this person’s address. Whoever reads its mail can choose a new password for the account.`,
    confirmed: "The address is confirmed",
    otherAddress: "The address has changed meanwhile. Check it again.",
    sendLink: "Send password link",
    sendLinkMeaning:
      "This person gets an email with a link to choose a new password. You don’t see the link, and the old password works until they use it.",
    linkSent: "The link is on its way",
    noAddress: "This account has no confirmed email address.",
    noMail: "This server can’t send email. Its owner can set that up under Email.",
    tooOften: "Several links were just sent. Try again in an hour."
  },
  applications: {
    title: "Applications",
    hint: "New accounts that wait for approval",
    empty: "Nobody is waiting",
    unconfirmed: "Email not confirmed",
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
