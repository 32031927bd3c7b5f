/** The live lists of one client. They share a connection, hear of its writes, and take turns within a rate limit. */
import type { Send } from "../Transport.ts"
import * as Changes from "./Changes.ts"
import * as Connection from "./Connection.ts"
import type { Cause, Host, Member } from "./LiveList.ts"
import * as Notifications from "./Notifications.ts"

/** The server's limit. Further lists get no events, and only refresh. */
const watchMax = 30

/**
 * The size of a burst for each cause of a read, in minutes' worth of requests. A read waits while the lists are further
 * ahead of their average rate. With 30 requests a minute, they send at most 240 in five minutes, and a token may send 300.
 */
const burstMinutes: Readonly<Record<Cause, number>> = { time: 2, event: 2, write: 3, demand: Infinity }

const [pollMillisMin, pollMillisMax] = [100, 1_000]

const unique = (values: ReadonlyArray<string>): Array<string> => [...new Set(values)]

export const make = (send: Send, requestsPerMinute = 30) => {
  if (!(requestsPerMinute > 0)) throw new RangeError("liveRequestsPerMinute must be above 0")
  const members = new Set<Member>()
  /** Each request moves this time on by its share of a minute. */
  let usedUntil = 0
  let timer: ReturnType<typeof setTimeout> | undefined

  /** Starts the reads that are due. The stream is open before a list is read, so that nothing falls between the two. */
  const wake = (): void => {
    clearTimeout(timer)
    if (members.size === 0) return
    connection.update()
    if (!connection.isOpen()) return
    const now = Date.now()
    const waiting = [...members].map((member) => ({ member, ...member.due() })).sort((a, b) => a.at - b.at)
    for (const { at, cause, member } of waiting) {
      const isUnseen = cause === "time" && globalThis.document?.hidden
      if (at <= now && !isUnseen && usedUntil - now < burstMinutes[cause] * 60_000) member.read()
    }
    const next = Math.min(...waiting.flatMap(({ at }) => at > now ? [at - now] : []))
    timer = setTimeout(wake, Math.max(pollMillisMin, Math.min(next, pollMillisMax)))
  }

  const connection = Connection.make(send, {
    wanted: () => {
      // The latest lists are the most likely to be on the screen.
      const streams = [...members].reverse().flatMap(({ stream }) => stream() ?? []).filter((one) => one !== "home")
      return {
        "watch[]": unique([Notifications.stream, ...streams]).slice(0, watchMax),
        "supported_types[]": unique([...members].flatMap(({ types }) => types))
      }
    },
    reconnectsMax: () => Math.max(...[...members].map(({ options }) => options.reconnectsMax)),
    onOpen: (isResumed) => members.forEach((member) => member.onOpen(isResumed)),
    onHealth: () => {
      members.forEach((member) => member.publish())
      wake()
    },
    onEvent: (event) => {
      const change = Changes.afterEvent(event)
      const isNotification = event.name === "notification"
      for (const member of members) {
        if (isNotification) queueMicrotask(() => member.options.onNotification?.(JSON.parse(event.data)))
        if (isNotification || !member.apply(event)) member.onChange(change, "event")
      }
      wake()
    }
  })

  const revive = (): void => connection.health().state === "live" ? wake() : connection.start()

  const host: Host = {
    send: (method, route, sent) => {
      const now = Date.now()
      usedUntil = Math.min(Math.max(usedUntil, now) + 60_000 / requestsPerMinute, now + 5 * 60_000)
      return send(method, route, sent)
    },
    health: connection.health,
    join: (member) => {
      members.add(member)
      if (members.size === 1) globalThis.addEventListener?.("online", revive)
      if (members.size === 1 || connection.health().state === "failed") connection.start()
      wake()
    },
    leave: (member) => {
      members.delete(member)
      if (members.size > 0) return
      clearTimeout(timer)
      globalThis.removeEventListener?.("online", revive)
      connection.stop()
    },
    revive,
    wake
  }

  return {
    host,
    onWrite: (change: Changes.Change): void => {
      members.forEach((member) => member.onChange(change, "write"))
      wake()
    }
  }
}
