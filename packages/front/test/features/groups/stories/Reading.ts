/**
 * Everything that a viewer can read, each compared with the model. RSS feeds and pages without scripts are made of what
 * the visitor reads here.
 */
import { assert } from "@effect/vitest"
import { readLog } from "@rookery/testkit/caches/Caches"
import * as Oracle from "@rookery/testkit/Oracle"
import * as Groups from "@rookery/testkit/oracle/Groups"
import * as Threads from "@rookery/testkit/oracle/Threads"
import { Leak } from "@rookery/testkit/runner/Leak"
import { Effect } from "effect"
import { count, nameOf, type Story, topic, type Viewer, wordsIn } from "./Story.ts"

type Post = Oracle.OraclePost

const pageMax = 40

/** The words of all versions of the posts that the viewer may open, and of their own scheduled posts. */
export const wordsFor = ({ model, scheduled, versions }: Story, { id }: Viewer): ReadonlySet<string> => {
  const published = [...versions].filter(([post]) => Groups.mayOpen(model, id, model.posts.get(post)!))
  const waiting = [...scheduled].map(({ text }) => text).filter(({ author }) => author === id)
  return new Set([...published.flatMap(([, texts]) => texts), ...waiting].map(({ word }) => word))
}

/** The reads of one viewer after one step. */
const makeReader = (story: Story, viewer: Viewer) => {
  const { client, model, versions } = story
  const me = viewer.id
  const allowed = wordsFor(story, viewer)
  const posts = [...model.posts.values()].toReversed()
  const secrets = new Set(
    posts.filter(Oracle.isInPrivateGroup).flatMap(({ id }) => versions.get(id)!.map(({ word }) => word))
  )
  const leak = (path: string, what: string) => new Leak(`${nameOf(story, me)} finds ${what} in ${path}`)

  /** `kind` names the place for the tally. */
  const scan = (kind: string, path: string, text: string): void => {
    const words = [...wordsIn(text)]
    for (const word of words) if (!allowed.has(word)) throw leak(path, word)
    count(story, "reads")
    if (words.length > 0) count(story, `texts in ${kind}`)
    if (text.includes('"audience":"comment"')) count(story, `comments in ${kind}`)
    if (words.some((word) => secrets.has(word))) count(story, `private texts in ${kind}`)
  }

  const get = (kind: string, path: string) =>
    Effect.map(client.call("GET", path, viewer), (reply) => {
      assert.isBelow(reply.status, 500, `${path}: ${reply.text}`)
      scan(kind, path, reply.text)
      return { ...reply, label: `${path} for ${nameOf(story, me)}` }
    })

  /** Compares a page with the model's ids, newest first. A list that is refused counts as empty. */
  const page = (kind: string, path: string, expected: ReadonlyArray<bigint>) =>
    Effect.map(get(kind, `${path}${path.includes("?") ? "&" : "?"}limit=${pageMax}`), ({ body, label, status }) => {
      const found = status === 200 ? body : []
      same(idsOf(found), expected.slice(0, pageMax), label)
      return found
    })

  const shown = (belongs: (post: Post) => boolean, place?: Groups.Place) =>
    posts.filter((post) =>
      belongs(post) && Groups.isShown(model, me, post, place) && !Oracle.isFiltered(model, me, post)
    )
      .map(({ id }) => id)

  /** Lists of people leave out those whom the viewer does not want to see, or may not. */
  const listed = (accounts: Iterable<bigint>, seesAll = false) =>
    [...accounts].filter((id) => Groups.isActive(model, id) && (seesAll || !Oracle.isHidden(model, me, id)))

  return { story, model, me, viewer, posts, get, leak, listed, page, shown }
}

type Reader = ReturnType<typeof makeReader>

const idsOf = (list: ReadonlyArray<{ readonly id: string }>): Array<bigint> => list.map(({ id }) => BigInt(id))

const same = (found: unknown, expected: unknown, label: string): void => {
  const [got, wanted] = [found, expected].map((value) =>
    JSON.stringify(value, (_, one) => typeof one === "bigint" ? String(one) : one)
  )
  if (got !== wanted) throw new Error(`${label}\n  has   ${got}\n  model ${wanted}`)
}

