/** `make` of release 0.4, which asked other datacenters itself. */
import { Effect } from "effect"
import type { ActorLists } from "../src/ActorLists.ts"
import * as Lists from "../src/FollowLists.ts"
import type { FolloweesElsewhere } from "../src/RemoteFollowees.ts"
import * as RemoteLists from "../src/RemoteLists.ts"

/** @public */
export type { FollowLists } from "../src/FollowLists.ts"

/** @public */
export const make = (bytesMax: number, actors: ActorLists, elsewhere?: FolloweesElsewhere) =>
  Effect.flatMap(
    Lists.make(bytesMax, actors),
    (lists) =>
      elsewhere === undefined ? Effect.succeed(lists) : RemoteLists.complete(lists, RemoteLists.portOf(elsewhere))
  )
