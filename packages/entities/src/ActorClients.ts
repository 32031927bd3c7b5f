/** Clients that send messages to actors, and the directory that says on which shard an account is. */
import { Author } from "@rookery/protocol/Author"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { TimelineShard } from "@rookery/protocol/TimelineShard"
import { UserTimeline } from "@rookery/protocol/UserTimeline"
import { Effect } from "effect"

const makeActors = Effect.all({
  author: Author.client,
  timelineShard: TimelineShard.client,
  userTimeline: UserTimeline.client
})
export type Actors = Effect.Success<typeof makeActors>

export interface ActorClients {
  readonly directory: ShardDirectory.ShardDirectory
  readonly actors: Actors
}

export const make = Effect.all({ directory: ShardDirectory.make, actors: makeActors })
