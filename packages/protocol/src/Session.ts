/**
 * Messages of the Session actor, which knows the fronts where one person has open streams. Its entity id is the
 * account's id in decimal.
 *
 * The connections are in a table in the runner's memory, one for each shard. Events do not go through this actor: each
 * front has one stream to each shard (`TimelineShard.Events`). So a connected person costs only a table row, and no
 * actor in memory. Fronts send most connects and disconnects in an envelope (`Publisher.ConnectAll`).
 */
import { LocalNo } from "@rookery/domain/ids/Ids"
import { Schema } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { Unavailable } from "./Errors.ts"

/**
 * Says that a person has at least one connection on `front`. After the answer, the front receives the person's events.
 * Idempotent. The connection is forgotten when the front's event stream ends.
 */
export const Connect = Rpc.make("Connect", {
  payload: { accountNo: LocalNo, front: Schema.String },
  error: Unavailable
})

/** Says that the person's last connection on `front` closed. Idempotent. */
export const Disconnect = Rpc.make("Disconnect", {
  payload: { accountNo: LocalNo, front: Schema.String },
  error: Unavailable
})

export const Session = Entity.make("Session", [Connect, Disconnect])
  .annotate(ClusterSchema.ClientTracingEnabled, false)
