/** Parses what clients send about filters, and applies it to a filter. */
import type { Filter, FilterKeyword } from "@rookery/domain/filters/Filters"
import * as Filters from "@rookery/domain/filters/Filters"
import * as TextLength from "@rookery/domain/text/TextLength"
import { Clock, Effect, Schema } from "effect"
import { type ApiError, invalid, notFound, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"

/** Maximum number of contexts in a request. Clients may repeat them. */
const contextsSentMax = 20

/** Ice Cubes sends the time that is left, which is negative for a filter that has ended. */
const Seconds = Schema.Union([Schema.Int, Schema.String.check(Schema.isPattern(/^(?:-?[0-9]{1,10})?$/))])

const Shared = {
  context: Input.maybe(Input.listOf(Schema.Literals([...Filters.filterContexts, ""]), contextsSentMax)),
  expires_in: Input.maybe(Seconds)
}
const Keyword = { keyword: Input.maybe(Input.Text), whole_word: Input.maybe(Input.Flag) }
const KeywordRow = Schema.Struct({ id: Input.MaybeId, ...Keyword, _destroy: Input.maybe(Input.Flag) })

export const decodeFilter = Input.decoder(Schema.Struct({
  ...Shared,
  title: Input.maybe(Input.Text),
  filter_action: Input.maybe(Schema.Literals([...Filters.filterActions, ""])),
  keywords_attributes: Input.maybe(Input.orBlank(Input.rowsOf(Input.orBlank(KeywordRow), Filters.keywordsMax)))
}))
type FilterInput = Effect.Success<ReturnType<typeof decodeFilter>>

export const decodeKeyword = Input.decoder(Schema.Struct(Keyword))
type KeywordInput = Effect.Success<ReturnType<typeof decodeKeyword>>

export const decodePost = Input.decoder(Schema.Struct({ status_id: Input.Id }))

export const decodeV1 = Input.decoder(Schema.Struct({
  ...Shared,
  phrase: Input.maybe(Input.Text),
  whole_word: Input.maybe(Input.Flag),
  irreversible: Input.maybe(Input.Flag)
}))
type V1Input = Effect.Success<ReturnType<typeof decodeV1>>

/** Longest time until a filter expires, in seconds: a hundred years. */
const secondsMax = 3_153_600_000

/** Milliseconds since 1970; null for a filter that never expires. */
const expiryOf = (seconds: string | number | null, now: number): number | null =>
  seconds === null || seconds === "" ? null : now + 1_000 * Math.min(secondsMax, Math.max(0, Number(seconds)))

const withShared = (
  filter: Filter,
  { context, expires_in }: Pick<FilterInput, keyof typeof Shared>,
  now: number
): Filter => {
  const sent = context === undefined || context === null
    ? undefined
    : new Set(Input.asList<Filters.FilterContext | "">(context))
  return {
    ...filter,
    contexts: sent === undefined ? filter.contexts : Filters.filterContexts.filter((one) => sent.has(one)),
    expiresAt: expires_in === undefined ? filter.expiresAt : expiryOf(expires_in, now)
  }
}

/** An empty filter, for `withFilterInput`. */
export const blank = (id: string): Filter => ({
  id,
  title: "",
  contexts: [],
  action: "warn",
  expiresAt: null,
  keywords: [],
  posts: []
})

/**
 * Returns a keyword with the values that the client sent. Like in Mastodon, a new keyword is a whole word unless the
 * client says otherwise.
 */
export const withKeywordInput = (
  known: FilterKeyword | string,
  { keyword, whole_word }: KeywordInput
): FilterKeyword => {
  const before = typeof known === "string" ? { id: known, keyword: "", wholeWord: true } : known
  return { ...before, keyword: keyword ?? before.keyword, wholeWord: whole_word ?? before.wholeWord }
}

/** Keywords in a request, each new, changed or removed. */
export const keywordsIn = ({ keywords_attributes }: FilterInput): ReadonlyArray<typeof KeywordRow.Type> =>
  Input.nonBlank<typeof KeywordRow.Type>(Object.values(keywords_attributes ?? []))

const withKeywords = (
  filter: Filter,
  input: FilterInput,
  ids: ReadonlyArray<string>
): Effect.Effect<Filter, ApiError> => {
  const keywords = new Map(filter.keywords.map((keyword) => [keyword.id, keyword]))
  for (const [i, row] of keywordsIn(input).entries()) {
    const id = Input.idOf(row.id)?.toString()
    const known = id === undefined ? undefined : keywords.get(id)
    if (id !== undefined && known === undefined) return Effect.fail(notFound())
    if (row._destroy === true) keywords.delete(id ?? "")
    else if (known !== undefined) keywords.set(known.id, withKeywordInput(known, row))
    else if (row.keyword) {
      const added = withKeywordInput(ids[i]!, row)
      keywords.set(added.id, added)
    }
  }
  return Effect.succeed({ ...filter, keywords: [...keywords.values()] })
}

/** Returns the filter with everything that the client sent. `ids` has an unused id for each of `keywordsIn`. */
export const withFilterInput = (
  filter: Filter,
  input: FilterInput,
  ids: ReadonlyArray<string>
): Effect.Effect<Filter, ApiError> =>
  Effect.flatMap(Clock.currentTimeMillis, (now) =>
    withKeywords(
      {
        ...withShared(filter, input, now),
        title: input.title ?? filter.title,
        action: input.filter_action || filter.action
      },
      input,
      ids
    ))

const sameSettings = (one: Filter, other: Filter): boolean =>
  one.action === other.action && one.expiresAt === other.expiresAt && one.contexts.join() === other.contexts.join()

/**
 * Changes a filter and one of its keywords through version 1 of the API, in which every keyword is a filter. Refuses to
 * change the settings of a filter with more keywords, because the client does not know them.
 */
export const withV1Input = (
  filter: Filter,
  keyword: FilterKeyword,
  input: V1Input
): Effect.Effect<Filter, ApiError> => Effect.flatMap(Clock.currentTimeMillis, (now) => {
  const { irreversible, phrase, whole_word } = input
  const changed = withKeywordInput(keyword, { keyword: phrase ?? null, whole_word: whole_word ?? null })
  // Version 1 shows both `warn` and `blur` as not irreversible.
  const hides = filter.action === "hide"
  const action = (irreversible ?? hides) === hides ? filter.action : hides ? "warn" : "hide"
  const next: Filter = {
    ...withShared(filter, input, now),
    action,
    keywords: filter.keywords.map((one) => one.id === keyword.id ? changed : one)
  }
  if (next.keywords.length === 1) {
    // Version 1 has no titles, so a new phrase becomes the title.
    const title = changed.keyword === keyword.keyword ? filter.title : TextLength.cut(changed.keyword, Filters.titleMax)
    return Effect.succeed({ ...next, title })
  }
  return sameSettings(filter, next)
    ? Effect.succeed(next)
    : Effect.fail(
      invalid(
        "These parameters cannot be changed from this application because they apply to more than one filter keyword. Use a more recent application."
      )
    )
})

const refusal = (problem: string) => invalid(`Validation failed: ${problem}`)

/** Fails with 422 if the filter is not complete. */
export const checkFilter = ({ contexts, keywords, title }: Filter): Effect.Effect<void, ApiError> => {
  if (title.trim() === "") return Effect.fail(withCode(refusal("Title can't be blank"), "blank"))
  if (!TextLength.fits(title, Filters.titleMax)) {
    return Effect.fail(
      withCode(refusal(`Title is too long (maximum is ${Filters.titleMax} characters)`), "too_long", Filters.titleMax)
    )
  }
  if (contexts.length === 0) return Effect.fail(withCode(refusal("Context can't be blank"), "blank"))
  if (keywords.some(({ keyword }) => !TextLength.fits(keyword, Filters.keywordMax))) {
    return Effect.fail(
      withCode(
        refusal(`Keyword is too long (maximum is ${Filters.keywordMax} characters)`),
        "too_long",
        Filters.keywordMax
      )
    )
  }
  return keywords.some(({ keyword }) => Filters.isBlank(keyword))
    ? Effect.fail(withCode(refusal("Keyword can't be blank"), "blank"))
    : Effect.void
}

type FilterList = ReadonlyArray<Filter>

const sum = (filters: FilterList, count: (filter: Filter) => number): number =>
  filters.reduce((total, filter) => total + count(filter), 0)

/** The limits of one account: their names in errors, the maximum, and how to count. */
const limits: ReadonlyArray<readonly [what: string, most: number, count: (filters: FilterList) => number]> = [
  ["filters", Filters.filtersMax, (filters) => filters.length],
  ["keywords", Filters.keywordsMax, (filters) => sum(filters, ({ keywords }) => keywords.length)],
  [
    "characters in all keywords",
    Filters.keywordCharactersMax,
    (filters) => sum(filters, ({ keywords }) => keywords.reduce((total, keyword) => total + Filters.sizeOf(keyword), 0))
  ],
  ["filtered posts", Filters.filteredPostsMax, (filters) => sum(filters, ({ posts }) => posts.length)]
]

/** Fails with 422 if the change adds something beyond a limit. */
export const checkLimits = (before: FilterList, after: FilterList): Effect.Effect<void, ApiError> => {
  const over = limits.find(([, most, count]) => count(after) > most && count(after) > count(before))
  return over === undefined
    ? Effect.void
    : Effect.fail(withCode(refusal(`You have too many ${over[0]} (maximum is ${over[1]})`), "limit_reached", over[1]))
}
