/** Texts of the pages for second factors, passkeys and single sign-on. */
export const en = {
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
  stopped: "That didn’t work",
  expired: "This log-in has expired, or began in another browser. Start again."
}

export type Texts = typeof en
