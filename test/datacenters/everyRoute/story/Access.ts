/** Logging in. The steps of each log-in enter at different fronts. */
import { makePasskey } from "@rookery/testkit/SoftPasskey"
import { codeOf } from "@rookery/testkit/Totp"
import { Effect } from "effect"
import { hash } from "node:crypto"
import type { Json } from "../Answers.ts"
import { publicUrl } from "../Servers.ts"
import { type Actor, refused } from "../Stage.ts"
import { type Cast, emailOf, idOf, outOfBand, password } from "./Cast.ts"

const logIn = async (browser: Actor, username: string, typed = password) =>
  browser.submit(await browser.visit("/log-in"), { username, password: typed })

const ownPage = { headers: { origin: publicUrl } }

/** Does what the web app does after a log-in. */
const enter = async (browser: Actor) => {
  browser.self.token = (await browser("POST /log-in/token", undefined, ownPage)).access_token
  await browser("GET v1/accounts/verify_credentials")
}

export const oauth = async ({ actor, cat, client: { client_id, client_secret } }: Cast) => {
  const phone = actor("cat's phone")
  const request = { client_id, redirect_uri: outOfBand, response_type: "code", scope: "read" }
  const code_verifier = "v".repeat(43)
  const proof = { code_challenge: hash("sha256", code_verifier, "base64url"), code_challenge_method: "S256" }
  const query = new URLSearchParams({ ...request, ...proof, state: "perch", force_login: "true" })
  const form = await phone.visit(`/oauth/authorize?${query.toString()}`)
  const question = await phone.submit(form, { step: "log_in", username: emailOf("cat"), password })
  const code = /id="code">([^<]*)</.exec((await phone.submit(question, { step: "allow" })).text)![1]
  const grant = { client_id, client_secret, redirect_uri: outOfBand, grant_type: "authorization_code", code }
  const { access_token: token } = await phone("POST /oauth/token", { ...grant, code_verifier })
  phone.self.token = token
  for (const method of ["GET", "POST"]) await phone(`${method} /oauth/userinfo`)
  await phone("GET v1/apps/verify_credentials")
  await cat("GET x/account/logins")
  await phone("POST /oauth/revoke", { client_id, client_secret, token })
  await phone("GET v1/accounts/verify_credentials", undefined, refused)

  const browsers = [0, 1, 2].map((cell) => actor(`cat's browser ${cell}`, cell))
  for (const browser of browsers) {
    await logIn(browser, "cat")
    await enter(browser)
    await browser("POST /log-in/remember", undefined, ownPage)
    for (const step of ["renew", "forget"]) await browser(`POST /log-in/${step}`, { account_id: idOf(cat) }, ownPage)
  }
  await browsers[0]!("POST /log-out")
  const logins = await cat("GET x/account/logins")
  await cat(`DELETE x/account/logins/${logins.find(({ current }: Json) => !current).id}`)
  await cat("DELETE x/account/logins")
  for (const browser of browsers) await browser("GET v1/accounts/verify_credentials", undefined, refused)
}

export const passwords = async ({ actor, join, mailedLink }: Cast) => {
  const pia = await join(actor("pia"), 1)
  await pia("POST x/account/password", { password, new_password: "another horse" })
  const browser = actor("pia's browser")
  await browser.submit(await browser.visit("/log-in"), { username: "pia", password }, refused)
  await browser.submit(await browser.visit("/forgot-password"), { username: emailOf("pia") })
  await browser.submit(await browser.visit(await mailedLink(emailOf("pia"), "/reset-password")), { password })
  await logIn(browser, "pia")
  await enter(browser)

  await browser("POST x/account/email", { email: emailOf("ann"), password }, refused)
  await browser("POST x/account/email", { email: emailOf("pia2"), password })
  await browser("GET x/account/email")
  await browser("DELETE x/account/email")
}

