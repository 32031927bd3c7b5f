/** Tests the order and the limit of live events that wait at a front. */
import { assert, describe, it } from "@effect/vitest"
import { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import { kinds } from "@rookery/protocol/EventBatch"
import { Effect } from "effect"
import * as EventQueues from "../../../../src/features/streaming/channels/EventQueues.ts"
import * as People from "../../../../src/features/streaming/People.ts"

/** The people 1 to 3 are on the shards of the same numbers. A dispatch lasts until the test ends it. */
const setUp = () => {
  const people = People.make()
  for (const n of [1, 2, 3]) {
    People.beginEntering(people, { id: AccountId.make(BigInt(n)), no: LocalNo.make(n), shard: n })
  }
  const [dispatched, ends, overflows] = [[] as Array<string>, [] as Array<() => void>, [] as Array<number>]
  const enqueue = EventQueues.make({
    people,
    send: (byShard) =>
      Effect.callback((resume) => {
        const parts = [...byShard].map(([shard, events]) => `${shard}:${events.map((one) => one.postId).join()}`)
        dispatched.push(parts.join(" "))
        ends.push(() => resume(Effect.void))
      }),
    onOverflow: (shard) => overflows.push(shard),
    run: Effect.runFork
  })
  const post = (id: number, to: Array<number>) =>
    enqueue([{ kind: kinds.update, postId: BigInt(id), authorNo: 9, people: to }])
  return { dispatched, ends, overflows, post }
}

describe("the queues of live events", () => {
  it("send shards together, and hold back only those that are busy", () => {
    const { dispatched, ends, post } = setUp()
    post(7, [1, 2, 99])
    post(8, [1, 3])
    post(9, [1, 2])
    assert.deepStrictEqual(dispatched, ["1:7 2:7", "3:8"])
    ends[0]!()
    assert.deepStrictEqual(dispatched.slice(2), ["1:8,9 2:9"])
  })

  it("drop the events of a shard that is too far behind, and say so", () => {
    const { dispatched, ends, overflows, post } = setUp()
    let id = 0
    while (overflows.length === 0 && id < EventQueues.waitingWordsMax) post(id++, [1])
    post(id, [1])
    ends[0]!()
    assert.deepStrictEqual([overflows, dispatched], [[1], ["1:0", `1:${id}`]])
  })
})
