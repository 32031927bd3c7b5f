/**
 * Describes what routes answer, for the OpenAPI document and for the compiler. No request runs these Schemas: handlers
 * write their JSON themselves, and `documented` compares its type with theirs.
 */
import { Schema } from "effect"
import { recordOf } from "./json/Records.ts"

declare const described: unique symbol

/**
 * A Schema for JSON of the type `A`, in which `undefined` stands for a missing key. Effect's own types would say the
 * same, with far more work for the compiler.
 */
export interface Shape<A = unknown> extends Schema.Top {
  readonly [described]?: [A]
}

/** The type of the JSON that a shape describes. */
export type TypeOf<S> = S extends { readonly [described]?: [infer A] } ? A : never

export type Fields = Readonly<Record<string, Shape>>

type OptionalKeys<F> = { [Key in keyof F]: undefined extends TypeOf<F[Key]> ? Key : never }[keyof F]

export type ObjectOf<F> =
  & { readonly [Key in Exclude<keyof F, OptionalKeys<F>>]: TypeOf<F[Key]> }
  & { readonly [Key in OptionalKeys<F>]?: TypeOf<F[Key]> }

export const Text: Shape<string> = Schema.String
export const Flag: Shape<boolean> = Schema.Boolean
export const Count: Shape<number> = Schema.Int
export const Decimal: Shape<number> = Schema.Finite
export const Null: Shape<null> = Schema.Null
export const Anything: Shape = Schema.Unknown

/** Ids are strings, since they exceed 2^53. */
export const Id: Shape<string> = Schema.String
export const Html: Shape<string> = Schema.String.annotate({ contentMediaType: "text/html" })
export const Url: Shape<string> = Schema.String.annotate({ format: "uri" })
export const Time: Shape<string> = Schema.String.annotate({ format: "date-time" })
export const Day: Shape<string> = Schema.String.annotate({ format: "date" })
export const Digits: Shape<string> = Schema.String.annotate({ description: "A number, as a string" })

export const oneOf = <const A extends string>(values: ReadonlyArray<A>): Shape<A> => Schema.Literals(values)
export const either = <S extends ReadonlyArray<Shape>>(...shapes: S): Shape<TypeOf<S[number]>> => Schema.Union(shapes)
export const orNull = <A>(shape: Shape<A>): Shape<A | null> => Schema.NullOr(shape)
export const list = <A>(item: Shape<A>): Shape<ReadonlyArray<A>> => Schema.Array(item)
export const object = <F extends Fields>(fields: F): Shape<ObjectOf<F>> => Schema.Struct<Fields>(fields)

/** An object with any keys. */
export const map = <A>(value: Shape<A>): Shape<Readonly<Record<string, A>>> => Schema.Record(Schema.String, value)

/** A field that some answers lack. */
export const optional = <A>(shape: Shape<A>): Shape<A | undefined> => Schema.optionalKey(shape)

/** A field with a sentence about it. */
export const about = <A>(shape: Shape<A>, description: string): Shape<A> => shape.annotateKey({ description })

/** Gives each of the names the same shape. */
export const each = <const Name extends string, A>(names: ReadonlyArray<Name>, shape: Shape<A>) =>
  recordOf(names, () => shape)

/** A shape that has a name in the document, and a type of that name in generated clients. */
export const named = <A>(identifier: string, description: string, shape: () => Shape<A>): Shape<A> =>
  Schema.suspend(shape).annotate({ identifier, description })

export interface Entity<F> extends Shape<ObjectOf<F>> {
  readonly fields: () => F
}

/**
 * A named object. `fields` runs only when somebody asks for the document, so it costs a starting server nothing, and
 * may refer to the entity itself.
 */
export const entity = <F extends Fields>(identifier: string, description: string, fields: () => F): Entity<F> =>
  Object.assign(named(identifier, description, () => object(fields())), { fields })

export const empty = object({})

export const ErrorBody = entity("Error", "Why a request failed. `X-Rookery-Error` has a stable code", () => ({
  error: about(Text, "A sentence for people. The OAuth routes have a code here"),
  error_description: optional(Text),
  details: about(
    optional(map(list(object({ error: about(Text, "A code such as `ERR_TAKEN`"), description: Text })))),
    "What is wrong with each field"
  )
}))

/** One kind of answer. `A` is the type of its JSON. */
export interface Outcome<A = unknown> {
  readonly status: number | "3XX" | "default"
  readonly description: string
  /** The content type. Undefined if there is no body. */
  readonly type?: string
  /** Undefined unless the body is JSON. */
  readonly shape?: Shape<A>
  /** Descriptions of headers, by name. */
  readonly headers?: Readonly<Record<string, string>>
}

/** A shape stands for JSON with status 200. */
export type Answers = Shape | Outcome | ReadonlyArray<Shape | Outcome>

/** An outcome whose body is not JSON. */
export interface FileOutcome extends Outcome<never> {
  readonly type: string
}

interface EmptyOutcome extends Outcome<never> {
  readonly type?: never
}

/** The type of the JSON in any of these answers. */
export type JsonOf<D> = D extends ReadonlyArray<infer One> ? JsonOf<One>
  : D extends Outcome<infer A> ? A
  : TypeOf<D>

export const json = <A>(shape: Shape<A>, description = "Success", status = 200): Outcome<A> => ({
  status,
  description,
  type: "application/json",
  shape
})

/** Adds the header that leads to other pages. */
export const linked = <A>(shape: Shape<A>): Outcome<A> => ({
  ...json(shape, "One page"),
  headers: { Link: 'The URLs of the following page (`rel="next"`) and of the one before (`rel="prev"`)' }
})

/** One page of a list. */
export const paged = <A>(item: Shape<A>): Outcome<ReadonlyArray<A>> => linked(list(item))

/** For a write that may be partial, or a read without pages that needs all datacenters (PartialAnswers.ts). */
export const partial = <A>(answer: Shape<A> | Outcome<A>): Outcome<A> => {
  const outcome = "status" in answer ? answer : json(answer)
  const description = "`true` if something may be missing, because a datacenter did not answer. Ask again later"
  return { ...outcome, headers: { ...outcome.headers, "X-Rookery-Partial": description } }
}

/** Something other than JSON. `type` may end with `/*`. */
export const file = (type: string, description = "The file"): FileOutcome => ({ status: 200, description, type })

export const events = (description: string): FileOutcome => file("text/event-stream", description)

/** For routes that answer `If-None-Match`. */
export const notModified: EmptyOutcome = { status: 304, description: "The client has this version already" }

export const redirect: EmptyOutcome = {
  status: "3XX",
  description: "Leads to another page",
  headers: { Location: "Its address" }
}

export const problemPage: FileOutcome = {
  status: "default",
  description: "A page about the problem",
  type: "text/html"
}

/** What a route for browsers answers. */
export const page = [file("text/html", "A page"), redirect, problemPage] as const
