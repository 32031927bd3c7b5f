/**
 * Chooses who likes which post, without repeats, and tracks each like: whether it was acknowledged, and whether its
 * notification arrived at the recipient's socket.
 */
import * as Histogram from "../harness/Histogram.ts"

export interface Pair {
  readonly liker: string
  readonly post: string
}

/** Returns pairs in an order that never repeats a liker or a recipient twice in a row. */
export const pairs = (likers: ReadonlyArray<string>, posts: ReadonlyArray<string>) => {
  let i = 0
  return (): Pair | undefined => {
    const round = Math.floor(i / likers.length)
    if (round >= posts.length) return undefined
    const at = i++ % likers.length
    return { liker: likers[at]!, post: posts[(round + at * 7_919) % posts.length]! }
  }
}

/** Results of one step, in milliseconds. */
export interface Seen {
  readonly acknowledged: Histogram.Histogram
  /** Time since the like was due. */
  readonly fromDue: Histogram.Histogram
  /** Time since the start of the transaction that created the notification. */
  readonly fromDurable: Histogram.Histogram
  failed: number
  frames: number
  framesInTime: number
}

export const nothingSeen = (): Seen => ({
  acknowledged: Histogram.make(),
  fromDue: Histogram.make(),
  fromDurable: Histogram.make(),
  failed: 0,
  frames: 0,
  framesInTime: 0
})

/** In a frame, the notification is a string with escaped quotes. */
const account = /\\"account\\":\{\\"id\\":\\"(\d+)\\"/
const status = /\\"status\\":\{\\"id\\":\\"(\d+)\\"/
const createdAt = /\\"created_at\\":\\"([^\\]+)\\"/

/** Tracks likes whose notification has not arrived yet. Counts notifications that arrived twice or without a like. */
export const makeLedger = () => {
  const sent = new Map<string, number>()
  let strange = 0
  return {
    /** Call it before sending the like, since the notification may arrive before the answer. */
    send: ({ liker, post }: Pair, at: number) => void sent.set(`${liker} ${post}`, at),
    refuse: ({ liker, post }: Pair) => void sent.delete(`${liker} ${post}`),
    /** Records a received frame. Only likes due after `from` count. Frames that arrive before `to` are in time. */
    take: (frame: Buffer, seen: Seen, from: number, to: number): void => {
      const text = frame.toString("latin1")
      const key = `${account.exec(text)?.[1]} ${status.exec(text)?.[1]}`
      const at = sent.get(key)
      if (at === undefined) {
        strange++
        return
      }
      sent.delete(key)
      if (at < from) return
      const now = performance.now()
      seen.frames++
      if (now < to) seen.framesInTime++
      Histogram.record(seen.fromDue, now - at)
      Histogram.record(seen.fromDurable, performance.timeOrigin + now - Date.parse(createdAt.exec(text)?.[1] ?? ""))
    },
    missing: () => sent.size,
    strange: () => strange
  }
}
export type Ledger = ReturnType<typeof makeLedger>
