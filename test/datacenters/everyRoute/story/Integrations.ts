/** What the server tells others, and the apps that have accounts of their own. */
import { vi } from "@effect/vitest"
import * as UnsubscribeLink from "@rookery/front/features/mail/activity/UnsubscribeLink"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { Effect } from "effect"
import { createECDH } from "node:crypto"
import type { Json } from "../Answers.ts"
import { patience } from "../Background.ts"
import { paging, refused } from "../Stage.ts"
import { type Cast, idOf, post } from "./Cast.ts"
import { ownIds } from "./OwnIds.ts"

export const webhooks = async ({ ann, bob, cat, olga, receiver, settle }: Cast) => {
  const { id } = await olga("POST x/admin/webhooks", { url: receiver.url, events: ["status.created"] })
  const path = `x/admin/webhooks/${id}`
  const deliveries = async (count: number) => {
    await settle()
    const until = (all: Array<Json>) => all.filter(({ state }) => state !== "pending").length === count
    return olga(`GET ${path}/deliveries`, undefined, { until })
  }
  receiver.answer = (response) => response.end()
  await olga(`PATCH ${path}`, { description: "For the archive" })
  await olga(`POST ${path}/rotate`)
  await olga(`POST ${path}/ping`)
  for (const person of [ann, bob, cat]) await post(person, `${person.self.username} is heard`)
  const [newest] = await deliveries(4)
  await olga(`POST ${path}/deliveries/${newest.id}/repeat`)
  await deliveries(4)

  receiver.answer = (response) => response.writeHead(410).end()
  await post(bob, "Bob is not heard")
  await deliveries(5)
  await settle()
  await olga("GET x/admin/webhooks")
  await olga.vary(`${path}/deliveries`, paging, "state=failed")
  receiver.answer = (response) => response.end()
  await olga(`PATCH ${path}`, { enabled: true })
  await olga(`POST ${path}/repeat_failed`)
  await deliveries(5)
  await olga(`GET ${path}`)
  await olga(`DELETE ${path}?reason=Old`)
}

export const apps = async ({ actor, members, olga, servers, settle }: Cast) => {
  const path = `x/admin/apps/${(await olga("POST x/admin/apps", { name: "Recipes" })).id}`
  const key = await olga(`POST ${path}/keys`, { kind: "server", scopes: "read write moderate" })
  await olga("GET x/admin/apps")
  const [server, cook] = [actor("the app's server", 1), actor("the app's user", 2)]
  server.self.token = key.secret
  cook.self.token = `${key.secret}:42`
  const { account } = await server("POST x/app/accounts", { external_id: "42", username: "cook" })
  await server("GET x/app/accounts/42")
  await server(`GET x/app/accounts?id[]=${account.id}`)
  await post(cook, "Pea soup", { external_id: "soup", custom: { minutes: 20 } })
  await members(`GET v1/accounts/${account.id}/statuses`)

  await olga(`PATCH ${path}`, { spread_accounts: true })
  await servers.openOnly(2)
  const spread = await server("POST x/app/accounts", { external_id: "43", username: "baker" })
  await server("GET x/app/accounts/43")
  cook.self.token = `${key.secret}:43`
  for (const id of [42, 43]) await server(`POST x/app/accounts/${id}/notifications`, { text: "Your order has shipped" })
  await cook("GET v1/notifications?types[]=app.message")
  await post(cook, "Rye bread", { external_id: "bread" })
  await server(`GET x/app/accounts?id[]=${account.id}&id[]=${spread.account.id}`)
  await settle()
  await ownIds(server, cook)
  const report = await cook("POST v1/reports", { account_id: account.id, comment: "Too salty" })
  await settle()
  await server.vary("x/app/reports", paging, "resolved=true")
  await server(`GET x/app/reports/${report.id}`)
  await server(`POST x/app/reports/${report.id}/resolve`)
  for (const id of [42, 43]) {
    await server(`POST x/app/accounts/${id}/suspension`, { text: "Spam" })
    await server(`GET x/app/accounts/${id}/suspension`)
    await server(`DELETE x/app/accounts/${id}/suspension?reason=Mistake`)
  }
  await server("POST x/app/accounts/42/suspension")
  await olga(`POST x/admin/accounts/${account.id}/suspend`)
  await server("DELETE x/app/accounts/42/suspension")
  await olga(`POST x/admin/accounts/${account.id}/unsuspend`)
  await settle()
  await server("POST x/app/accounts/43/rename", { username: "confectioner" })
  await members("GET v1/accounts/lookup?acct=confectioner")
  await olga(`POST x/admin/accounts/${spread.account.id}/rename`, { username: "Baker", redirect: false })
  await settle()
  await cook("GET v1/notifications?types[]=account.rename")
  await members("GET v1/accounts/lookup?acct=confectioner", undefined, refused)
  for (const id of [42, 43]) await server(`GET x/app/accounts/${id}/archive`)
  for (const id of [42, 43]) await server(`DELETE x/app/accounts/${id}`)
  await settle()
  await server("GET x/app/accounts/42", undefined, refused)
  await olga(`DELETE ${path}/keys/${key.id}?reason=Old`)
  await server(`GET x/app/accounts?id[]=${account.id}`, undefined, refused)
  await olga(`DELETE ${path}?reason=Old`)
}

export const pushAndMail = async ({ actor, ann, bob, olga, pushService, servers, settle }: Cast) => {
  const path = "v1/push/subscription"
  const keys = { p256dh: createECDH("prime256v1").generateKeys("base64url"), auth: "A".repeat(22) }
  const subscription = { endpoint: pushService.url, keys, standard: true }
  await bob(`POST ${path}`, { subscription, data: { alerts: { follow: true } } })
  await bob(`DELETE ${path}?endpoint=${pushService.url}`)
  await bob(`POST ${path}`, { subscription, data: { alerts: { follow: true } } })
  await bob(`PUT ${path}`, { data: { alerts: { mention: true } } })
  await bob(`GET ${path}`)
  await bob(`GET ${path}?endpoint=${pushService.url}`)
  await post(ann, "@bob Your phone rings")
  await settle()
  const { headers } = await vi.waitUntil(() => pushService.requests.pop(), patience)
  await actor("the push service")(`DELETE ${headers["unsubscribe-url"]}`)
  await bob(`GET ${path}`, undefined, refused)

  await bob("PATCH x/email_preferences", { mentions: true, digest: "weekly" })
  // The mail with this link would come after days.
  const { services, settings } = servers.cell(1)
  const link = InstanceStore.use((instances) =>
    UnsubscribeLink.make({ instances, settings }, BigInt(idOf(bob)), "digest")
  )
  const browser = actor("bob's mail program")
  const url = await Effect.runPromiseWith(services)(link)
  await browser.visit(url)
  await browser(`POST ${url}`, new URLSearchParams({ "List-Unsubscribe": "One-Click" }))
  await bob("GET x/email_preferences")
  await olga("DELETE x/admin/mail")
  await bob("GET x/account")
}
