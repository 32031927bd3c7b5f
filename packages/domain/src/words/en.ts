/**
 * The texts of the server's pages, mails and push messages in English. The other languages have the same keys.
 * docs/development/translations.md says how to add one.
 */
import { problems } from "./problems/en.ts"

export interface MailFacts {
  /** Title of the server. */
  readonly server: string
  readonly username: string
  /** Where the reader can act: a page, or the address of the staff. */
  readonly link: string
}

/** Who may join. The setup page and the web app both ask it. */
export const signUpModes = {
  question: "Who can create an account?",
  names: {
    open: "Open",
    approval: "By approval",
    invitation: "By invitation",
    closed: "Closed"
  },
  hints: {
    open: "Anyone can sign up.",
    approval: "Moderators review each application. Invited people skip the queue.",
    invitation: "Only people with an invitation link.",
    closed: "Nobody, not even with an invitation."
  },
  limited: "The environment variable REGISTRATIONS_OPEN rules out the first two."
}

interface InvitationFacts extends MailFacts {
  readonly inviter?: string | undefined
  /** Their names as one text. */
  readonly groups?: string
}

/** Who may read. The setup page asks it, and the owner's checklist shows the answer. */
export const readers = {
  question: "Who can read this server?",
  names: { members: "Members only", everybody: "Everybody" },
  hints: {
    members: "Nothing is readable without logging in. Open sign-up then changes to “By approval”.",
    everybody: "Public posts and profiles are open to the whole internet, and to search engines."
  }
}

/** The web app shows these too. As an export of their own, they are all that its bundle takes from this file. */
export const sanctions = {
  kinds: {
    none: { title: "Warning", effect: "The account works as before.", lifted: "Warning withdrawn" },
    sensitive: {
      title: "Media marked as sensitive",
      effect: "Pictures and videos of the account are hidden behind a warning.",
      lifted: "Media no longer marked as sensitive"
    },
    silence: {
      title: "Account limited",
      effect: "Only followers see the account’s posts in timelines, threads and search. New follows need approval.",
      lifted: "Limit lifted"
    },
    disable: {
      title: "Account frozen",
      effect: "The account can’t be used. Its profile and posts stay visible.",
      lifted: "Account unfrozen"
    },
    suspend: {
      title: "Account suspended",
      effect: "The account can’t be used, and its profile and posts are hidden.",
      lifted: "Suspension lifted"
    },
    delete_statuses: {
      title: "Post deleted",
      effect: "The moderators have deleted a post of the account.",
      lifted: "Your post was deleted by mistake"
    }
  },
  roles: {
    none: "You are no longer on the staff",
    moderator: "You are now a moderator",
    admin: "You are now an admin",
    owner: "You are now an owner of this server"
  },
  groupDeleted: (name: string) => `Your group ${name} was deleted`,
  renamed: (name: string) => `Your username is now ${name}. Use it to log in`,
  broughtBack: (day: string) =>
    `Your account was brought back from a backup of ${day}. Check your password, your blocks and your followers`,
  appeals: {
    pending: "The appeal is waiting for a decision",
    approved: "The appeal was approved",
    rejected: "The appeal was rejected"
  },
  title: "Account status",
  none: "No warnings or sanctions",
  until: (time: string) => `Until ${time}`,
  forGood: "No end date",
  ended: "Ended",
  lifted: "Lifted",
  rules: "Rules broken:",
  postOf: (time: string) => `Post of ${time}`,
  postDeleted: "Deleted",
  attachments: (count: string) => `Attachments: ${count}`,
  appealLabel: "Why should this be lifted? You can appeal once.",
  appeal: "Send appeal"
}

