/** The scenarios for what releases 0.8 to 0.10 added against spam and pile-ons. */
import { vi } from "@effect/vitest"
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  "safety mode": async ({ signUp, word }) => {
    const [sue, vic] = [await signUp("sue"), await signUp("vic")]
    const { id } = await sue(undefined, "POST v1/statuses", { status: "Quiet, please" })
    await sue("unknown duration", "PUT x/safety_mode", { duration: "year" })
    await sue("on", "PUT x/safety_mode", { duration: "day" })
    await vic("reply", "POST v1/statuses", { status: "No", in_reply_to_id: id })
    await vic("message", "POST v1/statuses", { status: `@${word}sue No`, visibility: "direct" })
    await sue("conversations", "GET v1/conversations")
    const [request] = await sue("requests", "GET v1/notifications/requests")
    await sue("block", "POST x/notifications/requests/block", { id: [request.id] })
    await sue("blocks", "GET v1/blocks")
    await sue("off", "DELETE x/safety_mode")
  },
  "batches and holds": async ({ owner, signUp, word }) => {
    const { id } = await (await signUp("zed"))(undefined, "GET v1/accounts/verify_credentials")
    const isSuspended = async () => (await owner(undefined, `GET v1/admin/accounts/${id}`)).suspended
    const batch = await owner(undefined, "POST x/admin/batches", { action: "suspend", account_ids: [id] })
    await vi.waitUntil(isSuspended, { timeout: 60_000 })
    await owner("suspended", `GET v1/accounts/${id}`)
    await owner(undefined, `POST x/admin/batches/${batch.id}/undo`)
    await vi.waitUntil(async () => !await isSuspended(), { timeout: 60_000 })
    await owner("undone", `GET v1/accounts/lookup?acct=${word}zed`)
    await owner("hold", "PUT x/admin/sign_up_hold", { hours: 1 })
    await owner("end of the hold", "DELETE x/admin/sign_up_hold")
  },
  "requests of messages, and barriers": async ({ signUp, word }) => {
    const [una, wes] = [await signUp("una"), await signUp("wes")]
    const { id } = await una(undefined, "POST v1/statuses", { status: "Quiet, please" })
    await wes("no barriers", `GET x/statuses/${id}/barriers`)
    await wes(undefined, "POST v1/statuses", { status: `@${word}una Hello`, visibility: "direct" })
    const countOf = async (path: string) => (await una(undefined, `GET ${path}`)).length
    await una(undefined, "PUT x/safety_mode", { duration: "day", hold_recent: true })
    await vi.waitUntil(async () => await countOf("x/conversations/requests") > 0, { timeout: 60_000 })
    await wes("barriers", `GET x/statuses/${id}/barriers`)
    await una("clear", "POST v1/notifications/clear")
    const [request] = await una("requests", "GET x/conversations/requests")
    await una("accept", "POST v1/notifications/requests/accept", { id: [request.id] })
    await vi.waitUntil(async () => await countOf("v1/conversations") > 0, { timeout: 60_000 })
    const [chat] = await una("conversations", "GET v1/conversations")
    await una(undefined, `POST v1/conversations/${chat.id}/unread`)
    await una("only unread", "GET v1/conversations?only_unread=true")
    await una(undefined, `POST v1/conversations/${chat.id}/read`)
    await una("none unread", "GET v1/conversations?only_unread=true")
  },
  vouching: async ({ owner, signUp }) => {
    const { id } = await (await signUp("yan"))(undefined, "GET v1/accounts/verify_credentials")
    const batch = await owner(undefined, "POST x/admin/batches", { action: "vouch", account_ids: [id] })
    await owner("no undo", `POST x/admin/batches/${batch.id}/undo`)
  }
}
