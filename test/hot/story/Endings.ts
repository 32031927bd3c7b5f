/** The jobs do their work, and then the hot objects end. */
import { assert } from "@effect/vitest"
import { GraphRunStore } from "@rookery/store/graph/GraphRunStore"
import { sweepGroups } from "@rookery/store/groups/GroupSweep"
import { password } from "@rookery/testkit/hot/Names"
import { SqlClient } from "effect/sql"
import type { Cast } from "../Cast.ts"
import { notifications } from "./Reading.ts"

export const jobs = async ({ names, poet, query, runJobs, server, settle, star }: Cast) => {
  await server.run(GraphRunStore.use(({ request }) => request))
  await query(`UPDATE polls SET expires_at = now() - interval '1 minute' WHERE post_id = ${names.viral}`)
  await query(`UPDATE accounts SET email = username || '@rookery.example' WHERE id IN (${star.id}, ${poet.id})`)
  for (const person of [star, poet]) await person("PATCH x/email_preferences", { mentions: true, digest: "daily" })
  await runJobs()
  await runJobs("activity-mail")
  await settle()
}

export const archives = async ({ fan, star }: Cast) => {
  for (const person of [star, fan]) {
    await person(`GET ${new URL((await person("POST x/account/archive")).url).pathname}`)
  }
}

export const fanLeaves = async ({ moderator, otherFan, settle }: Cast) => {
  await moderator(`POST x/admin/accounts/${otherFan(9).id}/suspend`)
  await moderator(`DELETE v1/admin/accounts/${otherFan(9).id}`)
  await settle()
}

export const postsEnd = async (cast: Cast) => {
  const { fan, moderator, names, query, runJobs, settle, star } = cast
  await moderator(`DELETE x/admin/posts/${names.onlyLiked}`)
  await star(`DELETE v1/statuses/${names.viral}`)
  await settle()
  await notifications(cast)
  await fan.reads("v1/timelines/home", "v1/favourites", `v1/statuses/${names.mostLiked}/context`)
  await query(`UPDATE posts SET deleted_at = now() - interval '1 day' WHERE id = ${names.viral}`)
  await runJobs("housekeeping", "search-index", "trends")
  await settle()
}

export const starLeaves = async ({ query, settle, star }: Cast) => {
  const [{ group_key, id }] = await star("GET v1/notifications?types[]=follow")
  await star("POST v1/markers", { notifications: { last_read_id: id } })
  await star(`POST v1/notifications/${id}/dismiss`)
  await star(`POST v2/notifications/${group_key}/dismiss`)
  await query(`DELETE FROM markers WHERE account = ${star.id}`)
  await star("PUT x/safety_mode", { duration: "day" })
  await star("PUT x/safety_mode", { duration: "day", hold_recent: true })
  await star.reads("x/safety_mode", "v1/notifications/requests", "x/conversations/requests")
  await star("DELETE x/safety_mode")
  await star("POST v1/notifications/clear")
  await star.reads("v1/notifications", "v2/notifications", "v2/notifications/unread_count")
  await star("POST x/account/delete", { password })
  await settle()
  assert.isEmpty(await query(`SELECT FROM accounts WHERE id = ${star.id}`))
}

export const groupEnds = async ({ moderator, names, server, settle }: Cast) => {
  await moderator(`DELETE x/groups/${names.cast.privateGroup.id}`)
  await settle()
  // Housekeeping would repeat this step until it has deleted each post.
  assert.isAbove(await server.run(SqlClient.SqlClient.use(sweepGroups)), 0)
}
