/** A route of the API, and the request that its handler gets. */
import type { Role } from "@rookery/domain/accounts/Roles"
import type { RouteClass } from "@rookery/domain/admission/RequestLimits"
import type { StoreError } from "@rookery/store/StoreError"
import type { Effect } from "effect"
import type { IncomingHttpHeaders } from "node:http"
import type { Socket } from "node:net"
import type { Priority } from "../admission/Admission.ts"
import type { Provable } from "../admission/Proofs.ts"
import type { Account, Identity } from "../features/auth/Identity.ts"
import type { Answer } from "./Answer.ts"
import type { ApiError } from "./Errors.ts"
import type { Fields } from "./input/Fields.ts"
import type { Reader } from "./input/Input.ts"
import type { Spool, SpooledFile } from "./input/Spool.ts"
import type { FileNames, KindLimit } from "./input/Upload.ts"
import type { Holding } from "./json/JsonText.ts"
import type { Mismatches, Without } from "./json/Mismatches.ts"
import type { Answers, FileOutcome, JsonOf, Shape } from "./Output.ts"

export interface Request extends Provable {
  readonly method: string
  /** The path without the query and without a slash at the end. */
  readonly path: string
  /** The query as sent, without the question mark. */
  readonly rawQuery: string
  /** Decoded path parameters, in the pattern's order. */
  readonly params: ReadonlyArray<string>
  readonly headers: IncomingHttpHeaders
  /** Returns the client's address. It is a function, since few routes need it. */
  readonly address: () => string
  /** The other end of the connection: the client, or a proxy. */
  readonly peer?: Pick<Socket, "remoteAddress" | "remotePort">
  /** Whether the client has disconnected, so that nobody waits for the answer. */
  readonly isGone: () => boolean
  /** Fields of the query and the body. If both have a field, the body's value counts. */
  readonly fields: Fields
  /** Uploaded files by field name. Files that the route does not take are missing. Read them only until the handler ends. */
  readonly files: ReadonlyMap<string, Buffer>
  /** What the client calls each of `files`. */
  readonly fileNames?: ReadonlyMap<string, string> | undefined
  /** The file that the route's `spool` has taken. */
  readonly spooled?: SpooledFile | undefined
  readonly identity: Identity | undefined
  /** Whether the settings exempt the address or the account from limits. */
  readonly isExempt?: boolean
}

export type Answering<A extends Answer = Answer> = Effect.Effect<A, ApiError | StoreError>

export type Handler<A extends Answer = Answer> = (request: Request) => Answering<A>

/**
 * Who may call:
 * - `open`: anyone. A token is ignored.
 * - `optional`: anyone. A token, if sent, must be valid. A person's token must also cover `scope`.
 * - `token`: any valid token, also one that belongs to a program.
 * - `person`: a valid token of a person.
 */
export type Access =
  | { readonly kind: "open" }
  | {
    readonly kind: "optional" | "token" | "person"
    readonly scope: string | undefined
    readonly alsoAdmits?: Restricted
    /** Whether a server key that names no account may call a route of the kind `person`. */
    readonly admitsKeys?: boolean
  }

/**
 * Accounts that most routes refuse. `pending` ones wait for approval or confirmation, and `lockedOut` ones are
 * suspended or frozen.
 */
export type Restricted = "pending" | "lockedOut"

/** Lets such accounts use a route with their tokens. */
export const alsoFor = (accounts: Restricted) => <A extends Answer>(route: Route<A>): Route<A> =>
  route.access.kind === "open" ? route : { ...route, access: { ...route.access, alsoAdmits: accounts } }

export interface Route<A extends Answer = Answer> {
  /** The class that decides which rate limits apply. */
  readonly rateClass: RouteClass
  /** Another class for requests to exactly this URL. The handler must check that they deserve it. */
  readonly rateException?: { readonly url: string; readonly rateClass: RouteClass }
  /** Whether it is a cheap page that people need to log in or sign up. Strangers may open it more often. */
  readonly isEntrance?: true
  /** Decides which requests an overloaded front refuses first. */
  readonly priority: Priority
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE"
  /** Path with segments that begin with `:` as parameters. */
  readonly pattern: string
  readonly access: Access
  /** The lowest role that the handler accepts, for a route of the staff. */
  readonly role?: Role
  readonly handle: Handler<A>
  /**
   * Names of files that a multipart body may contain. The token must then be in the headers or the query, since we
   * check it before we read the body.
   */
  readonly files?: FileNames
  /** Sends some of these files to disk instead of memory. */
  readonly spool?: Spool
  readonly kindLimit?: KindLimit
  /** Can refuse a request before its token is checked and its files are read. Reads inside the process skip it. */
  readonly guard?: (headers: IncomingHttpHeaders) => Effect.Effect<void, ApiError | StoreError>
  /** For the OpenAPI document. A test fails for a route without it. */
  readonly doc?: RouteDoc
}

