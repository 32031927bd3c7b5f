/** How the server gets its owner and its members. */
import { Effect } from "effect"
import { paging, refused } from "../Stage.ts"
import { type Cast, emailOf, idOf, outOfBand, password, scope } from "./Cast.ts"

export const setup = async (cast: Cast) => {
  const { actor, ann, bob, cat, client, dan, eve, fay, join, max, mona, olga, servers } = cast
  const link = await Effect.runPromise(servers.cell(0).setupLink)
  const server = { title: "Rook Wood", description: "Birds", contact_email: emailOf("hello"), sign_up: "open" }
  await olga.visit(`${link}&account=new&username=olga&email=${emailOf("olga")}&sign_up=open&readers=members`)
  await olga.submit(await olga.visit(link!), { ...server, username: "olga", email: emailOf("olga"), password })

  const program = actor("a client", 1)
  const { client_id, client_secret } = await program("POST v1/apps", {
    client_name: "Story",
    redirect_uris: outOfBand,
    scopes: scope
  })
  const grant = { client_id, client_secret, scope }
  const { access_token: token } = await program("POST /oauth/token", { ...grant, grant_type: "client_credentials" })
  Object.assign(client, { client_id, client_secret, token })
  program.self.token = token
  await program("GET v1/apps/verify_credentials")

  const logIn = { ...grant, grant_type: "password", username: "olga", password }
  olga.self.token = (await olga("POST /oauth/token", logIn)).access_token
  olga.self.id = (await olga("GET v1/accounts/verify_credentials")).id
  await olga("GET x/admin/checklist")
  await olga("PATCH x/admin/settings", { confirm_emails: false, groups_by: "member", invitations_by: "member" })
  await olga("GET x/admin/settings")
  await olga("PUT x/admin/mail", { host: "127.0.0.1", port: cast.smtpPort, sender: emailOf("server") })
  await olga("GET x/admin/mail")
  await olga("POST x/admin/mail/test")

  for (const [i, person] of [ann, bob, cat, dan, eve, fay].entries()) await join(person, i % 3)
  await join(mona, 1)
  await join(max, 2)
  for (const admin of [mona, max]) await olga(`PUT x/admin/accounts/${idOf(admin)}/role`, { role: "admin" })
  await olga(`GET v1/admin/accounts/${idOf(mona)}`)

  const twin = actor("a twin")
  twin.self.token = token
  const form = { username: "twin", email: emailOf("twin"), password, agreement: true, locale: "en" }
  await twin("POST v1/accounts", { ...form, username: "Ann" }, refused)
  await twin("POST v1/accounts", { ...form, email: emailOf("bob") }, refused)
}

export const invitations = async (
  { actor, bob, cat, join, mailedLink, max, members, servers, staff, visitors }: Cast
) => {
  await bob("GET x/invitations/permission")
  const invitation = await bob("POST x/invitations", { max_uses: 3, note: "For the class" })
  await bob("GET x/invitations")
  await visitors(`GET /invite/${invitation.code}`)
  const gus = await join(actor("gus"), 2, { invite_code: invitation.code, follow_inviter: true })

  await servers.openOnly(0)
  const hal = actor("hal", 1)
  const page = await hal.visit(`/sign-up?invite_code=${invitation.code}`)
  await hal.submit(page, { username: "hal", email: emailOf("hal"), password, agreement: "1" })
  await bob("GET x/invitations")
  await gus(`GET v1/accounts/relationships?id[]=${idOf(bob)}`)
  await staff(`GET v2/admin/accounts?invited_by=${idOf(bob)}`)
  await bob(`POST x/invitations/${invitation.id}/revoke`)
  await visitors(`GET /invite/${invitation.code}`, undefined, refused)

  const other = await cat("POST x/invitations", {})
  await staff("GET x/admin/invitations")
  await max(`POST x/admin/invitations/${other.id}/revoke`)
  await max("GET x/admin/invitations")
  await cat("GET x/invitations")
  await cat.vary("x/invitations", paging)
  await max.vary("x/admin/invitations", paging)

  const people = [
    { email: emailOf("newcomer"), name: "A newcomer" },
    { email: emailOf("bob") },
    { email: emailOf("cat") }
  ]
  await max("POST x/admin/personal_invitations/preview", { people })
  await max("POST x/admin/personal_invitations", { people, expires_in: 86_400, locale: "en" })
  await max("POST x/admin/personal_invitations", { people })
  const { id: form } = await max("POST x/groups", { username: "form5b", visibility: "private" })
  const pupil = { email: emailOf("pupil"), name: "A pupil" }
  const withMembers = { people: [...people, pupil], group_ids: [form], invite_members: true }
  await max("POST x/admin/personal_invitations/preview", withMembers)
  await max("POST x/admin/personal_invitations", withMembers)
  const link = await mailedLink(pupil.email, "/invite/")
  await members(`GET x/join/${link.split("/").at(-1)}/invitee`)
  await max("POST x/admin/personal_invitations/preview", withMembers)
  await max(`GET x/groups/${form}/invitations`)
  await staff("GET x/admin/personal_invitations")
  await max.vary("x/admin/personal_invitations", paging)
}

