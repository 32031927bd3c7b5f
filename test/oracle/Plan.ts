/**
 * Plans a random run from its seed. People and posts are numbers in the order of the plan. No choice depends on an
 * answer, so a seed always gives the same run, whatever the timing.
 */
import type { Visibility } from "@rookery/domain/posts/Post"
import type { QuotePolicy } from "@rookery/domain/quotes/QuotePolicy"
import type { Override } from "@rookery/domain/timelines/FanoutMode"
import * as Seeded from "@rookery/testkit/Seeded"

/**
 * `by`, `followee` and `other` are numbers of people, or of groups, which follow after the people.
 * `post`, `replyTo`, `repostOf` and `quoteOf` are numbers of posts.
 */
export type Operation =
  | {
    readonly _tag: "Publish"
    readonly by: number
    readonly post: number
    readonly visibility: Visibility
    readonly replyTo: number | null
    readonly repostOf: number | null
    readonly quoteOf: number | null
    readonly quotePolicy: QuotePolicy
    readonly group: number | null
    /** The text ends with this hashtag. */
    readonly tag: string | null
    /** The person whom the text mentions. */
    readonly mentioned: number | null
    /** True if the request is sent again with the same key after its answer. */
    readonly again: boolean
  }
  | { readonly _tag: "Follow"; readonly by: number; readonly followee: number; readonly following: boolean }
  | { readonly _tag: "FollowTag"; readonly by: number; readonly tag: string; readonly following: boolean }
  | { readonly _tag: "Block"; readonly by: number; readonly other: number; readonly blocked: boolean }
  | { readonly _tag: "Mute"; readonly by: number; readonly other: number; readonly muted: boolean }
  /** Adds somebody to a list of this person, or removes them. */
  | {
    readonly _tag: "List"
    readonly by: number
    readonly exclusive: boolean
    readonly other: number
    readonly listed: boolean
  }
  | { readonly _tag: "Delete"; readonly by: number; readonly post: number }
  /** `post` quotes `quoted`, which is by this person. */
  | { readonly _tag: "Revoke"; readonly by: number; readonly post: number; readonly quoted: number }
  | { readonly _tag: "Edit"; readonly by: number; readonly post: number; readonly text: string }
  | { readonly _tag: "Like"; readonly by: number; readonly post: number; readonly liked: boolean }
  | { readonly _tag: "Override"; readonly by: number; readonly override: Override }
  | {
    readonly _tag: "Read"
    readonly by: number
    readonly kind: ReadKind
    readonly limit: number
    readonly anchor: number
  }

export const readKinds = ["newest", "below", "since", "above"] as const
export type ReadKind = (typeof readKinds)[number]

interface PlannedPost {
  readonly author: number
  readonly visibility: Visibility
  readonly repostOf: number | null
  readonly quoteOf: number | null
  readonly group: number | null
  deleted: boolean
}

export interface Plan {
  readonly random: Seeded.Seeded
  readonly people: number
  /** The first group is private. */
  readonly groups: number
  /**
   * Hashtags of this plan only. Several rounds may share a database, and home timelines have posts of strangers with
   * followed hashtags.
   */
  readonly tags: ReadonlyArray<string>
  readonly posts: Array<PlannedPost>
  readonly follows: ReadonlyArray<Set<number>>
  readonly blocks: ReadonlyArray<Set<number>>
  readonly mutes: ReadonlyArray<Set<number>>
  /** Members of each person's list, and of their exclusive list. */
  readonly lists: ReadonlyArray<Set<number>>
  readonly exclusiveLists: ReadonlyArray<Set<number>>
}

const setsFor = (people: number) => Array.from({ length: people }, () => new Set<number>())

export const make = (random: Seeded.Seeded, people: number, groups = 0): Plan => ({
  random,
  people,
  groups,
  tags: ["red", "blue"].map((color) => color + random.int(1_000_000_000)),
  posts: [],
  follows: setsFor(people),
  blocks: setsFor(people),
  mutes: setsFor(people),
  lists: setsFor(people),
  exclusiveLists: setsFor(people)
})

/** People with small numbers get the most followers, so that some are close to the threshold. */
const popular = (plan: Plan): number => Math.floor(plan.random.next() ** 2 * plan.people)

/** Returns a group in this share of the calls. */
const someGroup = ({ groups, people, random }: Plan, share: number): number | null =>
  groups > 0 && random.chance(share) ? people + random.int(groups) : null

