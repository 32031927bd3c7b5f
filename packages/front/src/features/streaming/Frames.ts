/**
 * Events in the form in which streams receive them. Each frame is encoded once for each format, however many clients
 * get it.
 */
import type { Hydrated } from "../../read/Hydration.ts"
import * as Presentation from "../../read/Presentation.ts"
import type { ViewerStateByPost } from "../../read/ViewerState.ts"
import * as QuirkResponses from "../phoneApps/QuirkResponses.ts"
import type { Quirks } from "../phoneApps/Quirks.ts"
import * as StreamNames from "./StreamNames.ts"

export type EventName =
  | "update"
  | "status.update"
  | "status.reactions"
  | "delete"
  | "notification"
  | "conversation"
  | "filters_changed"
  | "notifications_changed"
  | "account_changed"
  | "interactions_changed"
  | "profile_changed"
  | "announcement"
  | "announcement.reaction"
  | "announcement.delete"

export interface Frame {
  readonly event: EventName
  /** JSON in one line, or only an id. Undefined for the events whose names end in `_changed`. */
  readonly payload: string | undefined
  readonly encoded: Map<string, Buffer>
}

export const make = (event: EventName, payload: string | undefined): Frame => ({ event, payload, encoded: new Map() })

/** A frame with a whole status. */
export const status = (event: "update" | "status.update", item: Hydrated, viewerStates: ViewerStateByPost): Frame =>
  make(event, Presentation.one(item, viewerStates).toString("utf8"))

/** A frame for a deleted post. It contains only the id. */
export const deleted = (id: bigint): Frame => make("delete", String(id))

/** Says that the person's filters changed, so that the client reads them again. It has no content. */
export const filtersChanged: Frame = make("filters_changed", undefined)

/** Says that the person's notifications changed in another way than by a new one. It has no content. */
export const notificationsChanged: Frame = make("notifications_changed", undefined)

/** Tells the web app that the person changed something on another device. It has no content. */
export const accountChanged: Frame = make("account_changed", undefined)

/** Takes the place of `accountChanged` after a like, a repost or a vote, which change little. */
export const interactionsChanged: Frame = make("interactions_changed", undefined)

/** Tells the web app that somebody has edited the profile or the pins that it shows. It has no content. */
export const profileChanged: Frame = make("profile_changed", undefined)

const variants = new WeakMap<Frame, Map<Quirks, Frame>>()

/** Returns the frame for a phone app. All streams of that app share it. */
export const withQuirks = (frame: Frame, quirks: Quirks): Frame => {
  const byApp = variants.get(frame) ?? new Map<Quirks, Frame>()
  const known = byApp.get(quirks)
  if (known !== undefined) return known
  const payload = QuirkResponses.rewritten(quirks, frame.payload ?? "")
  const variant = payload === undefined ? frame : make(frame.event, payload)
  variants.set(frame, byApp.set(quirks, variant))
  return variant
}

const once = (frame: Frame, key: string, encode: () => Buffer): Buffer => {
  const known = frame.encoded.get(key)
  if (known !== undefined) return known
  const bytes = encode()
  frame.encoded.set(key, bytes)
  return bytes
}

/** Puts the header of a whole, unmasked text message before the text (RFC 6455, section 5.2). */
const withHeader = (text: string): Buffer => {
  const length = Buffer.byteLength(text)
  const headerBytes = length < 126 ? 2 : length < 65_536 ? 4 : 10
  const bytes = Buffer.allocUnsafe(headerBytes + length)
  bytes[0] = 0x81
  bytes[1] = headerBytes === 2 ? length : headerBytes === 4 ? 126 : 127
  if (headerBytes === 4) bytes.writeUInt16BE(length, 2)
  if (headerBytes === 10) bytes.writeBigUInt64BE(BigInt(length), 2)
  bytes.write(text, headerBytes)
  return bytes
}

/** Returns the frame as a WebSocket message for `stream`, as it goes over the connection. */
export const wireMessage = (frame: Frame, stream: string): Buffer =>
  once(frame, stream, () => {
    const payload = frame.payload === undefined ? "" : `,"payload":${JSON.stringify(frame.payload)}`
    return withHeader(`{"stream":${JSON.stringify(StreamNames.wireName(stream))},"event":"${frame.event}"${payload}}`)
  })

/** Returns the frame as a WebSocket message for `stream`, without the header. */
export const message = (frame: Frame, stream: string): Buffer => {
  const bytes = wireMessage(frame, stream)
  return bytes.subarray(bytes[1]! < 126 ? 2 : bytes[1] === 126 ? 4 : 10)
}

/**
 * Browsers ignore server-sent events without data, so Mastodon sends `undefined`. Some clients parse the data as JSON
 * before they look at the event's name, so an event that they do not know must have valid JSON.
 */
const dataOf = ({ event, payload }: Frame): string => payload ?? (event === "filters_changed" ? "undefined" : "{}")

/** Returns the frame as a server-sent event. */
export const serverSent = (frame: Frame): Buffer =>
  once(frame, "", () => Buffer.from(`event: ${frame.event}\ndata: ${dataOf(frame)}\n\n`))

/** Returns the frame as an event of `/api/x/stream`, from one of the further streams that it watches. */
export const watched = (frame: Frame, stream: string): Buffer =>
  once(frame, `watched ${stream}`, () => Buffer.from(`event: watched\ndata: ${message(frame, stream).toString()}\n\n`))

export const heartbeat = ":thump\n"

export const pong = JSON.stringify({ event: "pong" })

export const error = (message: string): string => JSON.stringify({ error: message, status: 400 })
