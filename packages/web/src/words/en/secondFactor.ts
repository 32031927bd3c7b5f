/** Texts about second factors, passkeys and single sign-on. */
export const secondFactor = {
  title: "Two-factor and passkeys",
  hint: "Protect your account with more than a password",
  /** `when` is like "in 5 minutes". */
  tooManyLogIns: (when: string) => `There have been too many logins from your network. You can try again ${when}.`,
  isOn: "Two-factor authentication is on. A password alone can’t open your account.",
  isOff:
    "Add a passkey or an authenticator app, and a password alone can no longer open your account. Your other apps and browsers will have to log in again.",
  required: "The staff of this server need a second factor",
  addOne: "Add a second factor",
  passkeys: "Passkeys",
  onlyAfterPassword: "Works only after your password",
  passkeysHint: "Log in with your fingerprint, face, screen lock or a security key.",
  addPasskey: "Add a passkey",
  passkeyName: "Name of the passkey",
  noPasskeys: "Passkeys need a server with an https address.",
  passkeysAt: (origin: string) => `To use passkeys, open this server at ${origin}.`,
  app: "Authenticator app",
  appHint: "An app on your phone shows a new code every 30 seconds.",
  addApp: "Add an app",
  replaceApp: "Use another app",
  scan: "Scan this with your authenticator app, or type the key into it.",
  qrCode: "QR code for your authenticator app",
  code: "Code from the app",
  wrongCode: "That code is incorrect. Check that your phone’s clock is right.",
  turnOn: "Turn on",
  codes: "Recovery codes",
  codesLeft: (count: number) => `Each works once, in place of your second factor. Unused: ${count}.`,
  newCodes: "Get new codes",
  oldCodesEnd: "Your old codes will stop working.",
  keepCodes:
    "Keep these recovery codes somewhere safe. Each lets you in once if you lose your second factor. They won’t be shown again.",
  download: "Download",
  done: "Done",
  next: "Continue",
  cancel: "Cancel",
  remove: "Remove",
  added: (time: string) => `Added ${time}`,
  sso: "Single sign-on",
  formerProvider: "Former single sign-on",
  formerProviderHint: "This server no longer offers it. If it comes back, it opens your account again.",
  ssoHint: (provider: string) => `Log in with your ${provider} account.`,
  link: (provider: string) => `Link ${provider}`,
  confirmFirst: "Your account has no password. First confirm that it’s you.",
  confirmWith: (provider: string) => `Confirm with ${provider}`,
  confirmed: "You’ve confirmed that it’s you.",
  needsPassword: "Your account has no password. Choose one with “Forgot your password?” on the login page.",
  logIn: "Login",
  logInHint: "Single sign-on, second factors for staff",
  require: "Require a second factor for staff",
  requireHint: "Moderators, admins and owners can’t use their role until they have one. Add your own first.",
  register: "Register this server with an OpenID Connect provider, using this redirect URI:",
  providerName: "Name on the login page",
  issuer: "Issuer URL",
  clientId: "Client ID",
  clientSecret: "Client secret",
  unchanged: "Unchanged",
  admits: "Admit everybody who can log in there",
  admitsHint: "They get an account even if sign-ups are closed or need approval. Blocks still apply.",
  turnOff: "Turn off",
  offMeaning:
    "People without a password or passkey will need a link to choose a password before they can log in again.",
  requirement: {
    passwords: "Passwords",
    title: "Require single sign-on",
    hint: "Turns off login and sign-up by password. You first see who would be locked out.",
    linkOwn: "Link your own account first, so that you don’t lock yourself out.",
    meaning:
      "Passwords and passkeys will no longer log anybody in, and apps can no longer log in or sign up with a password. People who are logged in stay logged in.",
    wayBack: (command: string) => `If the provider fails, run “${command}” on the server to get back in.`,
    ends: "Single sign-on will no longer be required, so passwords work again.",
    onlyWith: (provider: string) => `This server requires you to log in with your ${provider} account.`,
    passkeysHint: "Single sign-on is required, so a passkey works only as your second factor.",
    confirmFirst: "This server requires single sign-on. First confirm that it’s you."
  },
  lockouts: {
    mustLink: (count: number) =>
      `Not linked yet: ${count}. Their password or passkey will only lead to linking. Those who have no account at the provider will be locked out.`,
    lockedOut: (count: number) =>
      `Locked out: ${count}. They have no password or passkey, and will need a link to choose a password.`,
    you: "You are one of them. First choose a password in your settings, while single sign-on isn’t required.",
    nobody: "Nobody would be locked out.",
    noAnswerFrom: (names: string) =>
      `No answer from ${names}. The people there aren’t counted, so more may be locked out.`,
    uncheckedSecret:
      "The provider couldn’t confirm the new secret, and a wrong one would lock everybody out. After saving, try a login, and then require single sign-on again.",
    otherIssuer: "Links to the present issuer will stop working, and everybody must link their account again.",
    otherClient:
      "Some providers, such as Microsoft Entra ID, give people another identity for each client. Their links then stop working, which can’t be counted here."
  },
  reset: "Reset second factors",
  resetMeaning:
    "This removes their passkeys, authenticator app and recovery codes, and logs them out everywhere. Make sure that it’s really them who asked.",
  wasReset: "Their second factors have been removed",
  hadNone: "This account has no second factor"
}
