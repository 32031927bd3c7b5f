/** How the sample people use the public API. */
import { setTimeout } from "node:timers/promises"

/** The fields of answers that are used here. Each answer has some of them. */
export interface Answer {
  readonly id: string
  readonly access_token: string
  readonly url: string | null
  readonly card: object | null
  readonly poll: { readonly id: string }
}

/** Throws if the server refuses. */
export type Call = <A = Answer>(method: string, path: string, token: string | undefined, body?: object) => Promise<A>

const requestMillisMax = 60_000

/** The server has answered with an error. */
export class Refusal extends Error {}

export const formOf = (fields: Readonly<Record<string, string | Buffer | File | undefined>>): FormData => {
  const form = new FormData()
  for (const [name, value] of Object.entries(fields)) {
    if (value !== undefined) form.set(name, Buffer.isBuffer(value) ? new Blob([new Uint8Array(value)]) : value)
  }
  return form
}

/** Follows no redirect. */
export const send = async (method: string, address: string, init: RequestInit): Promise<string> => {
  const signal = AbortSignal.timeout(requestMillisMax)
  const answer = await fetch(address, { ...init, method, redirect: "manual", signal })
  const text = await answer.text()
  if (answer.status < 400) return text
  throw new Refusal(`${method} ${new URL(address).pathname}: ${answer.status} ${text.slice(0, 200)}`)
}

export const makeCall = (url: string): Call => async (method, path, token, body) => {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` }
  const init = body === undefined || body instanceof FormData
    ? { headers, body: body ?? null }
    : { headers: { ...headers, "content-type": "application/json" }, body: JSON.stringify(body) }
  return JSON.parse(await send(method, url + path, init)) as never
}

/** Waits for the server's background work. */
export const until = async (what: string, isDone: () => Promise<boolean>): Promise<void> => {
  const end = performance.now() + requestMillisMax
  while (!await isDone()) {
    if (performance.now() > end) throw new Error(`${what} took more than ${requestMillisMax / 1_000} seconds`)
    await setTimeout(100)
  }
}
