/**
 * The WebSocket with a person's live events. masto's client does not say when it has connected again, and the app must
 * catch up then.
 */
import { ownKinds } from "@rookery/domain/notifications/Notification"
import { SerializerNativeImpl } from "masto/adapters/serializers/index.js"
import type { Post } from "../api/Api.ts"
import * as Backoff from "../api/Backoff.ts"
import type { LiveEvent } from "../api/Causes.ts"
import { busySeconds, waitAfter } from "../api/Errors.ts"
import { groupOf } from "../groups/Group.ts"
import { checkNetwork } from "../offline/Network.ts"
import { watchSilence } from "./Heartbeat.ts"

const supported = ownKinds.map((kind) => `&supported_types[]=${kind}`).join("")

const serializer = new SerializerNativeImpl()

const eventOf = (text: string): LiveEvent => {
  const { event, payload, stream = [] } = JSON.parse(text) as {
    readonly event?: string
    readonly payload?: string
    readonly stream?: ReadonlyArray<string>
  }
  // The id of a deleted post is too large for a number.
  const content = event === "delete" || payload === undefined ? payload : serializer.deserialize("json", payload)
  return { event, stream, payload: content } as LiveEvent
}

/** The group whose page is on the screen. Edits and deletions of its posts arrive like all others. */
interface Watcher {
  readonly id: string
  readonly onPost: (post: Post) => void
  /** Gets every event of its stream, after the rest of the app. */
  readonly onChange?: (event: LiveEvent) => void
  /** Runs whenever its stream begins, to load what was missed. */
  readonly onOpen: () => void
  /** Runs if the server refuses or ends the stream, as for somebody who was removed. */
  readonly onRefused: () => void
}

let watcher: Watcher | undefined
let current: WebSocket | undefined
let repeatCurrent: ((seconds: number) => void) | undefined

/** Loads what was missed once more after at least this time, unless a new connection does so earlier. */
export const catchUpLater = (seconds: number): void => repeatCurrent?.(seconds)

const tellWatched = (type: "subscribe" | "unsubscribe"): void => {
  if (watcher === undefined || current?.readyState !== WebSocket.OPEN) return
  current.send(JSON.stringify({ type, stream: "group", group: watcher.id }))
  if (type === "subscribe") watcher.onOpen()
}

/** Adds the stream of a group to the connection, in place of another group's, until the returned function is called. */
export const watchGroup = (next: Watcher): () => void => {
  tellWatched("unsubscribe")
  watcher = next
  tellWatched("subscribe")
  return () => {
    if (watcher !== next) return
    tellWatched("unsubscribe")
    watcher = undefined
  }
}

/** The last message for each stream. A new connection sends them all. */
const subscriptions = new Map<string, string>()

/** Subscribes to a stream with these fields, in place of the fields before. */
export const subscribe = (stream: string, fields: object): void => {
  const message = JSON.stringify({ type: "subscribe", stream, ...fields })
  if (subscriptions.get(stream) === message) return
  subscriptions.set(stream, message)
  if (current?.readyState === WebSocket.OPEN) current.send(message)
}

/** The code with which the server closes the socket of an ended login. */
const policyViolation = 1008

/** A partial home is read again so many times, which takes 2 to 4 minutes. A datacenter can be away for days. */
const partialRepeatsMax = 8

/**
 * Listens until the returned function is called. `loadMissed` loads what was missed before each connection. If it
 * fails, it is repeated with or without a connection: connecting again would cost a busy server more. It also runs if
 * no connection has opened after `openMillisMax`, since some proxies refuse WebSockets. It returns true if its
 * result was partial. `onRefused` runs if the server may have ended the login.
 */
export const listen = (
  token: string,
  loadMissed: (isRepeated: boolean) => Promise<unknown>,
  onEvent: (event: LiveEvent) => void,
  openMillisMax?: number,
  onRefused?: () => void
): () => void => {
  /** Ends the listeners of the current connection. */
  let connection: AbortController
  /** Connections that ended before they had caught up. */
  let failures = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  let repeatTimer: typeof timer
  let isStopped = false
  /** Repetitions of `loadMissed` since the connection began, or since it was last complete. */
  let repeats = 0
  const repeat = (seconds?: number): void => {
    clearTimeout(repeatTimer)
    if (!isStopped) repeatTimer = setTimeout(() => catchUp(repeats + 1), Backoff.millisAfter(repeats, seconds))
  }
  const catchUp = (attempt: number): void => {
    clearTimeout(repeatTimer)
    repeats = attempt
    loadMissed(attempt > 0).then((isPartial) => {
      failures = 0
      if (isPartial === true && attempt < partialRepeatsMax) repeat()
      else repeats = 0
    }, (error: unknown) => repeat(busySeconds(error) ?? waitAfter(error)))
  }
  repeatCurrent = repeat
  const openTimer = openMillisMax === undefined ? undefined : setTimeout(() => catchUp(0), openMillisMax)
  const receive = (event: LiveEvent): void => {
    // An error names neither an event nor its stream.
    if (event.event === undefined) watcher?.onRefused()
    else if (event.event !== "update" || !event.stream.includes("group")) onEvent(event)
    else if (groupOf(event.payload)?.id === watcher?.id) watcher?.onPost(event.payload)
    if (event.stream.includes("group")) watcher?.onChange?.(event)
  }
  const disconnect = (): void => {
    connection.abort()
    clearTimeout(timer)
    current?.close()
  }
  const reconnect = (): void => {
    disconnect()
    // The wait doubles only with every second attempt, or it would last far longer than a restart.
    timer = setTimeout(connect, Backoff.millisAfter(failures++ / 2))
  }
  const connect = (): void => {
    connection = new AbortController()
    const { signal } = connection
    const socket = current = new WebSocket(
      `${location.origin.replace(/^http/, "ws")}/api/v1/streaming?stream=user${supported}`,
      token
    )
    socket.addEventListener("open", () => {
      // Messages also come without a notification: from muted conversations, and from the person's other devices.
      socket.send(JSON.stringify({ type: "subscribe", stream: "direct" }))
      tellWatched("subscribe")
      for (const message of subscriptions.values()) socket.send(message)
      clearTimeout(openTimer)
      catchUp(0)
    }, { signal })
    socket.addEventListener("message", ({ data }) => receive(eventOf(String(data))), { signal })
    socket.addEventListener("close", ({ code }) => {
      reconnect()
      // Browsers hide why a connection has failed. So the 4th, 8th, 16th … failure in a row counts as a refusal.
      if (code === policyViolation || (failures >= 4 && Number.isInteger(Math.log2(failures)))) onRefused?.()
    }, { signal })
    watchSilence(socket, signal, () => {
      reconnect()
      checkNetwork()
    })
  }
  connect()
  return () => {
    isStopped = true
    clearTimeout(openTimer)
    clearTimeout(repeatTimer)
    disconnect()
  }
}