export const applications = async ({ actor, apply, mailedLink, mona, olga, servers, staff }: Cast) => {
  await olga("PATCH x/admin/settings", { sign_up: "approval", confirm_emails: true })
  const ida = await apply(actor("ida"), 2, { reason: "I like rooks" })
  await ida("GET v1/emails/check_confirmation")
  await ida("GET v1/timelines/home", undefined, refused)
  await ida("POST v1/emails/confirmations", { email: emailOf("ida2") })
  const link = await mailedLink(emailOf("ida2"), "/confirm-email")
  await ida.submit(await ida.visit(link))
  await ida("GET v1/emails/check_confirmation")

  await servers.openOnly(0)
  const jon = actor("jon")
  const form = { username: "jon", email: emailOf("jon"), password, agreement: "1", reason: "Crows" }
  await jon.submit(await jon.submit(await jon.visit("/sign-up?reason=Crows"), form), { email: emailOf("jon2") })
  await jon.submit(await jon.visit(await mailedLink(emailOf("jon2"), "/confirm-email")))

  await staff("GET x/admin/overview?language=de")
  await staff("GET v1/admin/accounts?pending=true")
  await mona.vary("x/admin/applications", paging)
  const [second, first] = await staff("GET x/admin/applications")
  await mona(`POST v1/admin/accounts/${first.id}/approve`)
  await mona(`GET v1/admin/accounts/${first.id}`)
  await mona(`POST v1/admin/accounts/${second.id}/reject`, { reason: "No crows" })
  await mona("GET x/admin/applications")
  await mona("GET x/admin/overview")
  await ida("GET v1/accounts/verify_credentials")
  await staff("GET v2/admin/accounts?limit=3")

  await apply(actor("uma"), 2, { reason: "My mail is slow" })
  const [uma] = await staff("GET x/admin/accounts?unconfirmed=true")
  await mona(`POST x/admin/accounts/${uma.id}/send_password_reset`, undefined, refused)
  await mona(`POST x/admin/accounts/${uma.id}/confirm`, { email: emailOf("uma"), reason: "I know her" })
  await mona(`GET x/admin/accounts/${uma.id}`)
  await mona(`POST v1/admin/accounts/${uma.id}/approve`)
  await mona(`POST x/admin/accounts/${uma.id}/send_password_reset`, { reason: "She has asked" })
  await olga("PATCH x/admin/settings", { sign_up: "open", confirm_emails: false })
}

export const blocks = async ({ actor, client, max, mona, servers, staff }: Cast) => {
  const kinds = {
    email_domain_blocks: { domain: "crows.example" },
    canonical_email_blocks: { email: "mallory@example.org" },
    ip_blocks: { ip: "192.0.2.0/24", severity: "sign_up_block", comment: "Crows" }
  }
  const paths: Array<string> = []
  for (const [kind, block] of Object.entries(kinds)) {
    paths.push(`v1/admin/${kind}/${(await mona(`POST v1/admin/${kind}`, block)).id}`)
    await mona(`GET v1/admin/${kind}`)
  }
  await max("POST v1/admin/canonical_email_blocks/test", { email: "Mal.lory@example.org" })
  await max(`PUT ${paths[2]}`, { comment: "Ravens" })
  await max(`PATCH ${paths[2]}`, { severity: "sign_up_requires_approval" })

  await servers.openOnly(0)
  const crow = actor("crow")
  crow.self.token = client.token
  for (const email of ["crow@crows.example", "mallory@example.org"]) {
    await crow("POST v1/accounts", { username: "crow", email, password, agreement: true, locale: "en" }, refused)
  }
  for (const path of paths) await staff(`GET ${path}`)
  for (const kind of Object.keys(kinds)) await max.vary(`v1/admin/${kind}`, paging)
  for (const path of paths) await max(`DELETE ${path}?reason=Old`)
  await staff("GET v1/admin/ip_blocks")
}
