/**
 * Which streams each client listens to, and which clients listen to each shared stream. StreamNames.ts makes the keys.
 */
import type { Client } from "./Client.ts"
import * as StreamNames from "./StreamNames.ts"

/** Clients by stream key. Personal streams are not in it: People.ts finds their clients. */
export type Subscriptions = Map<string, Set<Client>>

export const make = (): Subscriptions => new Map()

export const streamsOf = (client: Client): ReadonlyArray<string> =>
  typeof client.streams === "string" ? [client.streams] : client.streams

export const listens = (client: Client, key: string): boolean =>
  typeof client.streams === "string" ? client.streams === key : client.streams.includes(key)

const set = (client: Client, streams: ReadonlyArray<string>): void => {
  client.streams = streams.length === 1 ? streams[0]! : streams
}

/** Maximum number of streams of one client. */
const streamsMax = 32

/**
 * Adds a stream to a client. Returns false if the client has the maximum. Does nothing if it has the stream already.
 */
export const add = (table: Subscriptions, client: Client, key: string): boolean => {
  if (listens(client, key)) return true
  const streams = streamsOf(client)
  if (streams.length >= streamsMax) return false
  set(client, [...streams, key])
  if (StreamNames.isPersonal(key)) return true
  const listeners = table.get(key) ?? new Set<Client>()
  listeners.add(client)
  table.set(key, listeners)
  return true
}

const forget = (table: Subscriptions, client: Client, key: string): void => {
  const listeners = table.get(key)
  if (listeners?.delete(client) === true && listeners.size === 0) table.delete(key)
}

export const remove = (table: Subscriptions, client: Client, key: string): void => {
  set(client, streamsOf(client).filter((other) => other !== key))
  client.spellings?.delete(key)
  forget(table, client, key)
}

/** Removes a client that has disconnected. */
export const leave = (table: Subscriptions, client: Client): void => {
  for (const key of streamsOf(client)) forget(table, client, key)
}
