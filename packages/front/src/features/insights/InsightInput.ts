/** Reads what the routes for measures, dimensions and retention have in common. */
import { dayMillis, type Question } from "@rookery/domain/insights/Insights"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import { Clock, Effect, Schema } from "effect"
import { type ApiError, invalid } from "../../http/Errors.ts"
import type { Fields } from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"

export type Time = Pick<Question, "from" | "to">

const defaultDays = 30

export const decodeTime = Input.decoder(
  Schema.Struct({ start_at: Input.maybe(Input.Text), end_at: Input.maybe(Input.Text) })
)

/** Takes the date of a text as it is written, and ignores its time, as Mastodon does. */
const midnightOf = (
  name: string,
  text: string | null | undefined,
  otherwise: number
): Effect.Effect<number, ApiError> => {
  const millis = text ? IsoTime.writtenDayOf(text) : otherwise
  return millis === undefined
    ? Effect.fail(invalid(`Validation failed: ${name} must be a date such as 2026-01-31`))
    : Effect.succeed(millis)
}

/** Both days count. Without them, it is the last 30 days. */
export const timeOf = (fields: Fields, daysMax: number): Effect.Effect<Time, ApiError> =>
  Effect.gen(function*() {
    const { end_at, start_at } = yield* decodeTime(fields)
    const now = yield* Clock.currentTimeMillis
    const to = dayMillis + (yield* midnightOf("end_at", end_at, Math.floor(now / dayMillis) * dayMillis))
    const from = yield* midnightOf("start_at", start_at, to - defaultDays * dayMillis)
    return from >= 0 && from < to && to - from <= daysMax * dayMillis
      ? { from, to }
      : yield* Effect.fail(invalid(`Validation failed: start_at to end_at must be 1 to ${daysMax} days, after 1969`))
  })

const keysMax = 30

export const decodeKeys = Input.decoder(Schema.Struct({ keys: Input.listOf(Input.Text, keysMax) }))

export const keysOf = (fields: Fields): Effect.Effect<ReadonlyArray<string>, ApiError> =>
  Effect.map(decodeKeys(fields), ({ keys }) => [...new Set(Input.asList<string>(keys))])

const isAboutTag = (key: string): boolean => key.startsWith("tag_")

const NamedTag = Schema.Struct({ id: Schema.String })

/** Describes the fields that `tagOf` reads for these keys. */
export const tagsOf = (keys: ReadonlyArray<string>): Input.Reader => ({
  schema: Schema.Struct(Object.fromEntries(keys.filter(isAboutTag).map((key) => [key, Schema.optionalKey(NamedTag)])))
})

/** Returns the hashtag in a field such as `tag_uses[id]`, or "" for a key that needs none. A tag's id is its name. */
export const tagOf = (fields: Fields, key: string): Effect.Effect<string, ApiError> => {
  if (!isAboutTag(key)) return Effect.succeed("")
  const given = Schema.decodeUnknownOption(Schema.Struct({ [key]: NamedTag }))(fields)
  const tag = given._tag === "Some" ? TextTokens.tagNamed(given.value[key]!.id) : undefined
  return tag === undefined
    ? Effect.fail(invalid(`Validation failed: ${key}[id] must be a hashtag`))
    : Effect.succeed(tag)
}
