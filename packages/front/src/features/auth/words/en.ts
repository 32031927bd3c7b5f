/** Texts of the pages for log-in, sign-up, consent and a forgotten password. */
export const en = {
  language: { code: "en", direction: "ltr" },

  logIn: "Log in",
  logInTo: (server: string) => `Log in to ${server}`,
  name: "Username or e-mail address",
  password: "Password",
  newHere: "New here?",
  backTo: (server: string) => `Back to ${server}`,
  wrongPassword: "Incorrect username or password.",
  tooManyGuesses:
    "Too many incorrect passwords. Try again later, or from a device or network you’ve logged in from before.",
  outdated: "This page has expired. Try again.",
  /** The server gives its reason in English, so other languages have a general sentence. */
  failed: (reason: string) => `${reason}.`,

  signUp: "Create an account",
  join: (server: string) => `Join ${server}`,
  username: "Username",
  usernameHint: "Letters, numbers and underscores. You can’t change it later.",
  email: "E-mail address",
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
  badEmail: "Enter a valid e-mail address.",
  badPassword: "This password is easy to guess: it’s too common, or too close to your name.",

  forgot: "Forgot your password?",
  askOperators: (server: string) =>
    `The people who run ${server} can send you a link to reset it. Write to them and include your username:`,
  forgotHint: "We’ll send you a link to choose a new one.",
  sendLink: "Send link",
  tooManyMails: "We’ve already sent several e-mails. Check your spam folder, or try again in an hour.",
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
  }
}

export type Words = typeof en
