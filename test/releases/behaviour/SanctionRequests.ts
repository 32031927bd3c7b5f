/** The scenarios for what release 0.11 added to moderation. */
import { vi } from "@effect/vitest"
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  "an app moderates": async ({ as, owner, word }) => {
    const { id } = await owner(undefined, "POST x/admin/apps", { name: `${word} forum` })
    const keyWith = async (more: object) =>
      (await owner(undefined, `POST x/admin/apps/${id}/keys`, { kind: "server", ...more })).secret
    const [secret, moderator] = [await keyWith({}), as(await keyWith({ scopes: "moderate" }))]
    const create = (name: string) =>
      as(secret)(undefined, "POST x/app/accounts", { external_id: name, username: word + name })
    const [{ account }] = [await create("troll"), await create("reader")]
    await as(`${secret}:reader`)(undefined, "POST v1/reports", { account_id: account.id, comment: "Spam" })
    const [report] = await moderator("reports", "GET x/app/reports")
    await moderator("one report", `GET x/app/reports/${report.id}`)
    await moderator("resolve", `POST x/app/reports/${report.id}/resolve`)
    const path = "x/app/accounts/troll/suspension"
    await as(secret)("without the scope", `POST ${path}`)
    await moderator("suspend", `POST ${path}`, { text: "Spam", duration: 86_400 })
    await moderator("suspension", `GET ${path}`)
    await moderator("lift", `DELETE ${path}`)
    await owner("log", "GET x/admin/log?limit=1")
  },
  "the staff deletes a post": async ({ owner, signUp }) => {
    const ned = await signUp("ned")
    const { id } = await ned(undefined, "POST v1/statuses", { status: "Buy now" })
    await owner("delete", `DELETE x/admin/posts/${id}`)
    const told = "GET v1/notifications?types[]=moderation_warning"
    await vi.waitUntil(async () => (await ned(undefined, told)).length > 0, { timeout: 60_000 })
    await ned("notification", told)
    await ned("sanctions", "GET x/sanctions")
  }
}
