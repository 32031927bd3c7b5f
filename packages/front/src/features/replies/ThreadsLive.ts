/** Makes the front's `Threads`. */
import * as Groups from "@rookery/domain/groups/Groups"
import * as GroupRefusals from "@rookery/domain/groups/Refusals"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import * as Refusals from "@rookery/domain/replies/Refusals"
import * as ReplyRules from "@rookery/domain/replies/ReplyRules"
import { type Locks, ThreadStore } from "@rookery/store/replies/ThreadStore"
import { Effect } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { Deps } from "../../Deps.ts"
import { forbidden, notFound, unavailable, withCode } from "../../http/Errors.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import * as RemotePosts from "../../read/RemotePosts.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import * as DeletedThreads from "./DeletedThreads.ts"
import type { Threads } from "./Threads.ts"

type Needs = Pick<Deps, "follows" | "hydration" | "remotePosts" | "tables">
type Store = ThreadStore["Service"]

/** Locks in memory, about 1 MB. A read of a group's older threads needs a query. */
const locksKept = 10_000

const noLocks: Locks = new Map()

const inSafetyMode = withCode(forbidden(Refusals.safetyMode), "safety_mode")

const rulesUnreachable = unavailable(
  "The datacenter that knows who may reply in this thread cannot be reached at the moment, try again shortly",
  1
)

const makeLocks = Effect.fnUntraced(function*({ tables }: Needs, store: Store) {
  const { current, reload } = yield* tables.watch(
    ["thread_locks"],
    Effect.map(store.newestLocks(locksKept), (locks) => ({
      locks,
      floor: locks.size < locksKept ? 0n : [...locks.keys()].at(-1)!
    }))
  )
  return {
    mayBeLocked: (id: PostId) => id < current().floor || current().locks.has(id),
    locksAmong: (ids: ReadonlyArray<PostId>) =>
      ids.some((id) => id < current().floor)
        ? WithoutDatabase.orElse(store.locksAmong(ids), current().locks)
        : Effect.succeed(current().locks),
    reloadLocks: reload
  }
})

/** A post never changes its thread. */
const makeFirstPostOf = Effect.fnUntraced(function*({ hydration }: Needs, store: Store) {
  const known = yield* LoadingCache.make<PostId, PostId>({
    bytesMax: 2 * 1024 * 1024,
    sizeOf: () => 100,
    millis: 3_600_000,
    missingMillis: () => 0,
    batchMax: 500,
    loadsMax: 2,
    load: store.firstPosts
  })
  const firstPostOfId: Threads["firstPostOfId"] = (id) =>
    Effect.map(
      WithoutDatabase.orElse(known.all([id]), []),
      ([first]) => first ?? hydration.owners.firstPostOf?.(id) ?? id
    )
  const firstPostOf: Threads["firstPostOf"] = ({ rendered: { id, replyToAuthor } }) =>
    replyToAuthor === null ? Effect.succeed(id) : firstPostOfId(id)
  return { firstPostOf, firstPostOfId }
})

