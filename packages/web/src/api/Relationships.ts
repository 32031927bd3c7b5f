/** Reads relations to people. Lists ask for many at the same time, so those of one moment share a request. */
import type { Api, Relationship } from "./Api.ts"

/** Most accounts that one request names. */
const idsMax = 40

interface Waiting {
  readonly id: string
  readonly resolve: (relationship: Relationship) => void
  readonly reject: (error: unknown) => void
}

const waiting = new WeakMap<Api, Array<Waiting>>()

const send = async (api: Api, asked: ReadonlyArray<Waiting>): Promise<void> => {
  try {
    const found = new Map(
      (await api.v1.accounts.relationships.fetch({ id: asked.map(({ id }) => id) })).map((one) => [one.id, one])
    )
    for (const { id, reject, resolve } of asked) {
      const relationship = found.get(id)
      if (relationship === undefined) reject(new Error(`there is no account ${id}`))
      else resolve(relationship)
    }
  } catch (error) {
    for (const { reject } of asked) reject(error)
  }
}

const sendAll = (api: Api): void => {
  const asked = waiting.get(api) ?? []
  waiting.delete(api)
  for (let at = 0; at < asked.length; at += idsMax) void send(api, asked.slice(at, at + idsMax))
}

export const readRelationship = (api: Api, id: string): Promise<Relationship> =>
  new Promise((resolve, reject) => {
    const one = { id, resolve, reject }
    const others = waiting.get(api)
    if (others !== undefined) return void others.push(one)
    waiting.set(api, [one])
    setTimeout(() => sendAll(api))
  })
