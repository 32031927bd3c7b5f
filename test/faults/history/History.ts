/**
 * What clients saw during a fault. The state is a set of registers, such as the text of a post or one person's like.
 * Each register has one writer, who repeats a write until it is acknowledged. All times are milliseconds of one clock.
 */

/** The value of a register before its first write, and after a deletion or an undo. */
export const absent = "absent"

export interface Period {
  readonly from: number
  readonly to: number
}

/** A read, or a write from its first attempt to its acknowledgement. */
export interface Operation extends Period {
  readonly person: string
  readonly key: string
  readonly value: string
}

export interface Write extends Operation {
  /** Whether the writer too has to wait for a delivery, as for the posts of a newly followed author. */
  readonly isDeferred?: boolean
  /** The live events that the write causes. */
  readonly events?: ReadonlyArray<{ readonly person: string; readonly stream: string; readonly name: string }>
  /** The recipients of these events who are in another cell than the writer. */
  readonly remotePeople?: ReadonlyArray<string>
}

export interface LiveEvent {
  readonly name: string
  readonly key: string
  readonly value: string
  readonly at: number
}

export interface Connection {
  readonly person: string
  readonly stream: string
  readonly openedAt: number
  readonly events: Array<LiveEvent>
  closeCode?: number
}

export interface History {
  /** The writes of each register are in their order. */
  readonly writes: Array<Write>
  readonly reads: Array<Operation>
  readonly connections: Array<Connection>
  /** When NATS was down or slow. */
  readonly busOutages: Array<Period>
}

export const make = (): History => ({ writes: [], reads: [], connections: [], busOutages: [] })