const livingPost = (plan: Plan, before: number, fits: (post: PlannedPost) => boolean): number | null => {
  // People mostly choose one of the newest posts.
  for (let tries = 0; tries < 8; tries++) {
    const post = Math.floor((1 - plan.random.next() ** 2) * before)
    const planned = plan.posts[post]
    if (planned !== undefined && !planned.deleted && fits(planned)) return post
  }
  return null
}

const isOpen = (post: PlannedPost): boolean =>
  post.repostOf === null && (post.visibility === "public" || post.visibility === "unlisted")

const isAnswerable = (post: PlannedPost): boolean => isOpen(post) || post.group !== null

const visibilityWeights: Readonly<Record<Visibility, number>> = { public: 6, unlisted: 1, private: 2, direct: 1 }

const someTag = ({ random, tags }: Plan): string | null => random.chance(0.25) ? random.pick(tags) : null

const publish = (plan: Plan, by: number, before: number): Operation => {
  const { random } = plan
  const how = random.weighted({ plain: 6, reply: 2, repost: 2, quote: 2 })
  // People also try to quote what they must not.
  const fits = how === "quote" ? (post: PlannedPost) => post.repostOf === null : how === "reply" ? isAnswerable : isOpen
  const about = how === "plain" ? null : livingPost(plan, before, fits)
  const quoteOf = how === "quote" ? about : null
  const repostOf = how === "repost" ? about : null
  const inherited = about === null || repostOf !== null ? null : plan.posts[about]!.group
  const group = about === null ? someGroup(plan, 0.4) : how === "reply" || inherited === plan.people ? inherited : null
  const isPrivate = group === plan.people
  const visibility: Visibility = group !== null
    ? isPrivate ? "direct" : random.weighted({ public: 4, unlisted: 1 })
    : repostOf === null
    ? random.weighted(visibilityWeights)
    : random.weighted({ public: 4, private: 1 })
  const post = plan.posts.push({ author: by, visibility, repostOf, quoteOf, group, deleted: false }) - 1
  const mentioned = !isPrivate && random.chance(0.15) ? random.int(plan.people) : null
  return {
    _tag: "Publish",
    by,
    post,
    visibility,
    replyTo: how === "reply" ? about : null,
    repostOf,
    quoteOf,
    group,
    quotePolicy: random.weighted({ public: 6, followers: 2, nobody: 1 }),
    tag: someTag(plan),
    mentioned,
    again: random.chance(0.1)
  }
}

const setFollow = (plan: Plan, by: number, followee: number, following: boolean): Operation => {
  if (following) plan.follows[by]!.add(followee)
  else plan.follows[by]!.delete(followee)
  return { _tag: "Follow", by, followee, following }
}

const follow = (plan: Plan, by: number): Operation => {
  const group = someGroup(plan, 0.35)
  if (group !== null) return setFollow(plan, by, group, plan.random.chance(0.75))
  const followee = popular(plan)
  if (followee === by) return read(plan, by)
  // Sometimes repeats an existing relation, which must change nothing.
  const following = plan.random.chance(0.1) === plan.follows[by]!.has(followee)
  return setFollow(plan, by, followee, following)
}

const read = (plan: Plan, by: number): Operation => ({
  _tag: "Read",
  by,
  kind: plan.random.pick(readKinds),
  limit: 1 + plan.random.int(12),
  anchor: plan.random.next()
})

const remove = (plan: Plan, by: number, before: number): Operation => {
  const post = livingPost(plan, before, (planned) => planned.author === by)
  if (post === null) return publish(plan, by, before)
  plan.posts[post]!.deleted = true
  return { _tag: "Delete", by, post }
}