/** What the OpenAPI document needs besides the route's method, path, access, role and files. */
export interface RouteDoc<D extends Answers = Answers> {
  /** The first sentence is the title. */
  readonly summary: string
  /** The decoders that the handler calls. Names, types and limits of the request's fields come from their Schemas. */
  readonly input?: Reader | ReadonlyArray<Reader>
  /** Sentences about fields, files and parameters of the path, by name. */
  readonly fields?: Readonly<Record<string, string>>
  /** Files, and fields that are optional in their Schema because the handler has its own error for a missing one. */
  readonly required?: ReadonlyArray<string>
  /** Fields of a shared decoder that have no effect here. */
  readonly ignored?: ReadonlyArray<string>
  /** Sentences about headers of the request, by name. */
  readonly headers?: Readonly<Record<string, string>>
  readonly answer: D
  /** Sentences by status. Errors that follow from the access, the path and the input need none. */
  readonly errors?: Readonly<Record<number, string>>
  /** The body of the webhooks that this route makes. */
  readonly sends?: Shape
}

/** A route without its handler. Streams have only this, since they are served beside the router. */
export type Operation = Pick<Route, "access" | "doc" | "files" | "method" | "pattern" | "rateClass" | "role">

/** Returns the route with another rate limit class than the default for its method. */
export const withRateClass = <A extends Answer>(rateClass: RouteClass, route: Route<A>): Route<A> => ({
  ...route,
  rateClass
})

/**
 * Marks a route that people need most: log-in, posting, the home timeline and streams. An overloaded front refuses it
 * last.
 */
export const core = <A extends Answer>(route: Route<A>): Route<A> => ({ ...route, priority: "core" })

/**
 * Marks a route that people can miss for some minutes. An overloaded front refuses it first, and may answer with older
 * results.
 */
export const extra = <A extends Answer>(route: Route<A>): Route<A> => ({ ...route, priority: "extra" })

export const entrance = <A extends Answer>(route: Route<A>): Route<A> => ({ ...route, isEntrance: true })

/** Returns the route with files that it accepts. */
export const withFiles = <A extends Answer>(files: FileNames, route: Route<A>): Route<A> => ({ ...route, files })

type BodyMismatches<B, D> = B extends "" ? never
  : B extends Holding<infer A> ?
    [JsonOf<D>] extends [never] ? "the answer is not JSON" : `body${Mismatches<A, JsonOf<D>>}`
  : [Extract<D extends ReadonlyArray<infer One> ? One : D, FileOutcome>] extends [never] ? "the body has no type"
  : never

/** A description that compiles only if the answers `A` of a handler are exactly what it says. */
export type DocOf<A extends Answer, D extends Answers> = RouteDoc<D> & NoInfer<Without<BodyMismatches<A["body"], D>>>

export const documented = <A extends Answer, D extends Answers>(route: Route<A>, doc: DocOf<A, D>): Route => ({
  ...route,
  doc
})

export const open: Access = { kind: "open" }
export const optional = (scope?: string): Access => ({ kind: "optional", scope })
export const token = (scope?: string): Access => ({ kind: "token", scope })
export const person = (scope: string): Access => ({ kind: "person", scope })

/** Makes a route. Its rate limit class is `read` for GET and `write` for other methods. */
export const route = <A extends Answer>(
  method: Route["method"],
  pattern: string,
  access: Access,
  handle: Handler<A>
): Route<A> => ({
  rateClass: method === "GET" ? "read" : "write",
  priority: "normal",
  method,
  pattern,
  access,
  handle
})

/** Makes a route for people. The handler gets the caller's account. */
export const personal = <A extends Answer>(
  method: Route["method"],
  pattern: string,
  scope: string,
  handle: (request: Request, me: Account) => Answering<A>
): Route<A> => route(method, pattern, person(scope), (request) => handle(request, request.identity!.account!))
