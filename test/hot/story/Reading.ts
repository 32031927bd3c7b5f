/** Reads of the hot objects, and of the lists in which they appear. */
import { assert } from "@effect/vitest"
import { likedMax } from "@rookery/domain/replies/TopOrder"
import { PostStore } from "@rookery/store/posts/PostStore"
import { emoji, hashtag } from "@rookery/testkit/hot/Names"
import { soon } from "@rookery/testkit/runner/Waiting"
import type { Cast } from "../Cast.ts"

export const below = (path: string, ...parts: ReadonlyArray<string>): ReadonlyArray<string> =>
  parts.map((part) => path + part)

/** The front caches the option, so this calls the store. The old sign-up makes the server old enough to discount. */
const topWithSpamProtection = async ({ names, query, server }: Cast) => {
  await query("INSERT INTO server_options VALUES ('spam_protection', 'true')")
  await query(`INSERT INTO sign_ups (account, approved, confirmed, username, created_at)
    SELECT min(id), true, true, '', now() - interval '1 year' FROM accounts`)
  assert.isNotEmpty(await query("SELECT WHERE discounts_newcomers()"))
  await server.run(
    PostStore.use((store) => store.topReplies(BigInt(names.viral), BigInt(names.cast.star.id), likedMax))
  )
  await query("DELETE FROM server_options WHERE name = 'spam_protection'")
}

export const posts = async (cast: Cast) => {
  const { fan, middle, moderator, names, star, visitor } = cast
  const { viral } = names
  assert.include(await fan(`GET v1/statuses/${viral}`), { favourites_count: names.sizes.likes, favourited: true })
  for (const person of [fan, star, moderator, visitor]) {
    await person.reads(
      ...below(`v1/statuses/${viral}`, "", "/favourited_by", "/reblogged_by", "/history"),
      ...below(`v1/statuses/${viral}/context?page_size=20`, "", "&order=top"),
      `v1/statuses/${names.posts.replies.at(middle)}/context`,
      `v1/statuses?id[]=${viral}&id[]=${names.onlyLiked}`,
      `v1/polls/${viral}`,
      `x/posts?ids[]=${viral}`,
      `x/posts/${viral}/views`,
      `x/statuses/${viral}/reacted_by?emoji=${emoji}`
    )
  }
  await fan.reads(...below(`v1/statuses/${viral}`, "/quotes", "/context"), "v1/favourites", "v1/bookmarks")
  await star.reads(...below(`v1/statuses/${viral}`, "/quotes", "/source"))
  await topWithSpamProtection(cast)
}

export const timelines = async ({ fan, names, newcomer, star, visitor }: Cast) => {
  for (const person of [fan, star, newcomer]) {
    await person.reads(...below("v1/timelines/", "home", "direct"), `x/timelines/home/explain?status_id=${names.viral}`)
    // A ranking has a short deadline, which it misses until the runner has loaded the recent engagement.
    await soon(() => person(`GET x/timelines/for-you/explain?status_id=${names.viral}`))
    await person("GET x/timelines/for-you")
  }
  for (const person of [fan, visitor]) {
    await person.reads(
      ...below("v1/timelines/public", "", "?only_media=true"),
      ...below(
        `v1/timelines/tag/${hashtag}`,
        "",
        "?any[]=topic1",
        "?all[]=topic1",
        "?none[]=topic1",
        "?only_media=true"
      ),
      `v1/tags/${hashtag}`,
      ...below("v1/trends", "", "/tags", "/statuses")
    )
  }
  await fan.reads("x/trends/community", "v1/followed_tags", "v1/featured_tags/suggestions")
  await fan.reads(...below("v2/search?q=", hashtag, `%23${hashtag}`, "star", `dark&account_id=${fan.id}`))
}

export const people = async ({ fan, friend, newcomer, star, visitor }: Cast) => {
  for (
    const [person, other] of [[fan, star], [star, fan], [visitor, star], [newcomer, star], [star, friend]] as const
  ) {
    const path = `v1/accounts/${other.id}`
    await person.reads(
      ...below(path, "", "/followers", "/following", "/endorsements", "/featured_tags"),
      ...below(
        `${path}/statuses`,
        "",
        "?exclude_replies=true",
        "?pinned=true",
        "?only_media=true",
        `?tagged=${hashtag}`
      )
    )
    if (person === visitor) continue
    await person.reads(
      `${path}/lists`,
      ...["", "/relationships", "/familiar_followers"].map((part) => `v1/accounts${part}?id[]=${other.id}`),
      ...below(`x/accounts/${other.id}`, "/common", `/path?to=${person.id}`)
    )
  }
  for (const person of [star, fan]) {
    await person.reads(
      ...below("v1/accounts/", "verify_credentials", "search?q=star", "search?q=star&following=true"),
      ...below("v1/", "profile", "suggestions", "follow_requests"),
      "v2/suggestions",
      ...below("x/", "suggestions", "presence", "account")
    )
  }
  await visitor.reads(
    "v1/accounts/lookup?acct=star",
    "v1/directory",
    "v1/instance",
    "v1/instance/activity",
    "v2/instance"
  )
}

export const notifications = async ({ fan, poet, star }: Cast) => {
  const filters = ["", "?types[]=mention", "?types[]=poll", "?exclude_types[]=favourite", `?account_id=${fan.id}`]
  for (const person of [star, poet]) {
    for (const path of ["v1/notifications", "v2/notifications"]) {
      await person.reads(...below(path, ...filters), ...below(`${path}/unread_count`, ...filters))
    }
    await person.reads(
      "v1/notifications/policy",
      "v2/notifications/policy",
      ...below("v1/notifications/requests", "", "/merged")
    )
  }
  const [{ group_key, id }] = await star("GET v1/notifications")
  await star.reads(`v1/notifications/${id}`, ...below(`v2/notifications/${group_key}`, "", "/accounts"))
}
