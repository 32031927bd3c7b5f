/** Texts of the pages for log-in, sign-up and a forgotten password. */
export const en = {
  language: { code: "en", direction: "ltr" },

  logIn: "Log in",
  logInTo: (server: string) => `Log in to ${server}`,
  name: "Username or e-mail address",
  password: "Password",
  newHere: "New here?",
  backTo: (server: string) => `Back to ${server}`,
  wrongPassword: "Incorrect username or password.",
  tooManyGuesses: "Too many incorrect passwords. Try again later, or from a device or network you’ve logged in from before.",
  outdated: "This page has expired. Try again.",
  /** The server gives its reason in English, so other languages have a general sentence. */
  failed: (reason: string) => `${reason}.`,

  signUp: "Create an account",
  join: (server: string) => `Join ${server}`,
  username: "Username",
  usernameHint: "Letters, numbers and underscores. You can’t change it later.",
  email: "E-mail address",
  passwordHint: (min: number) => `At least ${min} characters. A few random words are easy to remember and hard to guess.`,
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
  askOperators: (server: string) => `The people who run ${server} can send you a link to reset it. Write to them and include your username:`,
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
  savedHint: "You can now use it to log in to your app."
}

export type Words = typeof en
