/** Tests that nothing which members do waits for the lock of the replicated tables. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, withFront } from "../fixtures/FrontFixture.ts"

/** Every datacenter keeps a key of each row for good. What members write often must travel by gossip instead. */
const replicated = {
  byStaff: `account_roles announcements canonical_email_blocks custom_emoji documents email_domain_blocks ip_blocks
    keyword_rules logo_files mail_server moderation_log post_removals report_assignments report_notes rules sanctions server_options
    personal_invitations server_secrets sign_up_decisions sso_provider trend_reviews webhook_shutoffs webhooks
    account_batches account_batch_progress rejected_applicants sanction_posts sign_up_hold former_usernames`,
  rarelyByMembers: `announcement_reactions appeals attributions invitation_uses invitations report_evidence report_files
    reports safety_modes sign_ups access_changes`,
  ofGroups: `deleted_private_groups groups group_events group_invitations group_reports group_roles invitation_groups
    important_posts thread_locks group_removals`,
  ofApps: "app_accounts app_datacenters app_groups app_keys app_placements app_switches apps",
  forRevocationsAndEarlierVersions: "post_links quotes"
}

it.live("common writes record no replicated row, and the rare ones take no database-wide lock", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const names = (query: string) => Effect.map(sql.unsafe(query).values, (rows) => rows.flat())
      assert.sameMembers(
        yield* names("SELECT name FROM replicated_tables"),
        Object.values(replicated).flatMap((list) => list.split(/\s+/))
      )
      const [announcement] = yield* names(
        "INSERT INTO announcements (text, updated_at) VALUES ('Hi', now()) RETURNING id"
      )
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      yield* eventually(client.ok("GET", "/api/v1/announcements", { token: bob.token }), ({ length }) => length === 1)
      yield* sql`DELETE FROM replicated_rows`
      const recorded = names("SELECT DISTINCT table_name FROM replicated_rows")

      // 57 orders the changes of replicated tables, and 58 the staff's writes to the community's tables.
      const holder = yield* sql.reserve
      yield* Effect.acquireRelease(
        holder.executeValues("SELECT pg_advisory_lock(1919905643, n)::text FROM generate_series(57, 58) n", []),
        () => Effect.orDie(holder.executeValues("SELECT pg_advisory_unlock_all()::text", []))
      )
      const as = ({ token }: typeof ann, method: string, path: string, json = {}) =>
        client.ok(method, `/api/v1/${path}`, { token, json })

      const { id } = yield* client.post(ann, "#tea for @bob")
      const quote = as(bob, "POST", "statuses", { status: "Look", quoted_status_id: id })
      const [kept, deleted] = [yield* quote, yield* quote]
      yield* sql`UPDATE posts SET parts = '{"card": {"url": "https://site.test/"}}' WHERE id = ${BigInt(deleted.id)}`
      assert.deepStrictEqual(yield* names("SELECT host FROM post_links"), ["site.test"])
      yield* sql`UPDATE posts SET parts = jsonb_build_object('quote', ${id}::text) WHERE id = ${BigInt(deleted.id)}`
      yield* as(bob, "DELETE", `statuses/${deleted.id}`)
      yield* as(bob, "POST", "statuses", { status: "Yes", in_reply_to_id: id })
      yield* as(ann, "PUT", `statuses/${id}`, { status: "Coffee" })
      for (const action of ["favourite", "reblog", "bookmark"]) yield* as(bob, "POST", `statuses/${id}/${action}`)
      for (const action of ["follow", "mute", "unmute"]) yield* as(bob, "POST", `accounts/${ann.id}/${action}`)
      assert.isEmpty(yield* recorded)

      yield* as(ann, "POST", `statuses/${id}/quotes/${kept.id}/revoke`)
      yield* as(bob, "POST", "reports", { account_id: ann.id, status_ids: [id] })
      yield* as(bob, "PATCH", "accounts/update_credentials", { attribution_domains: ["site.test"] })
      yield* as(bob, "PUT", `announcements/${String(announcement)}/reactions/${encodeURIComponent("👍")}`)
      yield* client.signUp("eve")
      assert.includeMembers(yield* recorded, ["quotes", "reports", "attributions", "announcement_reactions"])
    }))
  ))
