import { assert, describe, it } from "@effect/vitest"
import * as UnavailablePosts from "../../src/read/UnavailablePosts.ts"

const [post, repost, other] = [1n, 2n, 3n]

describe("posts of an unreachable datacenter", () => {
  it("are remembered beyond the retry interval, and forgotten as soon as they are available", () => {
    let now = 0
    const absent = UnavailablePosts.make(() => now)
    absent.record([post, other], [post])
    assert.deepStrictEqual([absent.has(post), absent.has(other)], [true, false])
    now = UnavailablePosts.retryMillis + 1
    assert.isTrue(absent.has(post))
    absent.record([post], [])
    assert.isFalse(absent.has(post))
    absent.record([post], [post])
    now += 10 * UnavailablePosts.retryMillis
    assert.isFalse(absent.has(post))
  })

  it("make their reposts unavailable too, if these are still read", () => {
    let now = 0
    const absent = UnavailablePosts.make(() => now)
    absent.recordRepost(repost, post)
    assert.isFalse(absent.has(repost), "the reposted post is available")
    absent.record([post], [post])
    absent.recordRepost(repost, post)
    assert.isTrue(absent.has(repost))
    for (let i = 0; i < 3; i++) {
      now += UnavailablePosts.retryMillis
      absent.record([post], [post])
    }
    assert.deepStrictEqual([absent.has(post), absent.has(repost)], [true, false], "nobody has read the repost since")
  })

  it("are remembered up to a maximum, and the oldest are forgotten first", () => {
    const absent = UnavailablePosts.make(() => 0)
    const ids = Array.from({ length: 5_000 }, (_, i) => BigInt(i))
    absent.record([], ids)
    assert.deepStrictEqual([absent.has(0n), absent.has(4_999n)], [false, true])
  })
})
