/** The pages of a log-in that follow the password, or replace it. */

export const proceed = "/log-in/continue"
export const passkey = "/log-in/passkey"
export const sso = "/log-in/sso"
export const ssoConfirm = "/log-in/sso/confirm"
export const ssoLinking = "/log-in/sso/linking"
export const ssoSignUp = "/log-in/sso/sign-up"

/** The provider sends people here. Its parameter `state` is the key. */
export const ssoCallback = "/log-in/sso/callback"

/** Pages whose parameter `key` tells which datacenter has the log-in. */
export const keyed: ReadonlyArray<string> = [proceed, passkey, ssoLinking, ssoSignUp]

export const withQuery = (path: string, query: Readonly<Record<string, string>>): string =>
  `${path}?${new URLSearchParams(query).toString()}`

export const ssoStart = (to: string, inviteCode: string): string =>
  withQuery(sso, inviteCode === "" ? { to } : { to, invite_code: inviteCode })
