/** Parses and checks the poll of a new or edited status. */
import * as Limits from "@rookery/domain/Limits"
import type { Poll, PollDraft } from "@rookery/domain/polls/Poll"
import * as TextLength from "@rookery/domain/text/TextLength"
import { Effect, Schema } from "effect"
import { type ApiError, invalid } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"

/** Maximum options in a request. This includes empty ones, which are ignored. */
const optionsSentMax = 100

/** Some clients send an empty text instead of no poll. */
export const PollInput = Input.maybe(Schema.Union([
  Schema.Literal(""),
  Schema.Struct({
    options: Input.maybe(Input.listOf(Input.orDigits(Input.Text), optionsSentMax)),
    expires_in: Input.maybe(
      Schema.Union([Schema.Int, Schema.String.check(Schema.isPattern(/^[0-9]{1,10}$/)), Schema.Literal("")])
    ),
    multiple: Input.maybe(Input.Flag),
    multiple_answers: Schema.optionalKey(Schema.Unknown).annotateKey({
      description: "Only in edits by Mastodon for iOS"
    }),
    hide_totals: Input.maybe(Input.Flag)
  })
]))

type Given = Schema.Struct.Type<{ readonly poll: typeof PollInput }>["poll"]

const check = (options: ReadonlyArray<string>, seconds: number): Effect.Effect<void, ApiError> => {
  if (options.length < 2) return refuse("Poll options must be at least two", "poll_options")
  if (options.length > Limits.pollOptionsMax) {
    return refuse(`Poll options can't be more than ${Limits.pollOptionsMax}`, "limit_reached", Limits.pollOptionsMax)
  }
  if (new Set(options).size < options.length) return refuse("Poll options can't contain duplicates", "poll_options")
  if (!options.every((option) => TextLength.fits(option, Limits.pollOptionCharactersMax))) {
    return refuse(
      `Poll options can't be longer than ${Limits.pollOptionCharactersMax} characters each`,
      "too_long",
      Limits.pollOptionCharactersMax
    )
  }
  if (seconds < Limits.pollSecondsMin) return refuse("The end of the poll is too soon", "too_early")
  return seconds > Limits.pollSecondsMax ? refuse("The end of the poll is too far in the future") : Effect.void
}

const optionsOf = ({ options }: NonNullable<Exclude<Given, "">>): ReadonlyArray<string> =>
  Input.asList<string>(options ?? undefined).map((option) => option.trim()).filter((option) => option !== "")

/** Whether it has neither options nor an end. Some apps send a poll's flags with every post. */
export const isBlank = (given: NonNullable<Exclude<Given, "">>): boolean =>
  optionsOf(given).length === 0 && (given.expires_in ?? "") === ""

export const hasSameOptions = (given: NonNullable<Exclude<Given, "">>, current: Poll): boolean => {
  const options = optionsOf(given)
  return options.length === current.options.length && options.every((option, i) => option === current.options[i])
}

/**
 * Whether an edit leaves the poll alone. Clients send the poll again with each edit. If it has ended or soon will, the
 * time that is left is too short for a new poll, so it only says that nothing changes.
 */
export const isKept = (given: Given, current: Poll | undefined): boolean => {
  if (!given || current === undefined || Number(given.expires_in ?? 0) >= Limits.pollSecondsMin) return false
  return hasSameOptions(given, current)
}

/**
 * Returns the poll that the client sent; null if there is none. A post has either pictures or a poll, since clients
 * show only one of them.
 */
export const pollOf = (given: Given, hasMedia: boolean): Effect.Effect<PollDraft | null, ApiError> => {
  if (!given || isBlank(given)) return Effect.succeed(null)
  if (hasMedia) return Effect.fail(invalid("Validation failed: A post cannot have pictures and a poll"))
  const options = optionsOf(given)
  const seconds = Number(given.expires_in ?? 0)
  return Effect.as(check(options, seconds), {
    options,
    multiple: given.multiple ?? false,
    hideTotals: given.hide_totals ?? false,
    seconds
  })
}

/** For an edit that replaces the post: a missing or emptied poll is removed, and a whole one inherits no flags. */
export const asReplacement = (given: Given): Given => {
  if (!given || (isBlank(given) && given.options !== undefined && given.options !== null)) return null
  const isWhole = Boolean(given.options) && Boolean(given.expires_in)
  return isWhole ? { ...given, multiple: given.multiple ?? false, hide_totals: given.hide_totals ?? false } : given
}

/**
 * Returns the poll of an edited status: undefined if it stays as it is, null if it is removed. A poll that is null or
 * empty removes it, and so do pictures that take its place. `now` is in milliseconds since 1970.
 */
export const editOf = (
  given: Given,
  current: Poll | undefined,
  hasMedia: boolean,
  now: number
): Effect.Effect<PollDraft | null | undefined, ApiError> => {
  if (current === undefined) return Effect.map(pollOf(given, hasMedia), (poll) => poll ?? undefined)
  if (!given) return Effect.succeed(given === undefined && !hasMedia ? undefined : null)
  if (hasMedia && isBlank(given)) return Effect.succeed(null)
  const seconds = given.expires_in === "" ? undefined : given.expires_in ?? undefined
  const whole = {
    options: given.options ?? current.options,
    expires_in: seconds ?? Math.round((current.expiresAt - now) / 1_000),
    multiple: given.multiple ?? current.multiple,
    hide_totals: given.hide_totals ?? current.hideTotals
  }
  if (!hasMedia && isKept(whole, current)) return Effect.succeed(undefined)
  return Effect.map(
    pollOf(whole, hasMedia),
    (poll) => poll && seconds === undefined ? { ...poll, endsAt: current.expiresAt } : poll
  )
}

/** Refuses other flags for a poll that an edit leaves alone because it has ended, or soon will. */
export const checkKept = (given: Given, current: Poll | undefined): Effect.Effect<void, ApiError> => {
  if (!given || current === undefined) return Effect.void
  const isSame = (given.multiple ?? current.multiple) === current.multiple &&
    (given.hide_totals ?? current.hideTotals) === current.hideTotals
  return isSame ? Effect.void : refuse("The end of the poll is too soon", "too_early")
}
