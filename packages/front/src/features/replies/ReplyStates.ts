/**
 * Adds to the viewer states what the rules of a thread mean for the viewer. A first post has its rules with it. A reply
 * tells them only where a route has looked its thread up, so that timelines never do.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as ReplyRules from "@rookery/domain/replies/ReplyRules"
import { Effect } from "effect"
import type { None } from "../../http/json/Mismatches.ts"
import { audienceOf, type Hydrated, type Hydration } from "../../read/Hydration.ts"
import type { Relations } from "../../read/Relationships.ts"
import { extend } from "../../read/ViewerState.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import type { Account } from "../auth/Identity.ts"
import type { StatusMismatches } from "../posts/PostSchemas.ts"
import type { Thread, Threads } from "./Threads.ts"

/** Whether the status of a post may depend on rules for replies. */
export const hasRules = (threads: Threads, { group, rendered, thread }: Hydrated): boolean =>
  thread !== undefined || rendered.replyChoices !== undefined ||
  (group !== undefined && rendered.replyToAuthor === null && threads.mayBeLocked(rendered.id))

const never = (): boolean => false

const replierOf = Effect.fnUntraced(
  function*({ blocksAndMutes, follows }: Relations, viewer: Account | undefined, threads: ReadonlyArray<Thread>) {
    if (viewer === undefined) return { id: undefined, follows: never, moderates: never }
    const groups = [
      ...new Set(
        threads.flatMap(({ choices, lockedBy }) =>
          lockedBy ?? (choices?.policy === "everybody" ? [] : choices?.group ?? [])
        )
      )
    ]
    const moderated: ReadonlyArray<AccountId> = groups.length === 0
      ? []
      : yield* WithoutDatabase.orElse(follows.moderatedAmong(viewer.id, groups), [])
    const replier: ReplyRules.Replier = {
      id: viewer.id,
      follows: threads.some(({ choices }) => choices?.policy === "followers")
        ? yield* blocksAndMutes.followees(viewer.id)
        : never,
      moderates: (group) => moderated.includes(group)
    }
    return replier
  }
)

type Posts = Pick<Hydration, "posts">

/** Most hidden replies outside groups that one answer looks up, mostly in the cache. */
const lookedUpMax = 40

/** Those of the last hidden replies to others' posts that anybody may read. */
const openAmongHidden = Effect.fnUntraced(
  function*(hydration: Posts | undefined, posts: ReadonlyArray<Hydrated>, viewer: AccountId | undefined) {
    const ids = posts.flatMap(({ group, rendered: { replyChoices } }) =>
      group === undefined && replyChoices?.author !== viewer ? replyChoices?.hidden.toReversed() ?? [] : []
    ).slice(0, lookedUpMax)
    const found = hydration === undefined || ids.length === 0
      ? []
      : yield* WithoutDatabase.orElse(hydration.posts(ids), [])
    return new Set(found.flatMap((one) => one !== undefined && Audience.isOpen(audienceOf(one)) ? one.rendered.id : []))
  }
)

/** Only the author gets all ids of hidden replies, since some are not public. Those in a group have its readers. */
const keysOf = (
  { group, rendered }: Hydrated,
  thread: Thread,
  replier: ReplyRules.Replier,
  open: ReadonlySet<PostId>
) => {
  const hidden = rendered.replyChoices?.hidden ?? []
  const inThread = ReplyRules.hiddenIn(thread)
  const isOwn = rendered.replyChoices?.author === replier.id
  const own = isOwn ? hidden : []
  const folded = isOwn ? [] : hidden.filter((id) => group !== undefined || open.has(id))
  return {
    reply_refusal: ReplyRules.refusalOf(thread, replier),
    thread_locked: thread.lockedBy !== undefined || undefined,
    reply_hidden: (inThread !== "unknown" && inThread.includes(rendered.id)) || undefined,
    hidden_reply_ids: own.length === 0 ? undefined : own.map(String),
    folded_reply_ids: folded.length === 0 ? undefined : folded.map(String)
  }
}

type _Checked = None<StatusMismatches<ReturnType<typeof keysOf>>>

export const addTo = (
  others: ViewerStates,
  threads: Threads,
  relations: Relations,
  hydration?: Posts
): ViewerStates => {
  const isRuled = (item: Hydrated): boolean => hasRules(threads, item.inner ?? item)
  return {
    of: (viewer, items, committed) =>
      !items.some(isRuled) ? others.of(viewer, items, committed) : Effect.gen(function*() {
        const states = new Map(yield* others.of(viewer, items, committed))
        // A post may be on a page twice, with its repost.
        const unique = new Map(items.filter(isRuled).map((item) => [(item.inner ?? item).rendered.id, item]))
        const posts = [...unique.values()].map((item) => item.inner ?? item)
          .filter((post) => !Audience.isMessage(audienceOf(post)))
        const locks = yield* threads.locksAmong(
          posts.flatMap(({ group, rendered, thread }) => thread === undefined && group !== undefined ? rendered.id : [])
        )
        const found = posts.map(({ rendered, thread }) =>
          thread ?? { choices: rendered.replyChoices, lockedBy: locks.get(rendered.id) }
        )
        const replier = yield* replierOf(relations, viewer, found)
        const open = yield* openAmongHidden(hydration, posts, viewer?.id)
        posts.forEach((post, i) => {
          const keys = JSON.stringify(keysOf(post, found[i]!, replier, open)).slice(1, -1)
          if (keys !== "") extend(states, post.rendered.id, { fills: { keys: () => `,${keys}` } })
        })
        return states
      })
  }
}
