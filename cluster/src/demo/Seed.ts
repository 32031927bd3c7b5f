/** Plays the sample community's past weeks through, from its first day. */
import { formOf, until } from "./Client.ts"
import { announcement, lists, member, owner, type Post, postOf, rules } from "./Community.ts"
import type { Drawings } from "./Drawings.ts"
import * as Everyday from "./Everyday.ts"
import * as Groups from "./Groups.ts"
import type { Past } from "./Past.ts"
import { stories } from "./Stories.ts"
import type { Town } from "./Town.ts"

const hourMillis = 3_600_000
export const ageMillis = 42 * 24 * hourMillis
const replyMillis = 7 * 60_000

interface Entry {
  readonly at: number
  readonly post: Post
  /** What it replies to, or quotes. */
  readonly parent?: Post
  /** Its replies stay in the group by themselves. */
  readonly group?: Groups.Group
}

const withAnswers = (entry: Entry): ReadonlyArray<Entry> => {
  const { at, post } = entry
  const answers = [...post.replies ?? [], ...post.quotes ?? []]
  return [
    entry,
    ...answers.flatMap((one, i) => withAnswers({ at: at + (i + 1) * replyMillis, post: one, parent: post }))
  ]
}

/** Oldest first. The town posts more as it grows, and unevenly. */
const entriesUntil = (now: number): ReadonlyArray<Entry> => {
  const everyday = Everyday.past.map((line, i): Entry => {
    const share = ((i + 0.45 * Math.sin(i)) / Everyday.past.length) ** 0.7
    return { at: now - ageMillis + share * (ageMillis - 12 * hourMillis), post: postOf(line) }
  })
  const told = stories.flatMap(([hoursAgo, post]) => withAnswers({ at: now - hoursAgo * hourMillis, post }))
  const inGroups = Groups.groups.flatMap((group) =>
    group.posts.flatMap(([hoursAgo, post]) => withAnswers({ at: now - hoursAgo * hourMillis, post, group }))
  )
  return [...everyday, ...told, ...inGroups].toSorted((a, b) => a.at - b.at)
}

/** Returns the ids of the rules. */
const furnish = async ({ as }: Town, { emoji }: Drawings): Promise<ReadonlyArray<string>> => {
  for (const [shortcode, image] of emoji) await as(owner, "POST", "/api/x/admin/emoji", formOf({ shortcode, image }))
  const ids: Array<string> = []
  for (const rule of rules) ids.push((await as(owner, "POST", "/api/x/admin/rules", rule)).id)
  return ids
}

const report = async ({ as, idOf }: Town, post: Post, id: string, ruleIds: ReadonlyArray<string>): Promise<void> => {
  const { appeal, by, comment, rule, warning } = post.report!
  const account = idOf(post.by)
  const fields = { account_id: account, status_ids: [id], category: "violation", rule_ids: [ruleIds[rule]], comment }
  const made = await as(by, "POST", "/api/v1/reports", fields)
  if (warning === undefined) return
  await as(owner, "POST", `/api/v1/admin/accounts/${account}/action`, {
    type: "none",
    report_id: made.id,
    text: warning
  })
  const [sanction] = await as<ReadonlyArray<{ id: string }>>(post.by, "GET", "/api/x/sanctions")
  if (appeal !== undefined) await as(post.by, "POST", `/api/x/sanctions/${sanction!.id}/appeal`, { text: appeal })
}

/**
 * Leaves the newest few notifications unread. Home opens at the newest story, whatever is posted before the visitor
 * comes, and the announcement stays on the about page.
 */
const catchUp = async ({ as }: Town, newestId: string, announcementId: string): Promise<void> => {
  for (const name of [owner, member]) {
    const read = (await as<ReadonlyArray<{ id: string }>>(name, "GET", "/api/v1/notifications?limit=6")).at(-1)!
    await as(name, "POST", "/api/v1/markers", {
      home: { last_read_id: newestId },
      notifications: { last_read_id: read.id }
    })
    await until(
      "the announcement",
      async () => (await as<ReadonlyArray<unknown>>(name, "GET", "/api/v1/announcements")).length > 0
    )
    await as(name, "POST", `/api/v1/announcements/${announcementId}/dismiss`)
  }
}

/** `onProgress` gets the share of the posts that are written. */
export const seed = async (
  town: Town,
  past: Pick<Past, "goTo">,
  now: number,
  drawings: Drawings,
  onProgress?: (share: number) => void
): Promise<void> => {
  const { as } = town
  await town.join(owner)
  const ruleIds = await furnish(town, drawings)
  const ids = new Map<Post | undefined, string>()
  const groupIds = new Map<Groups.Group | undefined, string>()
  const entries = entriesUntil(now)
  for (const { at, group, parent, post } of entries) {
    onProgress?.(ids.size / entries.length)
    past.goTo(at)
    if (!town.has(post.by)) await town.join(post.by)
    const isFirst = group !== undefined && !groupIds.has(group)
    if (isFirst) groupIds.set(group, await Groups.found(town, group, drawings))
    const relation = parent?.quotes?.includes(post) === true ? "quoted" : "replyTo"
    const made = await town.publish(post, { [relation]: ids.get(parent), group: groupIds.get(group) })
    if (isFirst) await as(post.by, "PUT", `/api/x/groups/${groupIds.get(group)}/pins/${made.id}`)
    ids.set(post, made.id)
    await town.react(post, made)
    for (const name of post.repostedBy ?? []) await as(name, "POST", `/api/v1/statuses/${made.id}/reblog`)
    for (const name of post.bookmarkedBy ?? []) await as(name, "POST", `/api/v1/statuses/${made.id}/bookmark`)
    if (post.report !== undefined) await report(town, post, made.id, ruleIds)
  }
  past.goTo(undefined)
  const announced = await as(owner, "POST", "/api/x/admin/announcements", { text: announcement })
  for (const [name, title, people] of lists) {
    const { id } = await as(name, "POST", "/api/v1/lists", { title })
    await as(name, "POST", `/api/v1/lists/${id}/accounts`, { account_ids: people.map(town.idOf) })
  }
  for (const [post, id] of ids) {
    if (!post!.text.includes("https://")) continue
    await until("a link preview", async () => (await as(owner, "GET", `/api/v1/statuses/${id}`)).card !== null)
  }
  await catchUp(town, [...ids.values()].at(-1)!, announced.id)
}
