/** Tells whether another datacenter's stream was created anew, and so has lost the messages that were unread. */
import type { NatsConnection } from "@nats-io/transport-node"
import { Effect } from "effect"
import { LinkDown } from "../links/DatacenterLinks.ts"
import * as LinkNames from "./LinkNames.ts"

const answerMillisMax = 2_000

/**
 * A reader may ask only about its own consumers. They end with their stream, so their creation times identify it. In a
 * cluster, only a consumer's leader answers. A server that has restarted may report slightly different times, which costs
 * one needless scan when it gains or loses the lead.
 */
export const read = (connection: NatsConnection, origin: string, own: string): Effect.Effect<string, LinkDown> =>
  Effect.tryPromise({
    try: async () => {
      const times = LinkNames.consumers(own).map(async ({ name }) => {
        const call = LinkNames.api(origin, "INFO", name)
        const message = await connection.request(call, new Uint8Array(), { timeout: answerMillisMax })
        return message.json<{ readonly created?: string }>().created ?? "missing"
      })
      return (await Promise.all(times)).join(" ")
    },
    catch: () => new LinkDown({ datacenter: origin, reason: "timeout" })
  })
