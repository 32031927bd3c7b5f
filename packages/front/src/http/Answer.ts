/** The answer of a route's handler. The body is sent unchanged. */

import type { Readable } from "node:stream"
import * as JsonText from "./json/JsonText.ts"

export type Body = string | Uint8Array

export interface Answer<B extends Body = Body> {
  readonly status: number
  readonly body: B
  /** `Link` header of a page. */
  readonly link?: string | undefined
  /** `Cache-Control`. Unless set, no cache may store the answer. */
  readonly cache?: string
  /** Content type; JSON unless set. */
  readonly type?: string
  /**
   * Sent instead of the body, as fast as the client reads it. If the size is not known, clients cannot show their
   * progress.
   */
  readonly stream?: { readonly size: number | undefined; readonly bytes: Readable }
  /** Whether only this answer uses the body. Its memory then returns to the pool after it is sent (BufferPool.ts). */
  readonly isPooled?: boolean
  /** More headers: name, value, name, value. */
  readonly headers?: ReadonlyArray<string>
}

export const json = <const A>(value: A, status = 200): Answer<JsonText.Text<A>> => ({
  status,
  body: JsonText.of(value)
})

/** For a body that is already rendered. */
export const bytes = <B extends Body>(body: B, link?: string): Answer<B> => ({ status: 200, body, link })

/** Like `bytes`, for a body that only this answer uses. */
export const page = <B extends Uint8Array>(body: B, link?: string): Answer<B> => ({
  status: 200,
  body,
  link,
  isPooled: true
})

export const text = (body: string, type = "text/plain; charset=utf-8"): Answer => ({ status: 200, body, type })

const partialHeader = "x-rookery-partial"

/** Says that the answer may lack something, because another datacenter did not answer. No cache may store it then. */
export const partial = <A extends Answer>(answer: A, lacksSome: boolean | undefined): Answer<A["body"]> => {
  if (lacksSome !== true || isPartial(answer)) return answer
  const { cache: _cache, ...rest }: Answer<A["body"]> = answer
  return { ...rest, headers: [...answer.headers ?? [], partialHeader, "true"] }
}

export const isPartial = ({ headers }: Answer): boolean => headers?.includes(partialHeader) === true