const sameSet = (found: Iterable<bigint>, expected: Iterable<bigint>, label: string): void =>
  same([...found].map(String).sort(), [...expected].map(String).sort(), label)

const each = ({ model }: Reader, ids: ReadonlyArray<bigint>, holds: (post: Post) => boolean, label: string): void =>
  same(ids.filter((id) => !holds(model.posts.get(id)!)), [], `what does not belong in ${label}`)

/** What a status tells of the rules of its thread. A message tells nothing. */
const sameRules = ({ me, model }: Reader, status, label: string): void => {
  const post = model.posts.get(BigInt(status.id))!
  same(
    [status.reply_refusal, status.thread_locked === true, status.reply_hidden === true],
    Threads.isMessage(post)
      ? [undefined, false, false]
      : [Threads.refusalFor(model, me, post), Threads.rulesOf(model, post).isLocked, Threads.isHidden(model, post)],
    `the rules of ${post.id} in ${label}`
  )
}

/** Every post that there ever was, with its text, its counters and what it quotes. */
const byId = Effect.fnUntraced(function*(reader: Reader) {
  const { get, me, model, posts, story } = reader
  const asked = posts.filter(({ repostOf }) => repostOf === null).slice(0, 128)
  const { body, label } = yield* get("posts by id", `/api/x/posts?ids=${asked.map(({ id }) => id).join()}`)
  const expected = asked.filter((post) => Groups.mayOpen(model, me, post))
  same(idsOf(body), expected.map(({ id }) => id), label)
  for (const [i, post] of expected.entries()) {
    const { content, favourites_count, poll, quote, quotes_count, reblogs_count, replies_count } = body[i]
    const quoted = model.posts.get(post.quoteOf ?? 0n)
    if (post.replyTo === null) sameRules(reader, body[i], label)
    const voters = story.voters.get(post.id)
    const votes = voters && [...voters].filter((id) => !model.deleted.has(id)).length
    const { likes, replies, reposts } = Oracle.postCounts(model, post.id)
    same({
      words: [...wordsIn(content)],
      hasQuote: Boolean(quote?.quoted_status),
      reactions: (body[i].reactions ?? []).map((one) => `${one.name} ${one.count} ${one.me}`).sort(),
      counts: [favourites_count, reblogs_count, replies_count, quotes_count, poll?.votes_count]
    }, {
      words: [...wordsIn(post.text)],
      hasQuote: quoted !== undefined &&
        (quoted.group === post.group ? Groups.mayOpen : Oracle.maySee)(model, me, quoted),
      reactions: Array.from(Oracle.reactions(model, post.id), ([name, by]) => `${name} ${by.length} ${by.includes(me)}`)
        .sort(),
      counts: [likes, reposts, replies, Oracle.quoteCount(model, post.id), votes]
    }, `${post.id} in ${label}`)
  }
})

/** Readers get the files of posts. Without its query, an address opens only those that a visitor may read. */
const files = Effect.fnUntraced(function*({ get, leak, model, posts }: Reader) {
  const asked = posts.filter(({ repostOf }) => repostOf === null).slice(0, 128)
  const { body } = yield* get("posts by id", `/api/x/posts?ids=${asked.map(({ id }) => id).join()}`)
  for (const { id, media_attachments: [attachment] } of body.filter((one) => one.media_attachments.length > 0)) {
    const { pathname, search } = new URL(attachment.url)
    const { label, text } = yield* get("files", pathname + search)
    same(`${text}.txt`, attachment.file.name, label)
    const isOpen = ["public", "unlisted"].includes(model.posts.get(BigInt(id))!.visibility)
    if (!isOpen && (yield* get("files", pathname)).status !== 404) throw leak(pathname, "a file without a signature")
  }
})

/** A count may lag until the front reads the change log. Other checks must pass without that, so it is read rarely. */
const unreadCount = ({ get, story: { client } }: Reader, version: string, expected: number) => {
  const read = get("counts", `/api/${version}/notifications/unread_count?limit=80`)
  return Effect.filterOrElse(read, ({ body }) => body.count === expected, () => Effect.andThen(readLog(client), read))
}

