/** The query parameters and notifications that other chapters have no use for. */
import { groupKinds, kinds } from "@rookery/domain/notifications/Notification"
import { SqlClient } from "effect/sql"
import { paging } from "../Stage.ts"
import { type Cast, emailOf, idOf, post, upload } from "./Cast.ts"

const ofTimeline = [paging, "activity_type[]=spot"]
const ofOpenTimeline = [...ofTimeline, "local=true&limit=3", "remote=true", "only_media=true"]
const ofProfile = [...ofTimeline, "exclude_replies=true&limit=3", "only_media=true", "pinned=true", "tagged=lake"]

export const posts = async ({ ann, bob, cat, dan, eve, fay, members, servers, settle, site }: Cast) => {
  // Cell 0 then stores this hashtag of other cells' posts, but not their other ones.
  await dan("POST v1/tags/heron/follow")
  const list = await ann("POST v1/lists", { title: "Spotters" })
  await ann(`POST v1/lists/${list.id}/accounts`, { account_ids: [idOf(bob), idOf(cat)] })
  const { id } = await post(fay, "One #heron at the #lake", { activity_type: "spot" })
  await post(eve, "A #walrus")
  await post(dan, "No #heron at our #lake")
  await post(bob, "My #heron", {
    activity_type: "spot",
    media_ids: [(await bob("POST v2/media", upload(["file"]))).id]
  })
  await post(bob, "@fay Which #lake?", { in_reply_to_id: id })
  for (const person of [dan, bob, cat]) {
    // If a like and a repost reach another cell in one message, the repost's notification comes first.
    await person(`POST v1/statuses/${id}/favourite`)
    await settle()
    for (const verb of ["reblog", "bookmark"]) await person(`POST v1/statuses/${id}/${verb}`)
  }
  for (const person of [ann, eve]) await post(person, `${person.self.username} quotes`, { quoted_status_id: id })
  await fay(`PUT v1/statuses/${id}`, { status: "One grey #heron at the #lake" })
  for (const person of [ann, dan, bob, fay]) await person.vary("v1/notifications", "limit=2")
  // A new version that is no edit notifies nobody.
  await dan("POST v1/notifications/clear")
  await fay(`PUT v1/statuses/${id}/interaction_policy`, { quote_approval_policy: "followers" })
  await dan("GET v1/notifications")

  for (const query of ["any[]=walrus&none[]=lake", "all[]=lake"]) await members(`GET v1/timelines/tag/heron?${query}`)
  await dan.vary("v1/timelines/tag/heron", ...ofOpenTimeline)
  await eve.vary("v1/timelines/public", ...ofOpenTimeline)
  await dan.vary("v1/timelines/home", ...ofTimeline)
  await ann.vary(`v1/timelines/list/${list.id}`, ...ofTimeline)
  await fay.vary(`v1/accounts/${idOf(bob)}/statuses`, ...ofProfile, "exclude_reblogs=true&limit=3")
  for (const part of ["favourited_by", "reblogged_by", "quotes"]) await eve.vary(`v1/statuses/${id}/${part}`, paging)
  for (const path of ["bookmarks", "favourites", "followed_tags", `timelines/link?url=${site}/rooks`]) {
    await dan.vary(`v1/${path}`, paging)
  }
  for (const path of ["conversations", "timelines/direct", `lists/${list.id}/accounts`]) {
    await ann.vary(`v1/${path}`, paging)
  }
  await ann.vary("v1/conversations", "only_unread=true", "only_unread=true&limit=1")
  await ann.vary(`x/conversations/statuses?account_ids[]=${idOf(bob)}&account_ids[]=${idOf(cat)}`, paging)
  await servers.run("search-index")
  await settle()
  await eve.vary("v2/search?q=heron&type=statuses", paging, "limit=1&offset=1")
}

export const groups = async ({ ann, bob, cat, dan, eve, fay, max, members, olga, servers, settle }: Cast) => {
  const { id } = await bob("POST x/groups", {
    username: "waders",
    visibility: "public",
    joining: "approval",
    discoverable: true
  })
  const path = `x/groups/${id}`
  for (const person of [ann, cat, dan]) await person(`POST ${path}/join`)
  await bob.vary(`${path}/requests`, paging)
  await bob("GET v1/notifications?types[]=group.request")
  for (const person of [ann, cat, dan]) await bob(`POST ${path}/requests/${idOf(person)}/admit`)
  await bob(`POST ${path}/invitations`, { account_id: idOf(fay) })
  const first = await post(ann, "A snipe at the #lake", { group_id: id, activity_type: "spot" })
  await post(cat, "My snipe", { group_id: id, media_ids: [(await cat("POST v2/media", upload(["file"]))).id] })
  await post(bob, "@ann Where at the #lake?", { in_reply_to_id: first.id })
  const spam = await post(dan, "Buy boots", { group_id: id })
  await cat("POST v1/reports", { account_id: idOf(dan), status_ids: [spam.id] })
  await bob.vary(`${path}/reports`, paging, "resolved=true")
  await bob(`PUT ${path}/pins/${first.id}`)
  await bob(`PUT ${path}/important/${first.id}`)
  await bob.vary(`${path}/important/${first.id}/waiting`, paging)
  await bob.vary(`${path}/threads`, paging)
  await bob(`DELETE ${path}/statuses/${spam.id}`)
  await bob(`DELETE ${path}/members/${idOf(dan)}`)
  await bob(`POST ${path}/bans`, { account_id: idOf(eve) })
  for (const part of ["members", "invitations", "bans"]) await bob.vary(`${path}/${part}`, paging)
  const types = groupKinds.map((kind) => `types[]=${kind}`).join("&")
  for (const person of [ann, dan, fay]) await person(`GET v1/notifications?${types}`)
  for (const role of ["moderator", "owner", "member"]) {
    await bob(`PUT ${path}/members/${idOf(ann)}`, { role })
    await ann(`GET v1/notifications?${types}`)
  }
  await cat.vary(`${path}/timeline`, ...ofProfile)
  await members(`GET ${path}/timeline?tagged=lake`)
  await olga.vary(`x/admin/groups/${id}/timeline`, ...ofProfile)
  for (const job of ["search-index", "remote-search-text", "remote-account-ranks"] as const) await servers.run(job)
  await settle()
  await members(`GET v2/search?q=snipe&group_id=${id}`)
  for (const list of ["x/groups", "x/admin/groups"]) await max.vary(list, "q=wad", "limit=1&offset=1")
}

