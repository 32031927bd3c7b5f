/** Texts of the pages for log-in, sign-up and a forgotten password. */
export const en = {
  language: { code: "en", direction: "ltr" },

  logIn: "Log in",
  logInTo: (server: string) => `Log in to ${server}`,
  name: "Username or e-mail address",
  password: "Password",
  newHere: "New here?",
  backTo: (server: string) => `Back to ${server}`,
  wrongPassword: "The username or the password is wrong.",
  tooManyGuesses: "Too many wrong passwords. Try again later, or on a device or network where you have logged in before.",
  outdated: "The page was open for too long. Try again.",
  /** The server gives its reason in English, so other languages have a general sentence. */
  failed: (reason: string) => `${reason}.`,

  signUp: "Create an account",
  join: (server: string) => `Join ${server}`,
  username: "Username",
  usernameHint: "Letters, numbers and underscores. You cannot change it later.",
  email: "E-mail address",
  passwordHint: (min: number) => `At least ${min} characters. A few random words are easy to remember and hard to guess.`,
  agreement: "I will treat other people with respect",
  create: "Create account",
  haveAccount: "You have an account?",
  closed: (server: string) => `${server} takes no new accounts`,
  closedHint: "Only the people who run this server can create accounts at the moment.",

  blank: "This can't be blank.",
  taken: "This has already been taken.",
  reserved: "This name is reserved.",
  notAccepted: "This must be accepted.",
  tooShort: (min: number) => `Use at least ${min} characters.`,
  tooLong: (max: number) => `Use at most ${max} characters.`,
  badUsername: "Use only the letters a to z, numbers and underscores.",
  badEmail: "This is not a valid e-mail address.",
  badPassword: "This password is easy to guess: it is a common one, or little more than a name.",

  forgot: "Forgot your password?",
  askOperators: (server: string) => `The people who run ${server} can give you a link to choose a new one. Write to them, and say your username:`,
  forgotHint: "We send you a link to choose a new one.",
  sendLink: "Send the link",
  tooManyMails: "We have sent several mails already. Look among the unwanted mails, or try again in an hour.",
  sent: "Look into your mailbox",
  sentHint: "If somebody here has this name or address, a link is on its way to their e-mail address. It works for an hour.",
  nothingThere: "Nothing there after a few minutes? Look among the unwanted mails.",
  tryAnother: "Try another address",
  reset: "Choose a new password",
  resetHint: (account: string) => `For your account ${account}. All apps and browsers that use it will be logged out.`,
  newPassword: "New password",
  save: "Save",
  expired: "This link does not work any more",
  expiredHint: "Each link works once, and only for an hour.",
  askAgain: "Ask for a new one",
  saved: "Your new password is saved",
  savedHint: "You can log in with it in your app now."
}

export type Words = typeof en
