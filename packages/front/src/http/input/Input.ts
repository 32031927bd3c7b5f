/** Schemas and decoders for request parameters. They accept all forms that clients send, and no others. */
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import { Effect, Exit, Schema, SchemaIssue, SchemaTransformation } from "effect"
import { type ApiError, invalid, notFound } from "../Errors.ts"
import { type Fields, placeholders, without } from "./Fields.ts"

/** Text that Postgres can hold: without NUL, and with whole surrogate pairs. */
export const Text = Schema.String.pipe(Schema.decodeTo(
  Schema.String,
  SchemaTransformation.transform({
    decode: (text) => (text.includes("\0") ? text.replaceAll("\0", "") : text).toWellFormed(),
    encode: (text) => text
  })
))

/** A text of at most `lengthMax` UTF-16 code units, for values that are compared, looked up or parsed. */
export const shortText = (lengthMax: number) =>
  Schema.String.check(Schema.isMaxLength(lengthMax)).pipe(Schema.decodeTo(Text))

/**
 * A text that JSON may hold as a whole number, such as a name or an app's own id. Integers beyond 2^53 are texts
 * already (Json.ts).
 */
export const orDigits = <S extends Schema.Codec<string, string>>(text: S) =>
  Schema.Union([
    text,
    Schema.Int.pipe(
      Schema.decodeTo(
        Schema.String,
        SchemaTransformation.transform<string, number>({ decode: String, encode: Number })
      ),
      Schema.decodeTo(text)
    )
  ])

/** Marks a field that holds no free text although its schema allows any, such as a language. See {@link decoder}. */
export const noPlaceholder = Schema.makeFilter<unknown>((value) => !placeholders.includes(value) || "expected a value")

/** Clients in Python send `True`. */
const truths = ["true", "True", "TRUE", "1", "on", "On", "ON", "yes", "Yes", "YES", "t", "T"]
const falsehoods = ["false", "False", "FALSE", "0", "off", "Off", "OFF", "no", "No", "NO", "f", "F", ""]

/** A boolean. Accepts the values of JSON and those of forms. */
export const Flag = Schema.Union([Schema.Boolean, Schema.Literals([0, 1]), Schema.Literals([...truths, ...falsehoods])])
  .pipe(Schema.decodeTo(
    Schema.Boolean,
    SchemaTransformation.transform<boolean, boolean | 0 | 1 | string>({
      decode: (value) => typeof value === "string" ? truths.includes(value) : value === true || value === 1,
      encode: (value) => value
    })
  ))

const isIdText = (value: string | number) => Snowflake.parse(String(value)) !== undefined

/** An id, as a decimal string or (from some clients) as a number. */
export const Id = Schema.Union([Schema.String, Schema.Number])
  .check(Schema.makeFilter((value) => isIdText(value) || "expected an id"))
  .pipe(Schema.decodeTo(
    Schema.BigInt,
    SchemaTransformation.transform<bigint, string | number>({
      decode: (value) => BigInt(value),
      encode: (value) => value.toString()
    })
  ))

/** A field that clients may leave out or send as null. */
export const maybe = <S extends Schema.Constraint>(schema: S) => Schema.optionalKey(Schema.NullOr(schema))

const Blank = Schema.Literal("").pipe(
  Schema.decodeTo(Schema.Null, SchemaTransformation.transform<null, "">({ decode: () => null, encode: () => "" }))
)

/** Reads an empty text as null. Forms have no other way to send an empty list, or a choice that was not made. */
export const orBlank = <S extends Schema.Constraint>(schema: S) => Schema.Union([schema, Blank])

/** An id that may be left out, null or empty. */
export const MaybeId = maybe(Schema.Union([Schema.Literal(""), Id]))

/** A time in ISO 8601, for `IsoTime.instantOf`. */
export const Instant = Schema.String.check(
  Schema.makeFilter((text) => IsoTime.instantOf(text) !== undefined || "expected a time such as 2026-01-31T12:00:00Z", {
    format: "date-time"
  })
)

/** Lower bound of a page. Some programs page upwards from 0, which is below every id. */
const LowerBound = Schema.optionalKey(Schema.NullOr(Schema.Union([Schema.Literals(["", "0", 0]), Id])))

/** Returns the id; undefined if it was left out or is 0, which is not an id. */
export const idOf = (value: bigint | string | number | null | undefined): bigint | undefined =>
  typeof value === "bigint" ? value : undefined

/**
 * Replaces `min_id=0`. It is below every post id, but still a lower bound: it selects the oldest posts, not the newest.
 */