export const secondFactors = async ({ actor, join, mona }: Cast) => {
  const [ron, own] = [await join(actor("ron"), 2), "x/account/log-in"]
  const { secret } = await ron(`POST ${own}/totp/new`, { password })
  await ron(`POST ${own}/totp`, { otp: codeOf(secret) })
  const { recovery_codes: [otp] } = await ron(`POST ${own}/recovery-codes`, { password })
  const laptop = actor("ron's laptop")
  await laptop.submit(await logIn(laptop, "ron"), { otp })
  await enter(laptop)

  const { methods } = await ron(`GET ${own}`)
  await ron(`POST ${own}/methods/${methods[0].id}/delete`, { password })

  const passkey = makePasskey(publicUrl)
  const credential = passkey.create(await ron(`POST ${own}/passkeys/new`, { password }))
  await ron(`POST ${own}/passkeys`, { name: "Phone", credential })
  const phone = actor("ron's phone")
  const page = await phone.visit("/log-in/passkey?to=/settings")
  await phone.submit(page, { credential: passkey.get(page) })
  await enter(phone)

  await ron(`GET ${own}`)
  await mona(`POST x/admin/accounts/${idOf(ron)}/reset_second_factors`)
  const other = actor("ron's new phone")
  await logIn(other, "ron")
  await enter(other)
  await other(`GET ${own}`)
}

export const singleSignOn = async ({ actor, join, olga, provider, servers }: Cast) => {
  const atProvider = async (browser: Actor, url: string | null, subject: string) =>
    browser.visit(await Effect.runPromise(provider.logIn(url!, subject)))
  await olga("PUT x/admin/sso", provider.settings)
  await olga("GET x/admin/sso")

  const [shy, { code }] = [actor("somebody shy"), await olga("POST x/invitations", {})]
  const { searchParams } = new URL((await shy.visit(`/log-in/sso?to=/settings&invite_code=${code}`)).location!)
  const denial = `state=${searchParams.get("state")}&error=access_denied&error_description=No`
  await shy.visit(`/log-in/sso/callback?${denial}`, refused)

  await servers.openOnly(2)
  const zoe = actor("zoe")
  await zoe.submit(await atProvider(zoe, (await zoe.visit("/log-in/sso")).location, "zoe"), {
    username: "zoe",
    agreement: "1"
  })
  await enter(zoe)
  await atProvider(zoe, (await zoe("POST /log-in/sso/confirm", { to: "/settings" })).url, "zoe")

  const { id } = await zoe("GET v1/accounts/verify_credentials")
  await olga(`POST v1/admin/accounts/${id}/action`, { type: "disable" })
  const frozen = actor("zoe, frozen")
  await atProvider(frozen, (await frozen.visit("/log-in/sso")).location, "zoe")
  await atProvider(frozen, (await frozen.visit("/log-in/sso/confirm?to=/account-status")).location, "zoe")

  const sam = await join(actor("sam"), 1)
  await sam.visit("/log-in?next=/settings")
  await atProvider(sam, (await sam("POST /log-in/sso/link", { password, to: "/settings" })).url, "linked")
  await sam("GET x/account/log-in")
  const browser = actor("sam's browser")
  await atProvider(browser, (await browser.visit("/log-in/sso")).location, "linked")
  await enter(browser)

  const una = await join(actor("una"), 1)
  await olga.visit("/log-in?next=/settings")
  await atProvider(olga, (await olga("POST /log-in/sso/link", { password, to: "/settings" })).url, "olga")
  await olga(`GET x/admin/sso/lockouts?issuer=${provider.settings.issuer}&required=true`)
  await olga("PATCH x/admin/sso", { required: true })
  const unasBrowser = actor("una's browser")
  const linking = /class="way" href="([^"]*)"/.exec((await logIn(unasBrowser, "una")).text)![1]!
  await atProvider(unasBrowser, linking.replaceAll("&amp;", "&"), "una")
  await enter(unasBrowser)
  await una("GET x/account/log-in")
  await olga("DELETE x/admin/sso")
  await sam("GET x/account/log-in")
}
