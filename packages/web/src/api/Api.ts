/**
 * The types of the API, derived from those of the OpenAPI document, which `npm run check` generates. Browsers call the
 * API over HTTP, the renderer on the server inside its process (`server/PublicApi.ts`).
 */
import type { components, paths } from "@rookery/client/Api"
import type { mastodon } from "masto"

/** masto renames keys in this way. */
export type CamelCase<Name> = Name extends `_${string}` | `${string}:${string}` ? Name
  : Name extends `${infer First}_${infer Rest}` ? `${First}${Capitalize<CamelCase<Rest>>}`
  : Name

/** JSON as masto's serializer hands it over. It also renames the keys of maps, such as `custom`. */
export type Received<Json> = Json extends Array<infer Item> ? Array<Received<Item>>
  : Json extends object ? { readonly [Name in keyof Json as CamelCase<Name>]: Received<Json[Name]> }
  : Json

/** Parameters as masto's serializer takes them. It adds the brackets of a list, and leaves out what is undefined. */
type Sent<Json> = Json extends Array<infer Item> ? ReadonlyArray<Sent<Item>>
  : Json extends Blob ? Json
  : Json extends object ? {
      readonly [Name in keyof Json as CamelCase<Name extends `${infer List}[]` ? List : Name>]:
        | Sent<Json[Name]>
        | (undefined extends Json[Name] ? undefined : never)
    }
  : Json

export type Entity<Name extends keyof components["schemas"]> = Received<components["schemas"][Name]>

/** A path with `{}` for each parameter. The document names a parameter, and a caller's template has any string. */
type Pattern<Path> = Path extends `${infer First}/${infer Rest}` ? `${Pattern<First>}/${Pattern<Rest>}`
  : string extends Path ? "{}"
  : Path extends `{${string}}` ? "{}"
  : Path & string

type Paths = paths & components["pathItems"]

type Routes = { [Path in keyof Paths as Pattern<Path>]: Paths[Path] }

export type Method = "DELETE" | "GET" | "PATCH" | "POST" | "PUT"

type Operation<M extends Method, Path> = Pattern<Path> extends infer Key extends keyof Routes
  ? Routes[Key] extends Record<Lowercase<M>, infer Found> ? Found : never
  : never

/** The methods that a path has. An unknown path has none. */
export type MethodOf<Path> = { [M in Method]: [Operation<M, Path>] extends [never] ? never : M }[Method]

type Content<Message> = Message extends { content: infer Types } ? Types[keyof Types] : never

type Success<O> = O extends { responses: infer All } ? Content<All[keyof All & (200 | 201 | 202)]> : never

/** The body of a successful response, with the server's keys. Unknown if there is no such route. */
export type Json<M extends Method, Path> = [Operation<M, Path>] extends [never] ? unknown : Success<Operation<M, Path>>

/** The body of a successful response, with masto's keys. */
export type Result<M extends Method, Path> = Received<Json<M, Path>>

type Input<O> = O extends { parameters: { query?: infer Query }; requestBody?: infer Body }
  ? [Content<Body> | NonNullable<Query>] extends [never] ? Record<string, never>
  : Content<Body> | NonNullable<Query>
  : never

/** The query or the body of a request, with masto's keys. */
export type Params<M extends Method, Path> = Sent<Input<Operation<M, Path>>>

export interface Answer<Data> {
  readonly headers: Headers
  readonly data: Data
}

type Arguments<P> = Record<string, never> extends P ? [params?: P, meta?: { readonly requestInit: RequestInit }]
  : [params: P, meta?: { readonly requestInit: RequestInit }]

interface Call<M extends Method, Path> {
  (...request: Arguments<Params<M, Path>>): Promise<Result<M, Path>>
  readonly $raw: (...request: Arguments<Params<M, Path>>) => Promise<Answer<Result<M, Path>>>
}

interface ListCall<Path> {
  (...request: Arguments<Params<"GET", Path>>): mastodon.Paginator<Result<"GET", Path>>
  readonly $raw: Call<"GET", Path>["$raw"]
}

interface Actions {
  readonly fetch: "GET"
  readonly list: "GET"
  readonly create: "POST"
  readonly update: "PUT"
  readonly remove: "DELETE"
}

/** The method that masto sends when the last segment of a path is called, as in `.follow()`. */
type MethodOfVerb<Name> = Name extends "lookup" | "verify_credentials" ? "GET"
  : Name extends "update_credentials" ? "PATCH"
  : "POST"

type FirstSegment<Path> = Path extends `${infer First}/${string}` ? First : Path

/** masto's proxy at the path `Base`. `Rest` has the paths below it. A property cannot have a hyphen, so it is selected. */
type Proxy<Base extends string, Rest extends string> =
  & {
    readonly [Name in keyof Actions as Actions[Name] extends MethodOf<Base> ? Name : never]: Name extends "list"
      ? ListCall<Base>
      : Call<Actions[Name], Base>
  }
  & {
    readonly [Name in FirstSegment<Rest> as Name extends "{}" | `${string}-${string}` ? "$select" : CamelCase<Name>]:
      Name extends "{}" ? (id: string) => Child<Base, Rest, Name>
        : Name extends `${string}-${string}` ? (name: Name) => Child<Base, Rest, Name>
        : Child<Base, Rest, Name> & Verb<MethodOfVerb<Name>, `${Base}/${Name}`>
  }

type Below<Path, Base extends string> = Path extends `${Base}/${infer Rest}` ? Rest : never

type Child<Base extends string, Rest, Name extends string> = Proxy<`${Base}/${Name}`, Below<Rest, Name>>

type Verb<M extends Method, Path> = M extends MethodOf<Path> ? Call<M, Path> : unknown

/** masto calls any path, so its client gets the types of our routes in place of Mastodon's. */
export type Api = Proxy<"/api", Below<keyof Routes, "/api">>

export type Account = Entity<"Account">
export type Post = Entity<"Status">
export type Relationship = Entity<"Relationship">
export type Instance = Entity<"Instance">
export type Picture = Entity<"MediaAttachment">
export type Thread = Result<"GET", "/api/v1/statuses/{id}/context">
export type SearchResults = Entity<"SearchResults">
export type List = Entity<"List">
export type Conversation = Entity<"Conversation">
export type Filter = Entity<"Filter">
export type Suggestion = Entity<"ExplainedSuggestion">
