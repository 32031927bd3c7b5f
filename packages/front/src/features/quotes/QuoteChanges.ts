/**
 * What changes of quotes invalidate. Their triggers also write outbox rows, which repeat this within about a second.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"

export const revoked = (deps: Pick<Deps, "bus" | "hydration">, quoted: PostId, quoting: PostId): Effect.Effect<void> =>
  Effect.suspend(() => {
    const ids = [quoted, quoting]
    for (const id of ids) deps.hydration.dropPost(id)
    return Invalidations.announce(deps, { _tag: "PostChanged", postIds: ids.map(String), by: [] })
  })
