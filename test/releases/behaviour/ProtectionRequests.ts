/** The scenarios for what release 0.8 added against spam and pile-ons. */
import { vi } from "@effect/vitest"
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  "safety mode": {
    since: "0.8",
    run: async ({ signUp, word }) => {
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
    }
  },
  "batches and holds": {
    since: "0.8",
    run: async ({ owner, signUp, word }) => {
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
    }
  }
}
