/** The scenarios for what release 0.3 added. Each removes what the next run on the same database would see. */
import { vi } from "@effect/vitest"
import { createECDH } from "node:crypto"
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  quotes: async ({ ada, bob }) => {
    const { id } = await ada(undefined, "POST v1/statuses", { status: "Quote me" })
    const quote = await bob("quote", "POST v1/statuses", { status: "Look", quoted_status_id: id })
    await bob("revoke another's", `POST v1/statuses/${id}/quotes/${quote.id}/revoke`)
    await ada("revoke", `POST v1/statuses/${id}/quotes/${quote.id}/revoke`)
    await ada("forbid", `PUT v1/statuses/${id}/interaction_policy`, { quote_approval_policy: "nobody" })
    await bob("forbidden", "POST v1/statuses", { status: "Look", quoted_status_id: id })
  },
  links: async ({ ada, site, word }) => {
    const { id } = await ada(undefined, "POST v1/statuses", { status: `Read ${site}/${word}` })
    const hasCard = async () => (await ada("card", `GET v1/statuses/${id}`)).card !== null
    await vi.waitUntil(hasCard, { timeout: 60_000 })
    await ada("unshared", `GET v1/timelines/link?url=${site}/unshared`)
  },
  push: async ({ owner, site }) => {
    const path = "v1/push/subscription"
    const keys = { p256dh: createECDH("prime256v1").generateKeys("base64url"), auth: "A".repeat(22) }
    const subscription = { endpoint: `${site.replace("http", "https")}/push`, keys, standard: true }
    await owner("subscribe", `POST ${path}`, { subscription, data: { alerts: { mention: true } } })
    await owner("change", `PUT ${path}`, { data: { alerts: { follow: true }, policy: "followed" } })
    await owner("bad keys", `POST ${path}`, { subscription: { ...subscription, keys: { ...keys, p256dh: "a" } } })
    await owner("unsubscribe", `DELETE ${path}`)
    await owner("none", `GET ${path}`)
  },
  "for you": async ({ ada, bob, nobody }) => {
    const path = "x/timelines/for-you"
    await bob("controls", `GET ${path}/controls`)
    await bob("change controls", `PUT ${path}/controls`, { strangers: 20, languages: ["de"] })
    await bob("too many strangers", `PUT ${path}/controls`, { strangers: 101 })
    const { id } = await ada(undefined, "POST v1/statuses", { status: "Less of this" })
    await bob("show less", `POST ${path}/show_less`, { status_id: id })
    await bob("undo", `DELETE ${path}/show_less`)
    await nobody("without a token", `GET ${path}`)
  },
  community: async ({ ada, nobody, owner }) => {
    await ada("a member's rule", "POST x/admin/rules", { text: "Mine" })
    const rule = await owner("rule", "POST x/admin/rules", { text: "Be kind", hint: "To crows too" })
    await owner("change rule", `PATCH x/admin/rules/${rule.id}`, { text: "Be kinder" })
    await nobody("rules", "GET v1/instance/rules")
    await owner("delete rule", `DELETE x/admin/rules/${rule.id}`)
    await owner("about", "POST x/admin/documents/about", { text: "# Rooks\n\nThey are *social*." })
    await nobody("read about", "GET v1/instance/extended_description")
    const { id } = await owner("announce", "POST x/admin/announcements", { text: "Tea *at* five" })
    await ada("react", `PUT v1/announcements/${id}/reactions/👍`)
    await ada("dismiss", `POST v1/announcements/${id}/dismiss`)
    await owner("end announcement", `DELETE x/admin/announcements/${id}`)
  },
  "sign-up rules": async ({ ada, owner, word }) => {
    await ada("a member invites", "POST x/invitations", {})
    const invitation = await owner("invite", "POST x/invitations", { max_uses: 2, note: "For the class" })
    await owner("revoke", `POST x/invitations/${invitation.id}/revoke`)
    await owner("unknown mode", "PATCH x/admin/settings", { sign_up: "sometimes" })
    const blocks = {
      email_domain_blocks: { domain: `${word}.example` },
      canonical_email_blocks: { email: "eve@example.org" },
      ip_blocks: { ip: "192.0.2.0/24", severity: "sign_up_block", comment: "Crows" }
    }
    for (const [kind, block] of Object.entries(blocks)) {
      const { id } = await owner(kind, `POST v1/admin/${kind}`, block)
      await owner(`lift ${kind}`, `DELETE v1/admin/${kind}/${id}`)
    }
  },
  moderation: async ({ ada, bob, owner }) => {
    const account = await bob(undefined, "GET v1/accounts/verify_credentials")
    const { id } = await ada(undefined, "POST v1/reports", { account_id: account.id, category: "spam" })
    await ada("a member reads it", `GET v1/admin/reports/${id}`)
    await owner("note", `POST x/admin/reports/${id}/notes`, { text: "Seen before" })
    for (const action of ["assign_to_self", "resolve", "reopen"]) {
      await owner(action, `POST v1/admin/reports/${id}/${action}`)
    }
    await owner("warn", `POST v1/admin/accounts/${account.id}/action`, {
      type: "none",
      text: "No ads",
      report_id: id
    })
    const [sanction] = await bob("sanctions", "GET x/sanctions")
    await bob("appeal", `POST x/sanctions/${sanction.id}/appeal`, { text: "It was no ad" })
    const keyword = await owner("keyword", "POST x/admin/keywords", { keyword: "feathers" })
    await owner("delete keyword", `DELETE x/admin/keywords/${keyword.id}`)
  }
}