const lowest = 1n

/** A list of at most `max` items. The length is checked first, since decoding takes some microseconds for each item. */
const countedList = <S extends Schema.Constraint>(item: S, max: number) =>
  Schema.Array(Schema.Unknown).check(Schema.isMaxLength(max)).pipe(Schema.decodeTo(Schema.Array(item)))

/** One value or a list of them, at most `max`. */
export const listOf = <S extends Schema.Constraint>(item: S, max: number) =>
  Schema.Union([countedList(item, max), item])

/** A list of at most `max` objects. Forms may also send it as an object with the positions as keys (`a[0][x]=1`). */
export const rowsOf = <S extends Schema.Constraint>(row: S, max: number) =>
  Schema.Union([
    countedList(row, max),
    Schema.Record(Schema.String, Schema.Unknown).check(Schema.isMaxProperties(max)).pipe(
      Schema.decodeTo(Schema.Record(Schema.String, row))
    )
  ])

export const asList = <A>(value: A | ReadonlyArray<A> | undefined): ReadonlyArray<A> =>
  value === undefined ? [] : Array.isArray(value) ? value as ReadonlyArray<A> : [value as A]

/** Like `asList`, without the items that `orBlank` has read as null. */
export const nonBlank = <A>(value: A | null | ReadonlyArray<A | null> | undefined): ReadonlyArray<A> =>
  asList<A | null>(value).filter((item) => item !== null)

export const WholeNumber = Schema.Union([Schema.Int, Schema.String.check(Schema.isPattern(/^[0-9]{1,9}$/))])

const Limit = Schema.optionalKey(orBlank(WholeNumber)).annotateKey({
  description: "How many to return. A number out of range counts as the nearest allowed one"
})

/** Parameters of a page of posts. */
export const Paging = {
  max_id: MaybeId.annotateKey({ description: "Returns what is older than this id. The `Link` header has it" }),
  since_id: LowerBound.annotateKey({ description: "Returns the newest of what is newer than this id" }),
  min_id: LowerBound.annotateKey({ description: "Returns the oldest of what is newer than this id" }),
  limit: Limit
}

export interface PageBounds {
  readonly maxId: bigint | undefined
  readonly sinceId: bigint
  readonly minId: bigint
  readonly limit: number
}

type PagingInput = Schema.Struct.Type<typeof Paging>

const isZero = (value: unknown): boolean => value === 0 || value === "0"

/** Returns the bounds of a page. Changes a `limit` out of range to the nearest allowed value, as clients expect. */
export const pageBounds = (input: PagingInput, standard = Limits.pageDefault, most = Limits.pageMax): PageBounds => ({
  maxId: idOf(input.max_id),
  sinceId: idOf(input.since_id) ?? 0n,
  minId: idOf(input.min_id) ?? (isZero(input.min_id) ? lowest : 0n),
  limit: input.limit === undefined || input.limit === null
    ? standard
    : Math.min(most, Math.max(1, Math.trunc(Number(input.limit))))
})

/** Parameters of lists that are paged by `offset`. */
export const Offsets = {
  limit: Limit,
  offset: Schema.optionalKey(orBlank(WholeNumber)).annotateKey({ description: "How many to skip" })
}

export const offsetBounds = (input: Schema.Struct.Type<typeof Offsets>, standard: number, most: number) => ({
  limit: pageBounds(input, standard, most).limit,
  offset: Math.max(0, Math.trunc(Number(input.offset ?? 0)))
})

/**
 * Returns the bounds of a page in a list that has its own cursors instead of post ids. The first cursor of such a list
 * is 1, so `min_id=0` must stay 0 here.
 */
export const cursorQuery = (input: PagingInput, standard = Limits.pageDefault, most = Limits.pageMax): CursorQuery => {
  const { limit, maxId, sinceId } = pageBounds(input, standard, most)
  const minId = idOf(input.min_id) ?? (isZero(input.min_id) ? 0n : undefined)
  const after = minId !== undefined && minId > sinceId ? minId : sinceId
  return { before: maxId, after, limit, upwards: minId !== undefined }
}

const issuesOf = SchemaIssue.makeFormatterStandardSchemaV1()

const describe = (issue: SchemaIssue.Issue): ApiError => {
  const first = issuesOf(issue).issues[0]
  const path = (first?.path ?? []).map(String).join(".")
  const message = (first?.message ?? "not as expected").replaceAll(/\s+/g, " ").slice(0, 200)
  return invalid(`Validation failed: ${path === "" ? "" : `${path}: `}${message}`)
}

