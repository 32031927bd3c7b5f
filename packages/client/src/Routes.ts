/** The types of a route's input and result, derived from those of the OpenAPI document. */
import type { paths } from "./Api.ts"

export type Method = "get" | "post" | "put" | "patch" | "delete"

type Operation<M extends Method, P extends keyof paths> = NonNullable<paths[P][M]>

/** The paths that have this method. */
export type PathOf<M extends Method> = { [P in keyof paths]: paths[P][M] extends object ? P : never }[keyof paths]

type Success<O> = O extends { responses: infer R } ? R[keyof R & (200 | 201 | 202 | 206)] : never

type JsonOf<R> = R extends { content: { "application/json": infer Json } } ? Json : never

/** The JSON of a successful response. A route that sends something else, such as a ZIP file, gives its `Response`. */
export type Result<M extends Method, P extends keyof paths> = [JsonOf<Success<Operation<M, P>>>] extends [never]
  ? Response
  : JsonOf<Success<Operation<M, P>>>

type HasLink<R> = R extends { headers: { Link?: infer Link } } ? unknown extends Link ? never : true : never

/** The paths whose response has a `Link` header. */
export type PagedPath = {
  [P in PathOf<"get">]: true extends HasLink<Success<Operation<"get", P>>> ? P : never
}[PathOf<"get">]

/** The paged paths whose pages are arrays. */
export type ListPath = { [P in PagedPath]: Result<"get", P> extends Array<unknown> ? P : never }[PagedPath]

export type Item<P extends ListPath> = Result<"get", P> extends Array<infer One> ? One : never

type TakesKey<O> = O extends { parameters: { header?: infer H } }
  ? [NonNullable<H>] extends [never] ? false : "Idempotency-Key" extends keyof NonNullable<H> ? true : false
  : false

/** The paths whose `POST` takes an `Idempotency-Key`. */
export type KeyedPath = { [P in PathOf<"post">]: TakesKey<Operation<"post", P>> extends true ? P : never }[
  PathOf<"post">
]

type ValuesOf<T> = T[keyof T]

export type Body<M extends Method, P extends keyof paths> = Operation<M, P> extends { requestBody?: infer B }
  ? NonNullable<B> extends { content: infer C } ? ValuesOf<C> : never
  : never

type BodyInput<M extends Method, P extends keyof paths> = Operation<M, P> extends { requestBody: object }
  ? { body: Body<M, P> }
  : { body?: Body<M, P> }

type ParameterInput<O> = O extends { parameters: infer All } ? Pick<All, keyof All & ("path" | "query")> : never

export interface CallOptions {
  /** Cancels the request and its retries. */
  signal?: AbortSignal
}

export interface KeyOptions {
  /** Random by default. Pass your own if your program may repeat the call, as after a crash. */
  idempotencyKey?: string
}

export type Input<M extends Method, P extends keyof paths> =
  & ParameterInput<Operation<M, P>>
  & BodyInput<M, P>
  & CallOptions
  & ([M, P] extends ["post", KeyedPath] ? KeyOptions : unknown)

/** The input may be left out if none of its fields is required. */
export type Arguments<M extends Method, P extends keyof paths> = object extends Input<M, P> ? [input?: Input<M, P>]
  : [input: Input<M, P>]

export type Call<M extends Method> = <P extends PathOf<M>>(path: P, ...input: Arguments<M, P>) => Promise<Result<M, P>>
