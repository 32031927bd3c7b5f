/** The replies of the threads on a group's page, by the rules of each thread's own page (ThreadPages.ts). */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { GroupReply } from "@rookery/store/groups/GroupStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import { visiting } from "../../read/Relationships.ts"
import type { Account } from "../auth/Identity.ts"
import * as Counts from "../Counts.ts"
import { within } from "../replies/Threads.ts"

export type Needs = Pick<Deps, "groups" | "reader" | "remotePosts">

/** Most replies of one thread that are read. */
export const repliesMax = 500
export const latestMax = 2

/** Requests to other datacenters that one page has under way. */
const requestsAtOnce = 10

/** Of a reply that has no row here, only its place is known. */
type Reply = Pick<GroupReply, "id" | "parent"> & Partial<GroupReply>

export interface Summary {
  readonly first: Hydrated
  /** The replies that the viewer sees, at any depth. Both lists have the oldest first. */
  readonly ids: ReadonlyArray<PostId>
  readonly latest: ReadonlyArray<Hydrated>
  /** There may be more replies than `ids`. */
  readonly isCut: boolean
}

/** Returns the replies, newest first, without hidden ones and those below them. The viewer keeps their own. */
const withoutHidden = ({ rendered }: Hydrated, replies: Iterable<Reply>, viewer: Account | undefined): Array<Reply> => {
  const hidden = new Set(rendered.replyChoices?.hidden)
  const isKept = ({ author, id }: Reply): boolean => !hidden.has(id) || (viewer !== undefined && author === viewer.id)
  const children = Map.groupBy([...replies].filter(isKept), ({ parent }) => parent)
  const found = [...children.get(rendered.id) ?? []]
  for (const { id } of found) found.push(...children.get(id) ?? [])
  return found.sort((a, b) => a.id < b.id ? 1 : -1)
}

const noBranches = { replies: [], next: null, isCut: false }

/** The group's datacenter has a row for each of its posts. A sparse one asks the owner of the first post. */
const atOwner = ({ reader, remotePosts }: Needs, group: AccountId, { author, rendered }: Hydrated) =>
  !remotePosts.isRemote(group) ? Effect.succeed({ ...noBranches, isPartial: false }) : Effect.map(
    reader.owners.thread(
      rendered.post,
      { ancestorsMax: 1, branches: { author: author.row.id, from: 0n, size: repliesMax } },
      { ancestors: [], branches: noBranches }
    ),
    ({ isPartial, value }) => ({ ...value.branches ?? noBranches, isPartial })
  )

/** `firsts` are first posts of the group that the viewer may see. */
export const of = Effect.fnUntraced(
  function*(deps: Needs, group: AccountId, viewer: Account | undefined, firsts: ReadonlyArray<Hydrated>) {
    const threads = firsts.map(({ rendered }) => rendered.id)
    const [rows, remote] = yield* Effect.all([
      threads.length === 0
        ? Effect.succeed([])
        : deps.groups.store.replies({ group, viewer: viewer?.id, threads, size: repliesMax + 1 }),
      Effect.forEach(firsts, (first) => atOwner(deps, group, first), { concurrency: requestsAtOnce })
    ], { concurrency: 2 })
    const local = Map.groupBy(rows, ({ thread }) => thread)
    const found = firsts.map((first, i) => {
      const [here, there] = [local.get(first.rendered.id) ?? [], remote[i]!]
      const all = new Map<PostId, Reply>([...there.replies, ...here].map((reply) => [reply.id, reply]))
      const replies = withoutHidden(first, all.values(), viewer).filter(({ isVisible }) => isVisible !== false)
      const isCut = all.size > repliesMax || there.isCut || there.next !== null
      return { first, replies: replies.slice(0, repliesMax), isCut }
    })

    const each = Counts.checkedOfEach(found.filter(({ replies }) => replies.length > 0).length)
    const checked = found.flatMap(({ replies }) => replies.slice(0, each).map(({ id }) => id))
    const items = yield* deps.reader.visible(visiting(viewer, group), checked, "offered", "thread")
    const shown = new Map(items.filter((one) => one.group?.row.id === group).map((one) => [one.rendered.id, one]))
    const summaries = found.map(({ first, isCut, replies }): Summary => {
      const ids = replies.filter(({ id, isVisible }, i) => i < each ? shown.has(id) : isVisible === true)
        .map(({ id }) => id).reverse()
      const choices = first.rendered.replyChoices
      // Only a hidden reply needs the rules of its thread, to tell its author so.
      const marked = (item: Hydrated): Hydrated =>
        choices?.hidden.includes(item.rendered.id) === true ? within({ choices, lockedBy: undefined }, item) : item
      return {
        first,
        ids,
        latest: ids.flatMap((id) => shown.get(id) ?? []).slice(-latestMax).map(marked),
        isCut: isCut || replies.slice(each).some(({ isVisible }) => isVisible === undefined)
      }
    })
    return { summaries, isPartial: remote.some(({ isPartial }) => isPartial) }
  }
)