/** Returns the checks of a draft. They read nothing from a cache that the commit would read from Postgres. */
const checksOf = ({ follows, hydration, remotePosts }: Needs, store: Store, firstPostOf: Threads["firstPostOf"]) => {
  const refusalIn = Effect.fnUntraced(function*(first: PostId, author: AccountId) {
    if (!remotePosts.isRemote(first)) hydration.dropPost(first)
    const [root] = yield* hydration.posts([first])
    if (root === undefined && hydration.isUnavailable(first)) return rulesUnreachable
    const choices = root?.rendered.replyChoices
    const lockedBy = (yield* store.locksAmong([first])).get(first)
    const group = lockedBy ?? root?.group?.row.id
    if (group !== undefined && (yield* follows.moderatedAmong(author, [group])).length > 0) return undefined
    const [relation] = choices?.policy === "followers" ? yield* follows.relations(author, [choices.author]) : []
    const refusal = ReplyRules.refusalOf(
      { choices, lockedBy },
      { id: author, follows: () => relation?.following === true, moderates: () => false }
    )
    if (refusal !== undefined) return withCode(forbidden(Refusals.texts[refusal]), `thread_${refusal}`)
    if (root === undefined) return undefined
    const { isBlocked, isKeptOut } = yield* store.barriers(author, root.author.row.id)
    if (isBlocked) return withCode(forbidden(Refusals.blocked), "thread_blocked")
    return isKeptOut ? inSafetyMode : undefined
  })

  const checkSafetyMode = Effect.fnUntraced(function*(author: AccountId, target: Hydrated | undefined) {
    if (target === undefined) return
    const { isKeptOut } = yield* store.barriers(author, target.author.row.id)
    if (isKeptOut) return yield* Effect.fail(inSafetyMode)
  })

  /** The commit knows no policy of a remote post, and its author only if it has a row, as the parent does. */
  const hasRemoteRules = (first: PostId, { rendered }: Hydrated): boolean =>
    remotePosts.isRemote(first) && (first !== rendered.id || rendered.replyChoices !== undefined)

  const checkReply = Effect.fnUntraced(function*(author: AccountId, draft: PostDraft, isOnlyRemote: boolean) {
    const [parent] = draft.replyTo === null ? [] : yield* hydration.posts([draft.replyTo])
    if (parent === undefined || ReplyRules.isExempt(audienceOf(parent), Audience.of(draft))) return
    const first = yield* firstPostOf(parent)
    if (isOnlyRemote && !hasRemoteRules(first, parent)) return
    const refusal = yield* refusalIn(first, author)
    if (refusal !== undefined) return yield* Effect.fail(refusal)
    if (!isOnlyRemote) yield* checkSafetyMode(author, parent)
  })

  const check: Threads["check"] = Effect.fnUntraced(function*(author, draft) {
    const quoted = Quotes.quotedBy(draft)
    if (quoted !== null) yield* checkSafetyMode(author, (yield* hydration.posts([quoted]))[0])
    if (draft.replyTo !== null) return yield* checkReply(author, draft, false)
    const group = Groups.of(draft)
    if (group !== null && (yield* store.isSuspended(group))) return yield* Effect.fail(notFound())
    if (group !== null && !(yield* store.mayStart(author, group))) {
      return yield* Effect.fail(withCode(forbidden(GroupRefusals.texts.onlyModerators), "moderators_start_threads"))
    }
  })
  const checkRemote: Threads["check"] = (author, draft) =>
    remotePosts === RemotePosts.none ? Effect.void : checkReply(author, draft, true)
  return { check, checkRemote }
}

export const make = Effect.fnUntraced(function*(deps: Needs) {
  const store = yield* ThreadStore
  const locks = yield* makeLocks(deps, store)
  const { firstPostOf, firstPostOfId } = yield* makeFirstPostOf(deps, store)
  const hiddenBelowDeleted = yield* DeletedThreads.make(deps, store)
  const threads: Threads = {
    ...locks,
    ...checksOf(deps, store, firstPostOf),
    firstPostOf,
    firstPostOfId,
    of: Effect.fnUntraced(function*(item: Hydrated) {
      const id = yield* firstPostOf(item)
      const [root] = id === item.rendered.id ? [item] : yield* WithoutDatabase.orElse(deps.hydration.posts([id]), [])
      const choices = root?.rendered.replyChoices
      const lockedBy = ((root ?? item).group === undefined ? noLocks : yield* locks.locksAmong([id])).get(id)
      if (root === undefined) {
        return {
          choices,
          lockedBy,
          hidden: deps.hydration.isUnavailable(id) ? "unknown" as const : yield* hiddenBelowDeleted(id)
        }
      }
      return choices === undefined && lockedBy === undefined ? undefined : { choices, lockedBy }
    })
  }
  return threads
})