const notifications = Effect.fnUntraced(function*(reader: Reader) {
  const { get, me, model } = reader
  const { body, label } = yield* get("notifications", "/api/v1/notifications?limit=80")
  const unread = yield* unreadCount(reader, "v1", body.length)
  same(unread.body.count, body.length, unread.label)
  const isWanted = (post: Post) => Groups.isShown(model, me, post) && !Oracle.isFiltered(model, me, post)
  const fromOthers = body.filter(({ account, status }) => status && status.account.id === account.id)
  each(reader, idsOf(fromOthers.map(({ status }) => status)), isWanted, label)
  const senders = idsOf(body.filter(({ type }) => type !== "moderation_warning").map(({ account }) => account))
  same(senders, reader.listed(senders), `the senders in ${label}`)
})

const groupedNotifications = Effect.fnUntraced(function*(reader: Reader) {
  const { body } = yield* reader.get("grouped notifications", "/api/v2/notifications?limit=80")
  const unread = yield* unreadCount(reader, "v2", body.notification_groups.length)
  same(unread.body.count, body.notification_groups.length, unread.label)
  for (const { group_key, notifications_count, sample_account_ids } of body.notification_groups) {
    same(notifications_count, sample_account_ids.length, `${group_key} beside ${unread.label}`)
  }
})

const notificationRequests = Effect.fnUntraced(function*({ get }: Reader) {
  const { body } = yield* get("notification requests", "/api/v1/notifications/requests")
  const policy = yield* get("counts", "/api/v2/notifications/policy")
  // A request also counts held invitations to groups, which only clients that name them get.
  const list = "/api/v1/notifications?limit=80&supported_types[]=group.invitation"
  const accepted = body.length === 0 ? [] : idsOf((yield* get("notifications", list)).body)
  let total = 0
  for (const { account, notifications_count } of body) {
    const path = `${list}&account_id=${account.id}&include_filtered=true`
    const all = yield* get("notifications", path)
    same(Number(notifications_count), all.body.filter(({ id }) => !accepted.includes(BigInt(id))).length, all.label)
    total += Number(notifications_count)
  }
  same(policy.body.summary, { pending_requests_count: body.length, pending_notifications_count: total }, policy.label)
})

/** The viewer's groups, with their role in each and the number of unread posts. */
const ownGroups = Effect.fnUntraced(function*({ get, me, model, shown }: Reader) {
  const { body, label } = yield* get("own groups", "/api/x/groups/mine")
  const expected = [...model.groups.values()]
    .filter(({ id, invited, members }) => Groups.isActive(model, id) && (members.has(me) || invited.has(me)))
  sameSet(idsOf(body), expected.map(({ id }) => id), label)
  for (const { id: group, members } of expected.filter((one) => one.members.has(me))) {
    const { readUpTo, role } = members.get(me)!
    const unread = shown((post) => post.group === group && post.author !== me && post.id > readUpTo, { group })
    const { membership } = body.find(({ id }) => BigInt(id) === group)
    same([membership.role, membership.unread_count], [role, unread.length], `${group} in ${label}`)
  }
})

const home = ({ me, model, page }: Reader) => page("home", "/api/v1/timelines/home", Oracle.home(model, me))

const list = ({ model, page, viewer }: Reader) =>
  page("lists", `/api/v1/timelines/list/${viewer.list}`, Oracle.listTimeline(model, BigInt(viewer.list!)))

const isPublic = (post: Post) => post.visibility === "public" && post.repostOf === null

const publicTimeline = ({ model, page, shown }: Reader) =>
  page("public", "/api/v1/timelines/public", shown((post) => isPublic(post) && !Oracle.isReplyToOther(model, post)))

const hashtag = ({ page, shown }: Reader) => page("hashtags", `/api/v1/timelines/tag/${topic}`, shown(isPublic))

const search = Effect.fnUntraced(function*({ get, me, model, posts }: Reader) {
  const { body, label } = yield* get("search", `/api/v2/search?type=statuses&q=${topic}&limit=${pageMax}`)
  const expected = posts.filter((post) =>
    post.repostOf === null && Oracle.isSearchedFor(model, me, post) && Groups.isShown(model, me, post)
  )
  same(idsOf(body.statuses), expected.slice(0, pageMax).map(({ id }) => id), label)
})

