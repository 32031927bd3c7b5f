/**
 * The cursor of a reader of `/api/x/stream`: the position up to which it has seen all events, and the events before it
 * that are still pending. An event is pending while the datacenter that has its content is unreachable. The client
 * stores the cursor as one text, so any front can continue. Later versions may add fields after a `~`, and pending
 * events of other kinds. Both are ignored.
 */
import { type Position, type StreamEventKind, streamEventKinds } from "@rookery/store/streaming/StreamEventStore"

export interface PendingEvent {
  readonly kind: StreamEventKind
  /** Id of the post or notification. */
  readonly id: bigint
}

export interface Cursor {
  readonly position: Position
  /** At most {@link pendingMax}, oldest first. */
  readonly pending: ReadonlyArray<PendingEvent>
}

/** Maximum number of pending events. Later events wait for them, since the text must fit into a header. */
export const pendingMax = 128

const kinds: ReadonlyArray<number> = Object.values(streamEventKinds)

export const encode = ({ pending, position: { id, kind, millis, transaction } }: Cursor): string =>
  `${transaction}-${kind}-${id}-${millis}${pending.map((one) => `.${one.kind}-${one.id}`).join("")}`

const pattern =
  /^([0-9]{1,18})-([0-9]{1,3})-([0-9]{1,19})-([0-9]{1,15})((?:\.[0-9]{1,3}-[0-9]{1,19})*)(?:~[\w.~-]{0,1000})?$/

const pendingEventOf = (text: string): PendingEvent => {
  const [kind, id] = text.split("-")
  return { kind: Number(kind) as StreamEventKind, id: BigInt(id!) }
}

/** Parses a cursor. Returns undefined for a text that no version makes. */
export const decode = (text: string): Cursor | undefined => {
  const parts = pattern.exec(text)
  if (parts === null) return undefined
  const pendingTexts = parts[5]!.split(".").slice(1)
  if (pendingTexts.length > pendingMax) return undefined
  const pending = pendingTexts.map(pendingEventOf).filter(({ kind }) => kinds.includes(kind))
  const position = {
    transaction: BigInt(parts[1]!),
    kind: Number(parts[2]),
    id: BigInt(parts[3]!),
    millis: Number(parts[4])
  }
  return { position, pending }
}
