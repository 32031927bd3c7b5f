/** Opens and reads the event channel of a front without the cluster. */
import * as EventBatch from "@rookery/protocol/EventBatch"
import { Effect } from "effect"
import * as SessionState from "../../src/session/SessionState.ts"
import * as SharedChannel from "../../src/session/SharedChannel.ts"

export const openChannel = (table: SessionState.SessionTable, front: string) =>
  SessionState.open(table, front, 1, SharedChannel.make())

/** Takes the events that wait in a channel. */
export const drain = ({ member, shared }: SessionState.Channel) =>
  Effect.sync(() => {
    const chunk = SharedChannel.take(shared, member, 0)
    return chunk === undefined ? [] : EventBatch.decode(chunk)
  })