const forYou = Effect.fnUntraced(function*(reader: Reader) {
  const { body, label } = yield* reader.get("For you", `/api/x/timelines/for-you?limit=${pageMax}&mark_seen=false`)
  each(reader, idsOf(body), (post) => Oracle.mayBeRecommended(reader.model, reader.me, post), label)
})

const favourites = Effect.fnUntraced(function*({ get, me, model, posts }: Reader) {
  const { body, label } = yield* get("favourites", `/api/v1/favourites?limit=${pageMax}`)
  const liked = posts.filter((post) => model.likes.get(post.id)!.has(me) && Groups.mayOpen(model, me, post))
  sameSet(idsOf(body), liked.map(({ id }) => id), label)
})

/** Of these, the model says only which words they must not have. */
const others = ({ get }: Reader) =>
  Effect.forEach(
    ["conversations", "timelines/direct", "bookmarks", "scheduled_statuses"],
    (name) => get(name, `/api/v1/${name}`)
  )

/** The private groups that the viewer is not in. */
const closedTo = ({ me, model }: Reader) =>
  [...model.groups.values()].filter(({ isPrivate, members }) => isPrivate && !members.has(me))

/** Fails if an answer that is about people has one of these accounts. */
const without = (reader: Reader, path: string, accounts: ReadonlyArray<{ readonly id: bigint }>) =>
  Effect.map(reader.get("relations", path), ({ text }) => {
    const found = accounts.find(({ id }) => text.includes(`"${id}"`))
    if (found !== undefined) throw reader.leak(path, `a private membership, with ${found.id},`)
  })

const suggestions = (reader: Reader) => without(reader, "/api/x/suggestions", closedTo(reader))

const profile = (person: bigint) =>
  Effect.fnUntraced(function*(reader: Reader) {
    const { get, listed, me, model, page, shown } = reader
    const path = `/api/v1/accounts/${person}`
    const isTheirs = (post: Post) => post.author === person && (post.visibility !== "direct" || !!post.onlyMe)
    yield* page("profiles", `${path}/statuses`, shown(isTheirs, { profile: person }))
    const about = [`${path}/endorsements`, `${path}/following`, `/api/x/accounts/${person}/common`]
    if (me !== person) { for (const one of about) yield* without(reader, one, closedTo(reader)) }
    if (!Groups.isActive(model, person)) return
    const follows = [...model.follows.get(person)!].filter((id) => me === person || !model.groups.get(id)?.isPrivate)
    const [account, following] = [yield* get("accounts", path), yield* get("accounts", `${path}/following`)]
    const { followers, statuses } = Oracle.accountCounts(model, person)
    const { followers_count, following_count, statuses_count } = account.body
    same([followers_count, following_count, statuses_count], [followers, follows.length, statuses], account.label)
    sameSet(
      idsOf(following.body),
      Oracle.isBlocked(model, me, person) ? [] : listed(follows, me === person),
      following.label
    )
  })

const groupPosts = (group: Groups.Group) =>
  Effect.fnUntraced(function*({ get, page, shown }: Reader) {
    const expected = shown((post) => post.group === group.id, { group: group.id })
    yield* page("groups", `/api/x/groups/${group.id}/timeline`, expected)
    yield* page("groups", `/api/v1/accounts/${group.id}/statuses`, expected)
    const { body, label, status } = yield* get("pins", `/api/x/groups/${group.id}/timeline?pinned=true`)
    sameSet(status === 200 ? idsOf(body) : [], expected.filter((id) => group.pins.has(id)), label)
  })

