/**
 * Adds to the viewer states what the rules of a thread mean for the viewer. A first post has its rules with it. A reply
 * tells them only where a route has looked its thread up, so that timelines never do.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import * as Audience from "@rookery/domain/internal/posts/Audience"
import * as ReplyRules from "@rookery/domain/internal/replies/ReplyRules"
import { Effect } from "effect"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import type { Relations } from "../../read/Relationships.ts"
import { extend } from "../../read/ViewerState.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import type { Account } from "../auth/Identity.ts"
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

/** Only the author gets the ids of the hidden replies, since some of them are not public. */
const keysOf = ({ rendered }: Hydrated, thread: Thread, replier: ReplyRules.Replier) => {
  const own = rendered.replyChoices?.author === replier.id ? rendered.replyChoices?.hidden ?? [] : []
  return {
    reply_refusal: ReplyRules.refusalOf(thread, replier),
    thread_locked: thread.lockedBy !== undefined || undefined,
    reply_hidden: thread.choices?.hidden.includes(rendered.id) === true || undefined,
    hidden_reply_ids: own.length === 0 ? undefined : own.map(String)
  }
}

export const addTo = (others: ViewerStates, threads: Threads, relations: Relations): ViewerStates => {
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
        posts.forEach((post, i) => {
          const keys = JSON.stringify(keysOf(post, found[i]!, replier)).slice(1, -1)
          if (keys !== "") extend(states, post.rendered.id, { fills: { keys: () => `,${keys}` } })
        })
        return states
      })
  }
}
