/**
 * Describes what routes answer, for the OpenAPI document. No request runs these Schemas: handlers write their JSON
 * themselves, and the tests compare it with the document.
 */
import { Schema } from "effect"

export type Shape = Schema.Top

export type Fields = Readonly<Record<string, Shape>>

export const Text: Shape = Schema.String
export const Flag: Shape = Schema.Boolean
export const Count: Shape = Schema.Int
export const Decimal: Shape = Schema.Finite
export const Null: Shape = Schema.Null
export const Anything: Shape = Schema.Unknown

/** Ids are strings, since they exceed 2^53. */
export const Id: Shape = Schema.String
export const Html: Shape = Schema.String.annotate({ contentMediaType: "text/html" })
export const Url: Shape = Schema.String.annotate({ format: "uri" })
export const Time: Shape = Schema.String.annotate({ format: "date-time" })
export const Day: Shape = Schema.String.annotate({ format: "date" })
export const Digits: Shape = Schema.String.annotate({ description: "A number, as a string" })

export const oneOf = (values: ReadonlyArray<string>): Shape => Schema.Literals(values)
export const either = (...shapes: ReadonlyArray<Shape>): Shape => Schema.Union(shapes)
export const orNull = (shape: Shape): Shape => Schema.NullOr(shape)
export const list = (item: Shape): Shape => Schema.Array(item)
export const object = (fields: Fields): Shape => Schema.Struct(fields)

/** An object with any keys. */
export const map = (value: Shape): Shape => Schema.Record(Schema.String, value)

/** A field that some answers lack. */
export const optional = (shape: Shape): Shape => Schema.optionalKey(shape)

/** A field with a sentence about it. */
export const about = (shape: Shape, description: string): Shape => shape.annotateKey({ description })

/** Gives each of the names the same shape. */
export const each = (names: ReadonlyArray<string>, shape: Shape): Fields =>
  Object.fromEntries(names.map((name) => [name, shape]))

export type Entity = Shape & { readonly fields: () => Fields }

/**
 * An object that has a name in the document, and a type of that name in generated clients. `fields` runs only when
 * somebody asks for the document, so it costs a starting server nothing, and may refer to the entity itself.
 */
export const entity = (identifier: string, description: string, fields: () => Fields): Entity =>
  Object.assign(Schema.suspend(() => object(fields())).annotate({ identifier, description }), { fields })

export const empty: Shape = object({})

export const ErrorBody = entity("Error", "Why a request failed. `X-Rookery-Error` has a stable code", () => ({
  error: about(Text, "A sentence for people. The OAuth routes have a code here"),
  error_description: optional(Text),
  details: about(
    optional(map(list(object({ error: about(Text, "A code such as `ERR_TAKEN`"), description: Text })))),
    "What is wrong with each field"
  )
}))

/** One kind of answer. */
export interface Outcome {
  readonly status: number | "3XX" | "default"
  readonly description: string
  /** The content type. Undefined if there is no body. */
  readonly type?: string
  /** Undefined unless the body is JSON. */
  readonly shape?: Shape
  /** Descriptions of headers, by name. */
  readonly headers?: Readonly<Record<string, string>>
}

/** A shape stands for JSON with status 200. */
export type Answers = Shape | Outcome | ReadonlyArray<Shape | Outcome>

export const json = (shape: Shape, description = "Success", status = 200): Outcome => ({
  status,
  description,
  type: "application/json",
  shape
})

/** Adds the header that leads to other pages. */
export const linked = (shape: Shape): Outcome => ({
  ...json(shape, "One page"),
  headers: { Link: 'The URLs of the following page (`rel="next"`) and of the one before (`rel="prev"`)' }
})

/** One page of a list. */
export const paged = (item: Shape): Outcome => linked(list(item))

/** For a write that may be partial, or a read without pages that needs all datacenters (PartialAnswers.ts). */
export const partial = (answer: Shape | Outcome): Outcome => {
  const outcome = Schema.isSchema(answer) ? json(answer) : answer
  const description = "`true` if something may be missing, because a datacenter did not answer. Ask again later"
  return { ...outcome, headers: { ...outcome.headers, "X-Rookery-Partial": description } }
}

/** Something other than JSON. `type` may end with `/*`. */
export const file = (type: string, description = "The file"): Outcome => ({ status: 200, description, type })

export const events = (description: string): Outcome => file("text/event-stream", description)

/** For routes that answer `If-None-Match`. */
export const notModified: Outcome = { status: 304, description: "The client has this version already" }

export const redirect: Outcome = {
  status: "3XX",
  description: "Leads to another page",
  headers: { Location: "Its address" }
}

export const problemPage: Outcome = { status: "default", description: "A page about the problem", type: "text/html" }

/** What a route for browsers answers. */
export const page: ReadonlyArray<Outcome> = [file("text/html", "A page"), redirect, problemPage]
