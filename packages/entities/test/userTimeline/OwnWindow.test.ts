import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { defaults } from "../../src/Settings.ts"
import * as OwnWindow from "../../src/userTimeline/OwnWindow.ts"
import * as ShardWindows from "../../src/userTimeline/ShardWindows.ts"
import * as UserTimelineState from "../../src/userTimeline/UserTimelineState.ts"

const [shardNo, readerNo, otherNo] = [3, 1, 5]

/** The runner has no clients of actors, so it cannot send a message. */
const scene = (isHere: boolean) => {
  const shard = ShardWindows.make(shardNo, undefined)
  const resident = UserTimelineState.make(readerNo, 1n, 8, 0)
  const followees = Uint32Array.of(readerNo, otherNo)
  UserTimelineState.mergeLoaded(resident, { followees, hidden: new Uint32Array(0), entries: [], floor: 0n, tags: [] })
  UserTimelineState.deliver(resident, 0, 7, otherNo)
  shard.byNo.set(readerNo, resident)
  const runner = {
    settings: defaults,
    shards: new Map([[shardNo, shard]]),
    loader: {},
    directory: { holdsLock: (one) => isHere && one === shardNo }
  }
  return { runner, resident }
}

const change = { readerNo, followVersion: 1 }
const changes = {
  unfollow: (runner) =>
    OwnWindow.changeFollow(runner, shardNo, { ...change, followeeNo: otherNo, followee: 5n, following: false }),
  mute: (runner) =>
    OwnWindow.changeRelation(runner, shardNo, {
      ...change,
      otherNo,
      other: 5n,
      following: true,
      hidden: true,
      hiddenMillis: null
    })
}

describe.each(Object.entries(changes))("a UserTimeline's own %s", (_, apply) => {
  it.effect("changes its window without a message", () =>
    Effect.gen(function*() {
      const { resident, runner } = scene(true)
      yield* apply(runner)
      assert.deepStrictEqual([resident.followVersion, resident.window.length], [1, 0])
    }))

  it.effect("fails once the shard is leaving, so that the caller repeats it at the next owner", () =>
    Effect.gen(function*() {
      const { resident, runner } = scene(false)
      assert.strictEqual((yield* Effect.flip(apply(runner)))._tag, "Unavailable")
      assert.deepStrictEqual([resident.followVersion, resident.window.length], [0, 1])
    }))

  it.effect("succeeds on a shard that hosts no windows yet", () => apply({ ...scene(true).runner, shards: new Map() }))
})
