/** What one kind of live list supplies. All else is the same for every kind. */
import type * as Transport from "../Transport.ts"
import type { ServerEvent } from "./Connection.ts"

/** One read of a list, which may take several requests. */
export interface Reading {
  readonly get: (route: string, sent?: Transport.Sent) => Promise<Transport.Received>
  readonly pageSize: number
  readonly itemsMax: number
  /** Whether the reader has written or reloaded since the last read. */
  readonly isAfterWrite: boolean
  /** Whether a response so far may lack items, since a datacenter did not answer. */
  isPartial: boolean
  /** Set it to get the next read sooner than usual. */
  isUnsettled: boolean
}

/** `Data` is never changed in place. */
export interface Source<Data, View> {
  readonly empty: Data
  /** Returns the list as the server has it now. It is as long as the reader has scrolled in `old`. */
  readonly read: (old: Data, reading: Reading) => Promise<Data>
  readonly readMore: (old: Data, reading: Reading) => Promise<Data>
  readonly viewOf: (data: Data, itemsMax: number) => View & { readonly hasMore: boolean }
  /** The stream with the list's events. Undefined until a read has found the id that it needs. */
  readonly streamOf: (data: Data) => string | undefined
  /** Returns the change that an event of that stream makes. Without one, the event makes the list stale. */
  readonly changeOf?: (event: ServerEvent, data: Data, itemsMax: number) => ((data: Data) => Data) | undefined
  /** The types of notifications that the stream sends only if it is asked for them. */
  readonly types?: ReadonlyArray<string>
}