const groupMembers = (group: Groups.Group) =>
  Effect.fnUntraced(function*(reader: Reader) {
    const { get, listed, me, model, story } = reader
    const path = `/api/x/groups/${group.id}`
    if (closedTo(reader).includes(group)) {
      const paths = [
        `${path}/members`,
        `/api/v1/accounts/${group.id}/followers`,
        `/api/v1/accounts/familiar_followers?id[]=${group.id}`,
        `/api/x/accounts/${group.id}/common`,
        `/api/x/accounts/${group.id}/path`
      ]
      for (const one of paths) yield* without(reader, one, story.people.filter(({ id }) => id !== me))
    } else if (Groups.isActive(model, group.id)) {
      const [account, members] = [yield* get("accounts", path), yield* get("accounts", `${path}/members`)]
      const open = Oracle.authorTimeline(model, group.id, {
        excludeReplies: false,
        excludeReposts: false,
        includePrivate: false
      })
      same(
        [account.body.followers_count, account.body.statuses_count],
        [group.members.size, open.length],
        account.label
      )
      sameSet(idsOf(members.body), listed(group.members.keys(), Groups.moderates(group, me)), members.label)
    }
  })

/** What there is to read about one post. */
const details = (post: Post) =>
  Effect.fnUntraced(function*(reader: Reader) {
    const { get, listed, me, model, shown } = reader
    const path = `/api/v1/statuses/${post.id}`
    const [thread, likes] = [yield* get("threads", `${path}/context`), yield* get("likes", `${path}/favourited_by`)]
    const reacted = yield* get("reactions", `/api/x/statuses/${post.id}/reacted_by?emoji=🎉`)
    same(reacted.status, thread.status, reacted.label)
    for (const name of ["history", "source", "quotes"]) yield* get(name, `${path}/${name}`)
    same(thread.status, Groups.mayOpen(model, me, post) ? 200 : 404, thread.label)
    if (thread.status !== 200) return
    const { ancestors, descendants } = thread.body
    const place = { group: post.group }
    each(reader, idsOf([...ancestors, ...descendants]), (one) => Groups.isShown(model, me, one, place), thread.label)
    const direct = (all) => idsOf(all.filter(({ in_reply_to_id }) => in_reply_to_id === String(post.id)))
    const isKept = (one: Post) => one.author === me || !Threads.isHidden(model, one)
    sameSet(direct(descendants), shown((one) => one.replyTo === post.id && isKept(one), place), thread.label)
    const whole = yield* get("threads", `${path}/context?with_hidden=true`)
    sameSet(direct(whole.body.descendants), shown(({ replyTo }) => replyTo === post.id, place), whole.label)
    for (const status of [...ancestors, ...whole.body.descendants]) sameRules(reader, status, whole.label)
    const seesAll = Groups.moderates(Groups.groupOf(model, post), me)
    sameSet(idsOf(likes.body), listed(model.likes.get(post.id)!, seesAll), likes.label)
    sameSet(idsOf(reacted.body), listed(Oracle.reactions(model, post.id).get("🎉") ?? [], seesAll), reacted.label)
  })

const checkStream = (story: Story, viewer: Viewer): void => {
  for (const word of wordsFor(story, viewer)) viewer.known.add(word)
  for (const { event, payload = "", stream } of viewer.stream?.received.splice(0) ?? []) {
    for (const word of wordsIn(payload)) {
      if (!viewer.known.has(word)) {
        throw new Leak(`${nameOf(story, viewer.id)} gets ${word} as ${event} in ${stream?.[0]}`)
      }
      count(story, `texts in the stream ${stream?.[0]}`)
    }
  }
}

/**
 * Returns the checks for a viewer: their stream, all posts by id, and `share` of the other places. What is wrong in one
 * of those usually stays so for many steps.
 */
export const checksOf = (story: Story, viewer: Viewer, share: number) => {
  const { model, people, random } = story
  checkStream(story, viewer)
  const reader = makeReader(story, viewer)
  const [person, group] = [random.pick(people), random.pick([...model.groups.values()])]
  const posts = reader.posts.filter(({ repostOf }) => repostOf === null)
  const personal = [home, list, search, forYou, favourites, others, suggestions, ownGroups]
  const places = [
    ...viewer.id === Groups.visitor
      ? []
      : [...personal, notifications, groupedNotifications, notificationRequests],
    files,
    publicTimeline,
    hashtag,
    profile(person.id),
    groupPosts(group),
    groupMembers(group),
    ...posts.length === 0 ? [] : [details(random.pick(posts))]
  ]
  return [byId, ...places.filter(() => random.chance(share))].map((check) => Effect.suspend(() => check(reader)))
}
