/** Performs one planned operation on an actor, then on the oracle. Then checks what the person must see at once. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import type { PostDraft } from "@rookery/domain/posts/Post"
import { storedPolicy } from "@rookery/domain/quotes/Quotes"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import * as Oracle from "@rookery/testkit/Oracle"
import { Effect } from "effect"
import type { Operation } from "./Plan.ts"
import { accountOf, changingPair, readPage, type Scenario, violated, withPair } from "./Scenario.ts"

type Of<Tag extends Operation["_tag"]> = Extract<Operation, { readonly _tag: Tag }>

export const newest = (limit: number): PageQuery => ({ maxId: undefined, sinceId: 0n, minId: 0n, limit })

/** The planned text. `people` are those whom it may mention. */
export const textOf = (
  { mentioned, post, tag }: Of<"Publish">,
  people: ReadonlyArray<{ readonly name: string }>
): string =>
  [`post ${post}`, ...(tag === null ? [] : [`#${tag}`]), ...(mentioned === null ? [] : [`@${people[mentioned]!.name}`])]
    .join(" ")

/** Adds the planned quote, policy and group to a draft. */
export const withQuote = (
  draft: PostDraft,
  { quotePolicy, visibility }: Of<"Publish">,
  quoteOf: PostId | null,
  group: bigint | null = null
): PostDraft =>
  PartsBlob.attach(
    draft,
    PartsBlob.ofJson({
      ...group !== null && { group: String(group) },
      quote: quoteOf?.toString() ?? null,
      quotePolicy: storedPolicy(quotePolicy, visibility)
    })
  )

const draftOf = (
  operation: Of<"Publish">,
  text: string,
  replyTo: PostId | null,
  repostOf: PostId | null
): PostDraft => ({
  text,
  mentions: TextTokens.namesOf(text, ""),
  spoiler: "",
  sensitive: false,
  visibility: operation.visibility,
  language: null,
  replyTo,
  repostOf
})

/** Returns the post with this number. Undefined if it was not created, for example a reply to a deleted post. */
const postOf = (scenario: Scenario, post: number | null): PostId | null | undefined =>
  post === null ? null : scenario.posts[post]

/**
 * Whether a reply, repost or quote is allowed depends on the relation between the two people, and for a reply on that
 * to the author of the thread. All take their locks in one order.
 */
const publish = (scenario: Scenario, operation: Of<"Publish">) =>
  Effect.suspend(() => {
    const by = scenario.people[operation.by]!
    const about = authorOf(scenario, operation.replyTo ?? operation.repostOf ?? operation.quoteOf)
    return [...new Set([about, threadAuthorOf(scenario, postOf(scenario, operation.replyTo))])]
      .flatMap((other) => other === undefined || other === by.id ? [] : other).sort((a, b) => Number(a - b))
      .reduce((inner, other) => withPair(scenario, by.id, other, inner), publishNow(scenario, operation))
  })

const threadAuthorOf = (scenario: Scenario, id: bigint | null | undefined): bigint | undefined => {
  const post = scenario.oracle.posts.get(id ?? 0n)
  return post && (threadAuthorOf(scenario, post.replyTo) ?? post.author)
}

const authorOf = (scenario: Scenario, post: number | null): bigint | undefined => {
  const id = postOf(scenario, post)
  return id === null || id === undefined ? undefined : scenario.oracle.posts.get(id)?.author
}

const publishNow = (scenario: Scenario, operation: Of<"Publish">) =>
  Effect.gen(function*() {
    const by = scenario.people[operation.by]!
    const replyTo = postOf(scenario, operation.replyTo)
    const repostOf = postOf(scenario, operation.repostOf)
    const quoteOf = postOf(scenario, operation.quoteOf)
    if (replyTo === undefined || repostOf === undefined || quoteOf === undefined) return
    const group = operation.group === null ? null : accountOf(scenario, operation.group).id
    const isForbidden = isQuoteForbidden(scenario, operation)
    const key = `${scenario.run}:${operation.post}`
    const draft = withQuote(
      draftOf(operation, repostOf === null ? textOf(operation, scenario.people) : "", replyTo, repostOf),
      operation,
      quoteOf,
      group
    )
    const post = yield* scenario.client.publish(by.id, key, draft)
    if (isForbidden) yield* violated("people quote only what they may", { by: by.id, quoteOf })
    if (isOutsider(scenario, operation)) yield* violated("only members post in a group", { by: by.id, group })
    // If the repost already exists, the actor returns the existing one.
    if (!scenario.oracle.posts.has(post.id)) {
      Oracle.publish(scenario.oracle, {
        ...post,
        repostOf,
        replyTo,
        quoteOf,
        group,
        quotePolicy: operation.quotePolicy
      })
    }
    scenario.posts[operation.post] = post.id
    if (operation.again) {
      const repeated = yield* scenario.client.publish(by.id, key, draft)
      if (repeated.id !== post.id) {
        yield* violated("a request key publishes only once", { key, first: post.id, second: repeated.id })
      }
    }
    // An older repost of the same post may hide a repost.
    if (repostOf !== null || isBeingDeleted(scenario, post.id) || !isShownTo(scenario, by.id, post.id)) return
    const page = yield* readPage(scenario, by, { ...newest(1), maxId: post.id + 1n })
    if (page[0]?.id !== post.id && !isBeingDeleted(scenario, post.id) && isShownTo(scenario, by.id, post.id)) {
      yield* violated("an author's post is in their own timeline at once (I6)", {
        by: by.id,
        post: post.id,
        page: page.map(({ id }) => id)
      })
    }
  }).pipe(
    Effect.catchTag("NotFound", (error) => {
      const missing = [operation.replyTo, operation.repostOf, operation.quoteOf].some((about) =>
        about !== null && isBeingDeleted(scenario, scenario.posts[about])
      )
      const about = authorOf(scenario, operation.replyTo ?? operation.repostOf)
      const isBarred = [about, threadAuthorOf(scenario, postOf(scenario, operation.replyTo))].some((other) =>
        other !== undefined && Oracle.isBlocked(scenario.oracle, scenario.people[operation.by]!.id, other)
      )
      return missing || isBarred || isOutsider(scenario, operation) || isQuoteForbidden(scenario, operation)
        ? Effect.void
        : Effect.fail(error)
    })
  )