const edit = (plan: Plan, by: number, before: number): Operation => {
  const post = livingPost(plan, before, (planned) => planned.author === by && planned.repostOf === null)
  if (post === null) return publish(plan, by, before)
  const tag = someTag(plan)
  return { _tag: "Edit", by, post, text: `edited ${plan.random.int(1_000_000)}${tag === null ? "" : ` #${tag}`}` }
}

const revoke = (plan: Plan, by: number, before: number): Operation => {
  const post = livingPost(plan, before, ({ quoteOf }) => quoteOf !== null && plan.posts[quoteOf]!.author === by)
  return post === null ? read(plan, by) : { _tag: "Revoke", by, post, quoted: plan.posts[post]!.quoteOf! }
}

const like = (plan: Plan, by: number, before: number): Operation => {
  const post = livingPost(plan, before, isOpen)
  return post === null ? read(plan, by) : { _tag: "Like", by, post, liked: plan.random.chance(0.7) }
}

/** Most blocks and mutes end soon, so that few people are separated at any time. */
const endShare = 0.6

/** Chooses somebody whom `by` has blocked or muted, to undo that, or less often somebody new. */
const other = (
  plan: Plan,
  by: number,
  set: ReadonlySet<number>,
  groupShare = 0.15
): readonly [other: number, on: boolean] => {
  const [oldest] = set
  if (oldest !== undefined && plan.random.chance(endShare)) return [oldest, false]
  const group = someGroup(plan, groupShare)
  if (group !== null) return [group, true]
  const someone = plan.random.int(plan.people - 1)
  return [someone < by ? someone : someone + 1, true]
}

const put = (set: Set<number>, member: number, present: boolean): void => {
  if (present) set.add(member)
  else set.delete(member)
}

const block = (plan: Plan, by: number): Operation => {
  const [whom, blocked] = other(plan, by, plan.blocks[by]!, 0)
  put(plan.blocks[by]!, whom, blocked)
  if (blocked) {
    plan.follows[by]!.delete(whom)
    plan.follows[whom]!.delete(by)
  }
  return { _tag: "Block", by, other: whom, blocked }
}

const mute = (plan: Plan, by: number): Operation => {
  const [whom, muted] = other(plan, by, plan.mutes[by]!)
  put(plan.mutes[by]!, whom, muted)
  return { _tag: "Mute", by, other: whom, muted }
}

const list = (plan: Plan, by: number): Operation => {
  const exclusive = plan.random.chance(0.3)
  const members = (exclusive ? plan.exclusiveLists : plan.lists)[by]!
  // Members are removed only from lists with at least four, so that few lists are empty.
  const [whom, listed] = members.size < 4 ? other(plan, by, new Set()) : other(plan, by, members)
  put(members, whom, listed)
  return { _tag: "List", by, exclusive, other: whom, listed }
}

const override = (plan: Plan, by: number): Operation => ({
  _tag: "Override",
  // Each group has one person who changes it, so that two changes never race.
  by: by < plan.groups ? plan.people + by : by,
  override: plan.random.weighted({ auto: 2, push: 1, pull: 1 })
})

const followTag = ({ random, tags }: Plan, by: number): Operation => ({
  _tag: "FollowTag",
  by,
  tag: random.pick(tags),
  following: random.chance(0.5)
})

const weights = {
  publish: 10,
  follow: 7,
  followTag: 1,
  block: 1,
  mute: 2,
  list: 2,
  remove: 2,
  edit: 1,
  revoke: 2,
  like: 3,
  override: 0.5,
  read: 8
}

const operation = (plan: Plan, by: number, before: number): Operation => {
  switch (plan.random.weighted(weights)) {
    case "publish":
      return publish(plan, by, before)
    case "follow":
      return follow(plan, by)
    case "followTag":
      return followTag(plan, by)
    case "block":
      return block(plan, by)
    case "mute":
      return mute(plan, by)
    case "list":
      return list(plan, by)
    case "remove":
      return remove(plan, by, before)
    case "edit":
      return edit(plan, by, before)
    case "revoke":
      return revoke(plan, by, before)
    case "like":
      return like(plan, by, before)
    case "override":
      return override(plan, by)
    case "read":
      return read(plan, by)
  }
}

/**
 * Returns operations that run at the same time, each by a different person. In one of eight batches, many people follow
 * or unfollow a popular author who is publishing.
 */
export const nextBatch = (plan: Plan): ReadonlyArray<Operation> => {
  const before = plan.posts.length
  const actors = Seeded.shuffled(plan.random, Array.from({ length: plan.people }, (_, n) => n)).slice(
    0,
    1 + plan.random.int(plan.people)
  )
  if (!plan.random.chance(0.125)) return actors.map((by) => operation(plan, by, before))
  const star = popular(plan)
  const following = plan.random.chance(0.5)
  return actors.map((by) => by === star ? publish(plan, by, before) : setFollow(plan, by, star, following))
}
