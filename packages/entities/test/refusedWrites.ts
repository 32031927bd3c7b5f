/** Writes to actors' state that the compiler must refuse outside their folders. `npm run check` compiles it; nothing runs it. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import type { ReadonlyFollowerCache } from "../src/author/FollowerCache.ts"
import type { ReadonlyTimelineMemory } from "../src/userTimeline/TimelineMemory.ts"

declare const memory: ReadonlyTimelineMemory
declare const followerCache: ReadonlyFollowerCache
declare const author: AccountId

const shard = memory.shards.get(0)!
const resident = shard.byNo.get(1)!

// @ts-expect-error: read-only
memory.shards.delete(0)
// @ts-expect-error: read-only
shard.byNo.clear()
// @ts-expect-error: read-only
shard.tagReaders.get("tag")!.add(1)
// @ts-expect-error: read-only
shard.sessions.channels.get("front")!.shared.pending.pop()
// @ts-expect-error: read-only
shard.sessions.delivered.clear()
// @ts-expect-error: read-only
TimelineWindow.clear(resident.window)
// @ts-expect-error: read-only
resident.window.length = 0
// @ts-expect-error: read-only
resident.dirty = false
// @ts-expect-error: read-only
resident.hidden[0] = 1
// @ts-expect-error: read-only
resident.followees!.fill(0)
// @ts-expect-error: read-only
FollowerSet.remove(followerCache.peek(author)!.followers, 0, 1)