const isOutsider = (scenario: Scenario, { by, group }: Of<"Publish">): boolean =>
  group !== null && !scenario.oracle.follows.get(scenario.people[by]!.id)!.has(accountOf(scenario, group).id)

const isQuoteForbidden = ({ oracle, people, posts }: Scenario, { by, quoteOf }: Of<"Publish">): boolean =>
  quoteOf !== null && !Oracle.mayQuote(oracle, people[by]!.id, oracle.posts.get(posts[quoteOf]!)!)

const revoke = (scenario: Scenario, operation: Of<"Revoke">) =>
  Effect.gen(function*() {
    const id = scenario.posts[operation.post]
    if (id === undefined) return
    if (yield* scenario.client.revoke(scenario.posts[operation.quoted]!, id)) Oracle.revoke(scenario.oracle, id)
    else if (!isBeingDeleted(scenario, id)) yield* violated("a quote can be revoked", { id })
  })

/** True if the post or its original is being deleted. */
const isBeingDeleted = (scenario: Scenario, id: bigint | undefined): boolean => {
  if (id === undefined || scenario.deleting.has(id)) return true
  const original = scenario.oracle.posts.get(id)?.repostOf ?? null
  return original !== null && scenario.deleting.has(original)
}

/** True if the post is in the reader's home timeline. */
const isShownTo = (scenario: Scenario, reader: bigint, id: bigint): boolean => {
  const post = scenario.oracle.posts.get(id)
  return post !== undefined && Oracle.isEntitled(scenario.oracle, reader, post)
}

const follow = (scenario: Scenario, { by, followee, following }: Of<"Follow">) => {
  const reader = scenario.people[by]!
  const other = accountOf(scenario, followee)
  const change = Effect.gen(function*() {
    yield* scenario.client.setFollow(reader.id, other.id, following)
    Oracle.setFollow(scenario.oracle, reader.id, other.id, following)
    if (!following) {
      for (const [id, author] of reader.seen) if (author === other.id) reader.seen.delete(id)
    }
  }).pipe(
    Effect.catchTag(
      "Refused",
      (error) => Oracle.isBlocked(scenario.oracle, reader.id, other.id) ? Effect.void : Effect.fail(error)
    )
  )
  return Effect.andThen(changingPair(scenario, reader.id, other.id, change), readPage(scenario, reader, newest(40)))
}

const followTag = (scenario: Scenario, { by, following, tag }: Of<"FollowTag">) =>
  Effect.gen(function*() {
    const reader = scenario.people[by]!
    yield* scenario.client.followTag(reader.id, tag, following)
    Oracle.setTag(scenario.oracle, reader.id, tag, following)
  })

const block = (scenario: Scenario, { blocked, by, other }: Of<"Block">) => {
  const [one, two] = [scenario.people[by]!, scenario.people[other]!]
  const change = Effect.andThen(
    scenario.client.setBlock(one.id, two.id, blocked),
    Effect.sync(() => Oracle.setBlock(scenario.oracle, one.id, two.id, blocked))
  )
  return Effect.andThen(
    changingPair(scenario, one.id, two.id, change),
    Effect.forEach([one, two], (reader) => readPage(scenario, reader, newest(40)), { discard: true })
  )
}

