/** The header in which each message, request and answer names the splits that its sender knows (`KnownSplits.ts`). */
import { headers, type Msg, type MsgHdrs } from "@nats-io/transport-node"
import * as KnownSplits from "../split/KnownSplits.ts"

const name = "Rookery-Splits"

export interface SplitHeader {
  /** Options for sending. A site that was never split sends no header. */
  readonly options: () => { readonly headers?: MsgHdrs }
  /** Why a message of this datacenter must be refused. Undefined if it need not. */
  readonly conflictWith: (sender: string, message: Msg) => KnownSplits.Conflict | undefined
}

/** `known` returns the current `KnownSplits.textOf`. */
export const make = (own: string, known: () => string): SplitHeader => ({
  options: () => {
    const splits = known()
    if (splits === "") return {}
    const made = headers()
    made.set(name, splits)
    return { headers: made }
  },
  conflictWith: (sender, message) =>
    KnownSplits.conflictOf({ name: own, splits: known() }, { name: sender, splits: message.headers?.get(name) ?? "" })
})