/** Returns the fields without the nulls in the one that has the issue. Undefined if that one has none to drop. */
const withoutNullsAt = (fields: Fields, issue: SchemaIssue.Issue, done: Set<unknown>): Fields | undefined => {
  const name = issuesOf(issue).issues[0]?.path?.[0]
  if (typeof name !== "string" || typeof fields[name] !== "object" || done.has(name)) return undefined
  done.add(name)
  const { [name]: value, ...others } = fields
  return Object.assign(Object.create(null), others, without({ [name]: value }, [null]))
}

/** Reads a request's fields. A route names it as its `input`, so that the OpenAPI document has them. */
export interface Reader {
  readonly schema: Pick<Schema.Constraint, "ast">
}

/**
 * Makes a decoder for a request's fields. Call it once for each route, since it compiles the schema. The decoder fails
 * with 422 and names the invalid field.
 *
 * Some clients write the word `undefined` or `null` for a missing value. People may write these words too, so they
 * count as missing only in a request that is invalid with them. There, they do so in every field: the client evidently
 * sends them. JSON's null counts as missing in each field that has no other meaning for it.
 */
export const decoder = <S extends Schema.ConstraintDecoder<unknown>>(schema: S) => {
  const exactly = Schema.decodeUnknownExit(schema)
  const decode = (fields: Fields, done?: Set<unknown>): ReturnType<typeof exactly> => {
    const exit = exactly(fields)
    if (Exit.isSuccess(exit)) return exit
    const [failure, names] = [Exit.findErrorOption(exit), done ?? new Set()]
    const rest = failure._tag === "Some" ? withoutNullsAt(fields, failure.value.issue, names) : undefined
    return rest === undefined ? exit : decode(rest, names)
  }
  const read = (fields: Fields): Effect.Effect<S["Type"], ApiError> => {
    let exit = decode(fields)
    if (Exit.isFailure(exit)) exit = decode(without(fields, ["undefined"]))
    if (Exit.isFailure(exit)) exit = decode(without(fields, placeholders))
    if (Exit.isSuccess(exit)) return Exit.succeed(exit.value)
    const failure = Exit.findErrorOption(exit)
    return Exit.fail(failure._tag === "Some" ? describe(failure.value.issue) : invalid("Validation failed"))
  }
  return Object.assign<typeof read, Reader>(read, { schema })
}

/** Makes a reader of fields that never fails: one that is missing, or that `schema` refuses, reads as "". */
const lenient = (schema: Schema.Codec<string>) => {
  const orEmpty = Schema.catchDecoding<typeof schema>(() => Effect.succeedSome(""))(schema).pipe(
    Schema.withDecodingDefaultKey(Effect.succeed(""))
  )
  return <const Name extends string>(...names: ReadonlyArray<Name>) => {
    const form = Schema.Struct(Object.fromEntries(names.map((name) => [name, orEmpty])))
    const read = Schema.decodeUnknownSync(form) as (fields: Fields) => Readonly<Record<Name, string>>
    return Object.assign<typeof read, Reader>(read, { schema: form })
  }
}

/**
 * Makes a reader for the form of one of our pages, which answers a bad field with the form and not with an error of the
 * API. Call it once for each form.
 */
export const texts = lenient(Text)

/** Like {@link texts}, for values that must stay exactly as they were sent, such as keys and signatures. */
export const tokens = lenient(Schema.String)

/** Makes a test for whether a field was sent, with any value. */
export const has = (name: string): (fields: Fields) => boolean => Schema.is(Schema.Struct({ [name]: Schema.Unknown }))

/** Maximum length of a language tag (RFC 5646), in characters. No registered tag is longer. */
const languageTagMax = 64

/** Returns the language of a language tag, such as `en` for `en-GB` or `en_GB`. Undefined for an invalid tag. */
export const languageOf = (tag: string): string | undefined =>
  tag.length > languageTagMax ? undefined : /^([a-z]{2,3})([-_][a-z0-9]{1,8})*$/i.exec(tag)?.[1]?.toLowerCase()

/** Parses the id in a path. Fails with 404 if it is not an id. */
export const postId = (text: string): Exit.Exit<PostId, ApiError> => {
  const id = Snowflake.parse(text)
  return id === undefined ? Exit.fail(notFound()) : Exit.succeed(PostId.make(id))
}

export const accountId = (text: string): Exit.Exit<AccountId, ApiError> => {
  const id = Snowflake.parse(text)
  return id === undefined ? Exit.fail(notFound()) : Exit.succeed(AccountId.make(id))
}