export const notifications = async ({ ann, bob, cat, members, servers, staff }: Cast) => {
  // Caches would not learn of this change, so only the job sees the polls as ended.
  const movePolls = (days: number) =>
    servers.inAll(
      SqlClient.SqlClient.use((sql) => sql`UPDATE polls SET expires_at = expires_at + ${days}::int * interval '1 day'`)
    )
  await movePolls(-1)
  await servers.run("poll-endings")
  await movePolls(1)
  await members("GET v1/notifications?types[]=poll")
  const parent = await post(ann, "A question")
  const answer = { status: "The answer", in_reply_to_id: parent.id, scheduled_at: "2099-01-01T00:00:00Z" }
  // `params` has the parent's id as a number, which JSON.parse rounds.
  const onlyFailure = { steady: ({ failure }) => ({ failure }) }
  const reply = await ann("POST v1/statuses", answer, onlyFailure)
  await ann(`DELETE v1/statuses/${parent.id}`)
  // Each cell numbers its scheduled posts by itself.
  await servers.inAll(
    SqlClient.SqlClient.use((sql) => sql`UPDATE scheduled_posts SET scheduled_at = now(), attempt_at = now()
        WHERE id = ${BigInt(reply.id)} AND account = ${BigInt(idOf(ann))}`)
  )
  await ann("GET v1/notifications?types[]=scheduled_status.failure", undefined, { until: (all) => all.length > 0 })
  await ann(`GET v1/scheduled_statuses/${reply.id}`, undefined, onlyFailure)
  await staff("GET v1/notifications?types[]=admin.sign_up&limit=3")
  await ann.vary("v1/notifications?limit=2", ...kinds.map((kind) => `types[]=${kind}`))
  const filters = [
    "types[]=mention",
    "exclude_types[]=mention",
    "supported_types[]=group.approval",
    `account_id=${idOf(bob)}`
  ]
  for (const version of ["v1", "v2"]) {
    await cat.vary(`${version}/notifications`, paging, ...filters.map((filter) => `${filter}&limit=3`))
    await cat.vary(`${version}/notifications/unread_count`, "limit=2", ...filters)
  }
  await bob.vary("v2/notifications?types[]=follow", "grouped_types[]=reblog", "expand_accounts=partial_avatars")
  await bob.vary("v2/notifications/unread_count", "grouped_types[]=reblog")
}

export const people = async ({ ann, bob, cat, dan, eve, fay, max, mona }: Cast) => {
  for (const part of ["followers", "following"]) await fay.vary(`v1/accounts/${idOf(bob)}/${part}`, paging)
  await dan.vary("v1/accounts/search?q=rook", "limit=2&offset=1")
  await dan.vary("v2/search?q=rook&type=accounts", "following=true")
  await eve.vary("v1/directory?order=new", "limit=2&offset=1", "local=true")
  for (const version of ["v1", "v2", "x"]) await fay.vary(`${version}/suggestions`, "limit=1")
  await bob.vary(`x/accounts/${idOf(dan)}/common`, "limit=1")

  const filters = [
    paging,
    "username=an",
    "display_name=ann",
    `email=${emailOf("ann")}`,
    "by_domain=example.org",
    "ip=192.0.2.1"
  ]
  await mona.vary("v1/admin/accounts", ...filters, "remote=true", "staff=true", "active=true&limit=3")
  const { role } = await max(`GET v1/admin/accounts/${idOf(mona)}`)
  await max.vary(
    "v2/admin/accounts",
    ...filters,
    "origin=remote",
    "status=disabled",
    "permissions=staff",
    `role_ids[]=${role.id}`
  )
  await mona.vary("x/admin/accounts", paging, "username=an")
  await max.vary("x/admin/log", paging, `account_id=${idOf(mona)}`)

  for (const verb of ["mute", "block"]) {
    for (const person of [ann, bob, cat]) await fay(`POST v1/accounts/${idOf(person)}/${verb}`)
    await fay.vary(`v1/${verb}s`, paging)
  }
}
