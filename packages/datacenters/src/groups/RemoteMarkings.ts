/**
 * Notifies members of an important post once this datacenter can show it. The marking travels in a replicated table, also
 * through a third datacenter, so it can arrive while the post's owner is cut off. Streams and push would then have nothing
 * to send.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import { hasRow } from "@rookery/store/db/Lookups"
import { int8s, operations } from "@rookery/store/db/Statement"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { ApplyListener } from "../gossip/ApplyListener.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import * as RemoteContents from "../posts/RemoteContents.ts"
import { remoteOwnerOf } from "../Topology.ts"

interface Marking {
  readonly id: bigint
  /** Null if nobody is left to notify: the marking has ended, is over a week old, or the group has no member here. */
  readonly post: PostId | null
  /** The version of the post's row, or 0 without a row. */
  readonly version: number
}

/** Markings in one round. Each may notify 1,000 people or more. */
const markingsMax = 100

const makeStore = (sql: SqlClient.SqlClient) =>
  operations("RemoteMarkings", {
    next: (after: bigint) => sql<Marking>`
      SELECT w.marking AS id, m.post_id AS post, coalesce((SELECT version FROM post_by_id(m.post_id)), 0) AS version
      FROM waiting_markings w LEFT JOIN important_posts m ON m.id = w.marking AND NOT m.ended
        AND m.created_at > now() - interval '7 days'
        AND ${sql.literal(hasRow("follows", "followee = m.group_id AND active AND NOT is_remote(follower)"))}
      WHERE w.marking > ${after} ORDER BY w.marking LIMIT ${markingsMax}`,
    drop: (ids: ReadonlyArray<bigint>) =>
      Effect.asVoid(sql`DELETE FROM waiting_markings WHERE marking = ANY(${int8s(ids)})`),
    notify: (id: bigint) =>
      Effect.asVoid(sql`
        WITH taken AS (DELETE FROM waiting_markings WHERE marking = ${id} RETURNING marking)
        SELECT 1 FROM taken JOIN important_posts m ON m.id = taken.marking AND NOT m.ended, notify_of_marking(m)`)
  })

export interface Deps {
  readonly context: GossipContext
  readonly listener: ApplyListener
  readonly contents: RemoteContents.Fetcher
  /** Called when the outbox has new rows. */
  readonly wake: () => void
}

/** A post with a row can be shown from a cached copy. For one without a row, fronts must reach the owner. */
const load = (
  { contents, context, listener }: Deps,
  id: PostId,
  version: number
): Effect.Effect<RemoteContents.Fetched> => {
  const owner = remoteOwnerOf(context, id)
  if (owner === undefined) return Effect.succeed("later")
  if (version > 0) return Effect.map(contents.fetch(owner, [{ id, version }]), ([fetched]) => fetched!)
  return RemoteContents.askOwner(context, listener, owner, [{ id, version }]).pipe(
    Effect.map((answer) => answer.contents.get(id) ?? (answer.later.has(id) ? "later" : "missing")),
    Effect.catch((error) =>
      Effect.as(Effect.logDebug("an important post is not available yet", error), "later" as const)
    )
  )
}

const job: Jobs.Job = {
  name: "remote-markings",
  everyMillis: 1_000,
  when: PendingWork.waitingMarkings,
  failure: "notifying of important posts from other datacenters failed; retrying"
}

/** Runs until the scope closes. */
export const start = Effect.fnUntraced(function*(deps: Deps) {
  const store = makeStore(yield* SqlClient.SqlClient)
  /** The cursor passes markings whose owner is unavailable, so that they do not hold up the others. */
  let after = 0n
  const round = Effect.gen(function*() {
    const markings = yield* store.next(after)
    const obsolete: Array<bigint> = []
    for (const { id, post, version } of markings) {
      const fetched = post === null ? "missing" : yield* load(deps, post, version)
      if (fetched === "missing") obsolete.push(id)
      else if (fetched !== "later") yield* Effect.map(store.notify(id), deps.wake)
    }
    if (obsolete.length > 0) yield* store.drop(obsolete)
    after = markings.length < markingsMax ? 0n : markings.at(-1)!.id
    return after === 0n ? undefined : Jobs.after(0)
  })
  yield* Jobs.singleton(job, round)
})
