/** Links in memory, on which a test can stop or delay each channel between two datacenters while the others go on. */
import { LinkDown, Links } from "@rookery/datacenters/links/DatacenterLinks"
import { Effect, Latch, Layer, Stream } from "effect"
import * as Network from "./Network.ts"

/**
 * `toAll` and `toOne` are the two consumers of gossip: posts and profiles, and blocks, follows, likes and messages. `poll`
 * is the heartbeat that starts the regular copy of tables, and `tables` are the requests for their rows.
 */
export const names = ["toAll", "toOne", "poll", "tables", "repair", "fetch"]

const channelsOfRequests = {
  "table-changes": "tables",
  "digest": "repair",
  "shared-digest": "repair",
  "changed-posts": "repair",
  "poll-versions": "repair",
  "facts": "repair",
  "followed-posts": "repair",
  "content": "fetch",
  "post-states": "fetch"
}

const channelOf = (kind, data) =>
  kind === "table-positions"
    ? Buffer.from(data).includes("mayShare") ? "poll" : "tables"
    : channelsOfRequests[kind]

export const make = () => {
  const stopped = new Set()
  const isStopped = (from, to, channel) => stopped.has(`${from} ${to} ${channel}`)
  const delays = new Map()
  const delayOf = (from, to, channel) => delays.get(`${from} ${to} ${channel}`) ?? 0
  let resumed = Latch.makeUnsafe()
  const wake = () => {
    const waitedFor = resumed
    resumed = Latch.makeUnsafe()
    waitedFor.openUnsafe()
  }
  /** The consumer of each message, by its bytes. */
  const consumers = new Map()
  const keyOf = (data) => Buffer.from(data).toString("base64")
  /** Each request that got through: who asked whom, and what. */
  const requests = []

  /** A message that is held is not acknowledged, so it comes again each second. Those repeats are left out. */
  const receive = (links, origin) =>
    Stream.suspend(() => {
      const held = new Set()
      const hold = Effect.fnUntraced(function*(message) {
        const key = keyOf(message.data)
        const channel = [origin, links.own, consumers.get(key)]
        if (held.has(key)) return []
        held.add(key)
        if (delayOf(...channel) > 0) yield* Effect.sleep(delayOf(...channel))
        while (isStopped(...channel)) yield* resumed.await
        held.delete(key)
        return [message]
      })
      return Stream.flattenIterable(
        Stream.mapEffect(links.receive(origin), hold, { concurrency: "unbounded", unordered: true })
      )
    })

  const wrap = (links) => ({
    ...links,
    send: (messages) =>
      Effect.suspend(() => {
        for (const { data, to } of messages) consumers.set(keyOf(data), to._tag === "All" ? "toAll" : "toOne")
        return links.send(messages)
      }),
    receive: (origin) => receive(links, origin),
    ask: (to, kind, data, millis) =>
      Effect.suspend(() => {
        const channel = channelOf(kind, data)
        const timeout = Effect.fail(new LinkDown({ datacenter: to, reason: "timeout" }))
        if (isStopped(to, links.own, channel)) return timeout
        requests.push({ asker: links.own, to, kind, channel })
        const [answer, delay] = [links.ask(to, kind, data, millis), delayOf(to, links.own, channel)]
        if (delay === 0) return answer
        // The answer is delayed, not the request, so that it is out of date when it arrives.
        return Effect.timeoutOrElse(Effect.tap(answer, Effect.sleep(delay)), {
          duration: millis,
          orElse: () => timeout
        })
      })
  })

  return {
    requests,
    /** The option `network` of a deployment. */
    network: (datacenters) => {
      const network = Network.inMemory(datacenters)
      const links = (own) => Layer.provide(Layer.effect(Links, Effect.map(Links, wrap)), network.links(own))
      return Effect.succeed({ ...network, links })
    },
    /** Keeps the data of `from` from reaching `to` on these channels. */
    stop: (from, to, ...channels) => channels.forEach((channel) => stopped.add(`${from} ${to} ${channel}`)),
    /** Makes the data of `from` reach `to` so much later on one channel. */
    delay: (from, to, channel, millis) => void delays.set(`${from} ${to} ${channel}`, millis),
    /** Ends stops and delays. */
    resume: (from, to, ...channels) => {
      for (const channel of channels) for (const all of [stopped, delays]) all.delete(`${from} ${to} ${channel}`)
      wake()
    },
    resumeAll: () => {
      stopped.clear()
      delays.clear()
      wake()
    }
  }
}