export const en = {
  // Login, sign-up and a forgotten password.
  logIn: "Log in",
  logInTo: (server: string) => `Log in to ${server}`,
  name: "Username or email address",
  password: "Password",
  newHere: "New here?",
  backTo: (server: string) => `Back to ${server}`,
  wrongPassword: "Incorrect username or password.",
  tooManyGuesses:
    "Too many incorrect passwords. Try again later, or from a device or network you’ve logged in from before.",
  outdated: "This page has expired. Try again.",
  /** The server gives its reason in English, so other languages have a general sentence. */
  failed: (reason: string) => `${reason}.`,
  refusals: {
    tooMany: "There have been too many requests from your network.",
    invitationPasses: "With an invitation link from the staff, you can sign up right away.",
    busy: "The server is busy or unavailable right now.",
    /** `when` is like "in 5 minutes". */
    retry: (when: string) => `You can try again ${when}.`,
    reload: "Reload this page then to send the form again.",
    tooLarge: "The form was too large. Go back, and shorten what you entered.",
    damaged: "The form didn’t arrive completely. Go back, and send it again.",
    staffOnly: "Only the staff can log in to this server.",
    noAccess: "Your network has no access to this server. Use another one, or ask the people who run it."
  },
  unreachable: {
    other: "A part of this server that is needed for this is unavailable right now. Try again in a few minutes.",
    noAccount:
      "A part of this server that has to check your sign-up is unavailable right now. No account was created. Try again in a few minutes.",
    maybeAccount:
      "A part of this server stopped answering during your sign-up. Your account may already exist: in a few minutes, try to log in first."
  },

  signUp: "Create an account",
  join: (server: string) => `Join ${server}`,
  username: "Username",
  usernameHint: "Letters, numbers and underscores. You can’t change it later.",
  email: "Email address",
  passwordHint: (min: number) =>
    `At least ${min} characters. A few random words are easy to remember and hard to guess.`,
  agreement: "I will treat other people with respect",
  create: "Create account",
  haveAccount: "Already have an account?",
  closed: (server: string) => `${server} isn’t accepting new accounts`,
  closedHint: "Only the people who run this server can create accounts at the moment.",

  blank: "This can’t be blank.",
  taken: "This has already been taken.",
  reserved: "This name is reserved.",
  notAccepted: "You need to agree to continue.",
  tooShort: (min: number) => `Use at least ${min} characters.`,
  tooLong: (max: number) => `Use at most ${max} characters.`,
  badUsername: "Use only the letters a to z, numbers and underscores.",
  badEmail: "Enter a valid email address.",
  badPassword: "This password is easy to guess: it’s too common, or too close to your name.",

  forgot: "Forgot your password?",
  askOperators: (server: string) =>
    `The people who run ${server} can send you a link to reset it. Write to them and include your username:`,
  forgotHint: "We’ll send you a link to choose a new one.",
  sendLink: "Send link",
  tooManyMails: "We’ve already sent several emails. Check your spam folder, or try again in an hour.",
  sent: "Check your inbox",
  sentHint: "If an account matches that username or address, we’ve sent it a link. The link is valid for one hour.",
  nothingThere: "Nothing after a few minutes? Check your spam folder.",
  tryAnother: "Try another address",
  reset: "Choose a new password",
  resetHint: (account: string) => `This is for ${account}. You’ll be logged out of all apps and browsers.`,
  newPassword: "New password",
  save: "Save",
  expired: "This link has expired",
  expiredHint: "Each link can be used once, within an hour.",
  askAgain: "Request a new link",
  saved: "Your password has been changed",
  savedHint: "You can now use it to log in to your app.",

  /** The pages on which a person lets an app use their account. */
  consent: {
    asks: (app: string) => `${app} wants to use your account.`,
    question: (app: string) => `Let ${app} use your account?`,
    unnamed: "An app without a name",
    loggedInAs: (account: string) => `You are logged in as ${account}.`,
    otherAccount: "Use another account",
    goesTo: (place: string) => `Access goes to ${place}.`,
    website: (host: string) => `the website ${host}`,
    app: (scheme: string) => `the app on this device that opens ${scheme} links`,
    program: (computer: string) => `a program on ${computer}`,
    thisComputer: "this computer",
    person: (you: string) => `${you}, as a code to copy`,
    you: "you",
    cautions: {
      website: "Apps choose their own names. Continue only if you know this address and trust it.",
      app: "Apps choose their own names. Continue only if you have just started this in an app that you trust.",
      computer: "Apps choose their own names. Continue only if you have just started this in a program that you trust.",
      person:
        "Anybody who has the code can use your account. Continue only to type it into an app that you trust. Do not send it to anybody."
    },
    able: "It will be able to:",
    scopes: {
      "profile": "See your name and picture",
      "read": "See everything that you can see",
      "write": "Post, edit and delete on your behalf",
      "follow": "Change who you follow, block and mute",
      "push": "Receive your notifications",
      "admin:read": "See what moderators see",
      "admin:write": "Act as a moderator"
    },
    see: (what: string) => `See your ${what}`,
    change: (what: string) => `Change your ${what}`,
    moderation: (what: string) => `Moderation: ${what}`,
    allow: "Authorize",
    deny: "Deny",
    code: "Authorization code",
    copyCode: (app: string) => `Copy this code into ${app}`,
    codeHint: "It works once and expires in a few minutes. Don’t share it with anyone.",
    denied: "Denied",
    deniedHint: (app: string) => `${app} was not given access to your account. You can close this page.`,
    stale: "This page has expired",
    startAgain: "Start again",
    staleHint: "If you end up here again, cookies may be turned off in this browser.",
    refused: "This request isn’t valid",
    refusedHint: "The app that sent you here made a mistake. Try starting again from the app.",
    goBack: "Go back",
    goBackTo: (place: string) => `to ${place}.`
  },

  /** Second factors, passkeys and single sign-on. */
  steps: {
    secondStep: "Confirm that it’s you",
    code: "Code",
    codeHint: "The six digits in your authenticator app, or a recovery code.",
    recoveryCode: "Recovery code",
    recoveryHint: "If you don’t have your passkey with you. Each code works once.",
    wrongCode: "That code is incorrect, or has already been used.",
    tooManyCodes: "Too many incorrect codes. Try again later, or use a passkey or a recovery code.",
    lostAll: (server: string) => `Lost all of these? The people who run ${server} can reset them.`,
    withPasskey: "Log in with a passkey",
    usePasskey: "Use a passkey",
    noPasskey: "No passkey was used. Try again.",
    wrongPasskey: "That passkey isn’t valid here.",
    passkeysUnsupported: "Passkeys need a browser that supports them, with JavaScript turned on.",
    withProvider: (provider: string) => `Log in with ${provider}`,
    isNew: (provider: string) => `${provider} has confirmed who you are. Choose the name that others will see here.`,
    linkInstead: (provider: string) => `Log in with its password, then link ${provider} in the settings.`,
    addressRefused: (address: string, problem: string) => `Your address ${address} can’t be used. ${problem}`,
    linkedToOther: (provider: string) => `This ${provider} account is already linked to another account here.`,
    notYours: (provider: string) => `This ${provider} account isn’t the one that is linked to your account here.`,
    cancelled: (provider: string) =>
      `The login at ${provider} was cancelled, or ${provider} doesn’t give you access. Try again, or ask the people who manage your ${provider} account.`,
    providerFailed: (provider: string) =>
      `${provider} didn’t answer, or didn’t accept this server. Try again in a few minutes. If it stays like this, tell the people who run this server: their log has the reason.`,
    notAskedAgain: (provider: string) =>
      `${provider} didn’t ask you to log in again. Log out at ${provider}, then try again.`,
    useOtherIdentity: (provider: string) => `Log out at ${provider}, and try again with another account.`,
    withoutPassword: (link: string) => `If the account has no password, first choose “${link}” on the login page.`,
    addressTaken: (address: string, provider: string) =>
      `Your address ${address} can’t be used for a new account, since one here already has it. Log in to that account with its password, then link ${provider} in the settings.`,
    askStaff: (contact: string) => `For help, write to ${contact}.`,
    mayNotJoin: "You can’t create an account here.",
    noProvider:
      "This server has no single sign-on. Log in with your password, or choose one with the link on the login page.",
    tryAgain: "Try again",
    stopped: "That didn’t work",
    expired: "This login has expired, or began in another browser. Start again."
  },

  /** While single sign-on is required. */
  requiredSignOn: {
    refused: "This server requires single sign-on, so log in through its provider.",
    linkFirst:
      "This server requires single sign-on. First link your account, which you are asked to do when you next log in.",
    notLinked: (provider: string) => `Have an account here that isn’t linked to ${provider} yet?`,
    openFold: (fold: string) => `To link your account, go to the login page and open “${fold}”`,
    onceMore: "Log in as you did before, one last time. You will then link your account.",
    link: (provider: string) => `Link ${provider}`,
    linkMeaning: (provider: string, account: string) =>
      `This server now requires ${provider}. Log in there to link it to your account ${account}. From then on, you log in only that way.`,
    signUp: (provider: string) => `You get an account here by logging in with ${provider}.`,
    noNewPassword: (provider: string) => `If your account is linked to ${provider}, log in there: you won’t get a mail.`
  },

  /** Invitations, approval and the confirmation of addresses. */
  joining: {
    invited: "You have been invited.",
    invitedBy: (name: string) => `${name} has invited you.`,
    willJoin: (groups: string) => `You will join ${groups}.`,
    yourName: (name: string) => `Your profile will show the name ${name}. You can change it later.`,
    logInToJoin: "Log in to join",
    noAccountsByLink: "This link doesn’t create accounts. If you don’t have one, ask the people who run this server.",
    followInviter: (name: string) => `Follow ${name}`,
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
    confirm: "Confirm your email address",
    confirmButton: "Confirm",
    pending: "Your account is waiting for approval",
    pendingHint: "You can log in once a moderator has approved it. Try again later.",
    pendingMailHint: "We’ll send you an email when a moderator has decided.",
    proceed: "Continue",
    ready: "Your account is ready",
    changed: "Your email address has been changed",
    taken: "Another account uses this address",
    expiredHint: "It was already used, or is more than a day old. Log in to continue."
  },

  /** The setup of a new server. */
  setup: {
    title: "Set up your server",
    intro: "You’ll be the owner. You can change the server's details later in the settings.",
    account: "Your account",
    useAccount: "Use an existing account",
    createAccount: "Create a new account",
    server: "Your server",
    labels: { title: "Server name", description: "Description", contactEmail: "Contact email" },
    hints: {
      title: "It appears on every page and in apps.",
      description: "One or two sentences. Visitors and apps see them.",
      contactEmail: "Everybody can see this email address."
    },
    fixed: (variable: string) => `The environment variable ${variable} sets this.`,
    finish: "Finish setup",
    chooseReaders: "Choose who can read this server.",
    chooseMode: "Choose who can create an account.",
    busy: "Another setup is under way. Try again in a moment.",
    elsewhere: "This account belongs to another datacenter. Run “rookery accounts role NAME owner” there.",
    expiredHint:
      "A setup link works once, and for 24 hours. As long as the server has no owner, it prints a new one when it starts.",
    done: "Your server is ready",
    doneHint: "Log in with any Mastodon app at this address:"
  },

  /** The privacy policy and the terms. */
  documents: {
    privacy: "Privacy policy",
    terms: "Terms of service",
    from: (date: string) => `Effective from ${date}`,
    versions: "All versions",
    missing: "This server has not published such a document."
  },

  sanctions,
  signUpModes,
  readers,

  /** The page and the mail that tell a person about their sanctions. */
  accountStatus: {
    logOut: "Log out",
    logInFirst: "Log in with your app in this browser, then open this page again.",
    mailIntro: (name: string) => `The moderators have made a decision about your account @${name}.`,
    mailIntroOfGroup: (name: string) => `The moderators have made a decision about your group @${name}.`,
    othersApply: "Other sanctions still apply.",
    postStaysDeleted: "The post can’t be restored, but you can post it again.",
    appealWaits: (name: string) =>
      `@${name} has appealed against a decision. Appeals that arrive in the next day while this one waits cause no further email.`,
    mailLink: "Details and appeals:"
  },

  /** Titles of push messages, by the kind of notification. */
  push: {
    favourite: (name: string) => `${name} liked your post`,
    important: (name: string) => `Important post from ${name}`,
    reaction: (name: string, emoji: string) => `${name} reacted to your post with ${emoji}`,
    reblog: (name: string) => `${name} reposted your post`,
    follow: (name: string) => `${name} followed you`,
    follow_request: (name: string) => `${name} requested to follow you`,
    mention: (name: string) => `${name} mentioned you`,
    reply: (name: string) => `${name} replied to you`,
    update: (name: string) => `${name} edited a post you reposted`,
    status: (name: string) => `${name} posted`,
    poll: "A poll has ended",
    "admin.report": "New report",
    "admin.appeal": "New appeal",
    "admin.sign_up": (name: string) => `${name} signed up`,
    moderation_warning: "A message from the moderators",
    quote: (name: string) => `${name} quoted your post`,
    quoted_update: (name: string) => `${name} edited a post you quoted`,
    "group.invitation": (name: string, group: string) => `${name} invited you to ${group}`,
    "group.request": (name: string, group: string) => `${name} asked to join ${group}`,
    "group.approval": (name: string) => `Your request to join ${name} was approved`,
    "group.owner": (name: string) => `You are now an owner of ${name}`,
    "group.moderator": (name: string) => `You are now a moderator of ${name}`,
    "group.removal": (name: string) => `You were removed from ${name}`,
    "group.post_removal": (name: string) => `A moderator deleted your post in ${name}`,
    "report.decision": "A moderator has decided on your report",
    "review.pending": "Your post is waiting for a moderator’s approval",
    "review.approval": "A moderator approved your post",
    "review.rejection": "A moderator rejected your post",
    "scheduled_status.failure": "Your post was not published",
    "app.message": (name: string) => `Message from ${name}`
  },

  /** Mails about unread notifications, digests, and the page that ends them. */
  activityMail: {
    unreadHeading: "New for you",
    message: (name: string) => `${name} sent you a message`,
    andMore: (first: string, count: number) => `${first}, and ${count} more`,
    more: (count: number) => `And ${count} more.`,
    digestSubject: (server: string) => `What you missed on ${server}`,
    digestHeading: "While you were away",
    unread: (count: string) => `Unread notifications: ${count}`,
    filtered: (filter: string) => `Filtered: ${filter}`,
    warning: (text: string) => `Content warning: ${text}`,
    attachments: (count: number) => `Attachments: ${count}`,
    poll: "Poll",
    open: "Open",
    quote: "Quotes a post",
    inGroup: (group: string) => `In ${group}`,
    seeAll: "See everything",
    why: (server: string, username: string) => `This email is for your account ${username} on ${server}.`,
    settings: "Email settings",
    unsubscribe: "Unsubscribe",
    unsubscribed: "You are unsubscribed",
    confirm: {
      notifications: (username: string) =>
        `Stop emails about mentions, messages, follow requests and groups for ${username}?`,
      digest: (username: string) => `Stop the digest for ${username}?`
    },
    ended: {
      notifications: (username: string) =>
        `${username} gets no more emails about mentions, messages, follow requests and groups.`,
      digest: (username: string) => `${username} gets no more digests.`
    },
    badLink: "This link doesn’t work",
    badLinkHint: "It may be incomplete. You can also turn emails off in your settings."
  },

  demo: {
    sample: "This is a demo. All people and posts are sample data.",
    member: "Try it as a member",
    owner: "Try it as the owner"
  },

  /** What a new password leaves open. */
  otherWays: {
    title: "Other ways into your account",
    hint: "These work without the password, so they are ended. Untick those that you recognise and want to keep.",
    end: (way: string) => `End: ${way}`,
    sso: (name: string, date: string) => `Login with ${name}, linked on ${date}`,
    passkey: (name: string, date: string) => `Passkey “${name}”, added on ${date}`,
    totp: (date: string) => `Authenticator app, added on ${date}`,
    recovery: (count: number) => `Recovery codes: ${count}`,
    lastFactor: "If no other second factor is left, an ended passkey stays as the second step after your password.",
    secondStep: "You will be asked for one of these after the password:",
    notMine: (contact: string) => `You can remove them in the settings. If they aren’t yours, write to ${contact}.`,
    remain: "These still work without the password. You can remove them in the settings."
  },

  /** The download and the deletion for suspended and frozen people. */
  leaving: {
    data: "Your data",
    download: "Download my data",
    tooManyLinks: "You’ve asked for your data too often. Try again tomorrow.",
    remove: "Delete account",
    meaning:
      "Your posts, pictures, follows, likes and messages are permanently deleted, and appeals end. Neither your name nor your email address can be used to sign up here again.",
    confirmWith: (provider: string) => `Confirm with ${provider}`,
    needsPassword: "Your account has no password. Choose one first:",
    unconfirmed: "First confirm that it’s you.",
    wrongPassword: "Incorrect password.",
    confirm: "Delete permanently",
    done: "Your account has been deleted."
  },

  /** By the kind of mail: the sentence for `accessMail`. */
  accessChanges: {
    "totp-added": "An authenticator app was added.",
    "totp-removed": "The authenticator app was removed.",
    "passkey-added": "A passkey was added.",
    "passkey-removed": "A passkey was removed.",
    "passkey-limited": "A passkey now works only together with the password.",
    "sso-added": "An identity for single sign-on was linked.",
    "sso-removed": "The identity for single sign-on was unlinked.",
    "recovery-codes-replaced": "New recovery codes were made. The earlier ones no longer work.",
    "recovery-code-used": "A recovery code was used to log in.",
    renamed:
      "The people who run the server changed your username to the one above. Log in with it, or with your email address.",
    "factors-reset":
      "The people who run the server removed your authenticator app, passkeys and recovery codes. All apps and browsers were logged out."
  },

  invitationMail: {
    subject: ({ server }: MailFacts) => `Your invitation to ${server}`,
    body: (
      { groups, inviter, link, server, username }: InvitationFacts,
      until: string
    ) => `${username === "" ? "Hello" : `Hello ${username}`},

${inviter ? `${inviter} invites you to ${server}.` : `You are invited to join ${server}.`}${
  groups ? ` You will join ${groups}.` : ""
}

Create your account with this link:

${link}

It is only for you, and works once, until ${until}. If you do not want to join, ignore this mail.`
  },
  accessMail: {
    subject: ({ server }: MailFacts) => `Your login for ${server} has changed`,
    body: ({ link, server, username }: MailFacts, change: string) => `Hello ${username},

the ways to log in to your account on ${server} have changed:

${change}

If you did not expect this, choose a new password now. You can end other ways in there too:

${link}`
  },

  /** By the kind of mail. */
  testMail: {
    subject: (server: string) => `Test email from ${server}`,
    body: (server: string) => `This is a test email from ${server}. Its mail server works.`
  },

  problems,
  mails: {
    "provider-ended": {
      subject: ({ server }: MailFacts) => `Single sign-on for ${server} has changed`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

${server} no longer offers the single sign-on that your account is linked to. If you have no password or passkey, choose a password here:

${link}`
    },
    recovery: {
      subject: ({ server }: MailFacts) => `Choose a new password for ${server}`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

somebody asked for a new password for your account on ${server}. If that was you, open this link:

${link}

It works once, within the next hour. If it was not you, you need not do anything: your password stays as it is.`
    },
    "staff-recovery": {
      subject: ({ server }: MailFacts) => `Choose a new password for ${server}`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

An admin of ${server} has had this link sent to you, so that you can choose a new password:

${link}

It works once, within the next hour. Do not pass it on, not even to an admin: it opens your account. If you do not need it, your password stays as it is.`
    },
    "webhook-off": {
      subject: ({ server }: MailFacts) => `A webhook of ${server} was turned off`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

the receiver of a webhook of ${server} answered "410 Gone", so the webhook was turned off. It gets no events until you turn it on again:

${link}`
    },
    "password-changed": {
      subject: ({ server }: MailFacts) => `Your password for ${server} has changed`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

your account on ${server} has a new password. Other apps and browsers were logged out.

If that was not you, choose another password now:

${link}`
    },
    "confirm-address": {
      subject: ({ server }: MailFacts) => `Confirm your address for ${server}`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

This address was entered for your account on ${server}. If that was not you, ignore this mail. To confirm it, open this link within a day:

${link}`
    },
    "address-changes": {
      subject: ({ server }: MailFacts) => `Your address for ${server} is being changed`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

Somebody has entered a new email address for your account on ${server}. If that was not you, change your password now, and write to:

${link}`
    },
    approved: {
      subject: ({ server }: MailFacts) => `Welcome to ${server}`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

Your account on ${server} has been approved. You can log in now:

${link}`
    },
    rejected: {
      subject: ({ server }: MailFacts) => `Your application to ${server}`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

The moderators of ${server} have not accepted your application, and your account is being deleted. If you have questions, write to:

${link}`
    },
    "sign-up-surge": {
      subject: ({ server }: MailFacts) => `A surge of sign-ups on ${server}`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

Unusually many people have signed up on ${server}. This may be spam, so further sign-ups of this kind need approval for some hours. Please review the new accounts:

${link}`
    },
    "applications-wait": {
      subject: ({ server }: MailFacts) => `Somebody wants to join ${server}`,
      body: ({ link, server, username }: MailFacts) => `Hello ${username},

A new account on ${server} is waiting for approval. You get no further mail until the queue has been empty.

${link}`
    }
  }
}

export type Texts = typeof en