const mute = (scenario: Scenario, { by, muted, other }: Of<"Mute">) => {
  const [one, two] = [scenario.people[by]!, accountOf(scenario, other)]
  const change = Effect.andThen(
    scenario.client.setMute(one.id, two.id, muted),
    Effect.sync(() => Oracle.setMute(scenario.oracle, one.id, two.id, muted))
  )
  return Effect.andThen(changingPair(scenario, one.id, two.id, change), readPage(scenario, one, newest(40)))
}

/** A member of an exclusive list leaves the home timeline, and comes back later. */
const setListed = (scenario: Scenario, operation: Of<"List">) => {
  const owner = scenario.people[operation.by]!
  const other = accountOf(scenario, operation.other)
  const list = operation.exclusive ? owner.exclusiveList : owner.list
  const change = Effect.gen(function*() {
    yield* scenario.client.setListed(owner.id, list, other.id, operation.listed)
    Oracle.setListed(scenario.oracle, list, other.id, operation.listed)
  })
  return Effect.andThen(changingPair(scenario, owner.id, other.id, change), readPage(scenario, owner, newest(40)))
}

const remove = (scenario: Scenario, operation: Of<"Delete">) =>
  Effect.gen(function*() {
    const by = scenario.people[operation.by]!
    const id = scenario.posts[operation.post]
    if (id === undefined) return
    const mayBeGone = isBeingDeleted(scenario, id)
    scenario.deleting.add(id)
    yield* Effect.catchTag(
      scenario.client.remove(by.id, id),
      "NotFound",
      () => mayBeGone ? Effect.void : violated("a repeated deletion gets an answer", { id })
    )
    Oracle.remove(scenario.oracle, id)
    yield* readPage(scenario, by, { ...newest(5), maxId: id + 1n })
  })

const edit = (scenario: Scenario, operation: Of<"Edit">) =>
  Effect.gen(function*() {
    const id = scenario.posts[operation.post]
    if (id === undefined) return
    const change = { text: operation.text, spoiler: "", sensitive: false, language: null }
    const edited = yield* scenario.client.edit(scenario.people[operation.by]!.id, id, change)
    if (edited.text !== operation.text) yield* violated("an edit returns the new text", { id, text: edited.text })
    Oracle.edit(scenario.oracle, id, operation.text)
  })

const like = (scenario: Scenario, operation: Of<"Like">) =>
  Effect.gen(function*() {
    const id = scenario.posts[operation.post]
    if (id === undefined) return
    const by = scenario.people[operation.by]!
    const author = scenario.oracle.posts.get(id)!.author
    yield* withPair(
      scenario,
      by.id,
      author,
      Effect.gen(function*() {
        yield* scenario.client.setLike(by.id, id, operation.liked)
        // A front would refuse this like, and the database ignores it.
        if (operation.liked && Oracle.isBlocked(scenario.oracle, by.id, author)) return
        Oracle.setLike(scenario.oracle, by.id, id, operation.liked)
      })
    )
  }).pipe(
    Effect.catchTag(
      "NotFound",
      (error) => isBeingDeleted(scenario, scenario.posts[operation.post]) ? Effect.void : Effect.fail(error)
    )
  )

const setOverride = (scenario: Scenario, { by, override }: Of<"Override">) =>
  Effect.gen(function*() {
    const { id } = accountOf(scenario, by)
    yield* scenario.client.setOverride(id, override)
    scenario.overrides.set(id, override)
  })

/**
 * Makes a query for a page of the given kind, at a position in the timeline (0…1), or sometimes at an id that is not in
 * it.
 */
export const queryOf = (
  timeline: ReadonlyArray<bigint>,
  kind: Of<"Read">["kind"],
  limit: number,
  anchor: number
): PageQuery => {
  const at = timeline[Math.floor(anchor * timeline.length)]
  if (at === undefined || kind === "newest") return newest(limit)
  const id = anchor < 0.2 ? at + 1n : at
  switch (kind) {
    case "below":
      return { ...newest(limit), maxId: id }
    case "since":
      return { ...newest(limit), sinceId: id }
    case "above":
      return { ...newest(limit), minId: id }
  }
}

export const perform = (scenario: Scenario, operation: Operation) => {
  switch (operation._tag) {
    case "Publish":
      return publish(scenario, operation)
    case "Follow":
      return follow(scenario, operation)
    case "FollowTag":
      return followTag(scenario, operation)
    case "Block":
      return block(scenario, operation)
    case "Mute":
      return mute(scenario, operation)
    case "List":
      return setListed(scenario, operation)
    case "Delete":
      return remove(scenario, operation)
    case "Edit":
      return edit(scenario, operation)
    case "Revoke":
      return revoke(scenario, operation)
    case "Like":
      return like(scenario, operation)
    case "Override":
      return setOverride(scenario, operation)
    case "Read": {
      const reader = scenario.people[operation.by]!
      const timeline = Oracle.home(scenario.oracle, reader.id)
      return readPage(scenario, reader, queryOf(timeline, operation.kind, operation.limit, operation.anchor))
    }
  }
}
