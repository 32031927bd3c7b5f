/** Requests of the people in the hot data set. One is written as `GET v1/…`, without `/api/`, or with a whole path. */
import type { Person } from "./Names.ts"

export interface Answer {
  readonly headers: Headers
  /** JSON, or text. */
  readonly body: unknown
}

export const partsOf = (request: string): readonly [method: string, path: string] => {
  const [method, path] = request.split(" ") as [string, string]
  return [method, path.startsWith("/") ? path : `/api/${path}`]
}

/** Rejects unless the status is a success. Without a person, a visitor asks. */
export const open = async (base: string, by: Person | undefined, request: string, body?: object): Promise<Response> => {
  const [method, path] = partsOf(request)
  const response = await fetch(base + path, {
    method,
    headers: { ...by && { authorization: `Bearer ${by.token}` }, ...body && { "content-type": "application/json" } },
    ...body && { body: JSON.stringify(body) }
  })
  if (response.ok) return response
  throw new Error(`${by?.username ?? "a visitor"}: ${request}: ${response.status} ${await response.text()}`)
}

export const send = async (...request: Parameters<typeof open>): Promise<Answer> => {
  const response = await open(...request)
  const [{ headers }, text] = [response, await response.text()]
  return {
    headers,
    body: text !== "" && headers.get("content-type")?.includes("json") === true ? JSON.parse(text) : text
  }
}
