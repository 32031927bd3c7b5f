/** Parses and checks changes to a person's own account. */
import * as Limits from "@rookery/domain/Limits"
import { quotePolicies } from "@rookery/domain/quotes/QuotePolicy"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { ProfileChange, ProfileField } from "@rookery/store/accounts/AccountStore"
import { Effect, Schema } from "effect"
import { type ApiError, invalid, textTooLarge, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as CropInput from "./CropInput.ts"

/**
 * Maximum number of fields in a request. It is higher than the limit for a profile, because clients send empty fields
 * too.
 */
const fieldsSentMax = 64

/** Maximum number of websites in a request, for the same reason. */
const domainsSentMax = 64

const FieldInput = Schema.Struct({ name: Schema.optionalKey(Input.Text), value: Schema.optionalKey(Input.Text) })

/** A field that may be missing or null; its value then stays unchanged. */
const Flag = Input.maybe(Input.Flag)

const Name = Input.Text.check(Input.noPlaceholder)

/** A picture arrives as a file. A text in its place is ignored, but may show that the client sends placeholders. */
const NoFile = Schema.optionalKey(Schema.Unknown.check(Input.noPlaceholder))

export const decode = Input.decoder(Schema.Struct({
  display_name: Input.maybe(Input.orDigits(Input.Text)),
  note: Input.maybe(Input.Text),
  locked: Flag,
  bot: Flag,
  discoverable: Flag,
  indexable: Flag,
  hide_collections: Flag,
  show_media: Flag,
  show_media_replies: Flag,
  show_featured: Flag,
  avatar_description: Input.maybe(Input.Text),
  header_description: Input.maybe(Input.Text),
  avatar: NoFile,
  header: NoFile,
  ...CropInput.fields,
  // masto.js sends `attribution_domains[0]`.
  attribution_domains: Input.maybe(Schema.Union([Name, Input.rowsOf(Input.Text, domainsSentMax)])),
  fields_attributes: Input.maybe(Input.orBlank(Input.rowsOf(Input.orBlank(FieldInput), fieldsSentMax))),
  source: Input.maybe(Schema.Struct({
    privacy: Input.maybe(Input.orBlank(Schema.Literals(["public", "unlisted", "private", "direct"]))),
    sensitive: Flag,
    replies_as_comments: Flag,
    quote_policy: Input.maybe(Input.orBlank(Schema.Literals(quotePolicies))),
    language: Input.maybe(Name)
  }))
}))

type ProfileInput = Effect.Success<ReturnType<typeof decode>>

const tooLong = (what: string, max: number) =>
  withCode(invalid(`Validation failed: ${what} is too long (maximum is ${max} characters)`), "too_long", max)

/** Parses a language code. Null if it is empty, undefined if it is invalid. */
const languageOf = (code: string): string | null | undefined => code === "" ? null : Input.languageOf(code)

const fieldsOf = (
  given: NonNullable<ProfileInput["fields_attributes"]>
): Effect.Effect<ReadonlyArray<ProfileField>, ApiError> => {
  const sent = Input.nonBlank<typeof FieldInput.Type>(Object.values(given))
  const fields = sent.map(({ name = "", value = "" }) => ({ name: name.trim(), value: value.trim() }))
    .filter(({ name, value }) => name !== "" || value !== "")
  if (fields.length > Limits.profileFieldsMax) {
    return Effect.fail(
      withCode(
        invalid(`Validation failed: Fields are too many (maximum is ${Limits.profileFieldsMax})`),
        "limit_reached",
        Limits.profileFieldsMax
      )
    )
  }
  if (fields.some(({ name }) => name === "")) {
    return Effect.fail(withCode(invalid("Validation failed: Fields with values must have names"), "blank"))
  }
  const max = Limits.profileFieldCharactersMax
  return fields.every(({ name, value }) => TextLength.fits(name, max) && TextLength.fitsWithLinks(value, max))
    ? Effect.succeed(fields)
    : Effect.fail(tooLong("A field", max))
}

/** Length limit of a host name (RFC 1035), with room for the `https://*.` that people write before it. */
const domainLengthMax = 253 + "https://*.".length
const label = /^[\p{L}\p{N}]+(?:-+[\p{L}\p{N}]+)*$/u

/** Returns the host in `example.org`, `*.example.org` or `https://example.org`. Undefined if the text names no host. */
const domainOf = (text: string): string | undefined => {
  if (text.length > domainLengthMax) return undefined
  const name = text.replace(/^https?:\/\//i, "").replace(/^\*\./, "").replace(/\/$/, "").toLowerCase()
  const labels = name.split(".")
  return labels.length > 1 && labels.every((one) => label.test(one)) ? name : undefined
}

const domainsOf = (
  given: NonNullable<ProfileInput["attribution_domains"]>
): Effect.Effect<ReadonlyArray<string>, ApiError> => {
  const sent: ReadonlyArray<string> = typeof given === "string" ? [given] : Object.values(given)
  const texts = sent.map((text) => text.trim()).filter((text) => text !== "")
  const domains = texts.flatMap((text) => domainOf(text) ?? [])
  if (domains.length < texts.length) {
    return Effect.fail(
      withCode(
        invalid("Validation failed: Attribution domains must be names of websites, such as example.org"),
        "invalid_address"
      )
    )
  }
  const distinct = [...new Set(domains)]
  return distinct.length <= Limits.attributionDomainsMax
    ? Effect.succeed(distinct)
    : Effect.fail(
      withCode(
        invalid(`Validation failed: Attribution domains are too many (maximum is ${Limits.attributionDomainsMax})`),
        "limit_reached",
        Limits.attributionDomainsMax
      )
    )
}

/** Keeps only properties with a value, so that the change does not touch the others. */
const present = <A extends object>(values: A): { readonly [K in keyof A]?: Exclude<A[K], undefined | null> } =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined && value !== null)) as never

/** Returns the settings that the client sent. */
const settingsOf = (input: ProfileInput): ProfileChange => ({
  ...present({ locked: input.locked, bot: input.bot, discoverable: input.discoverable }),
  ...present({ indexable: input.indexable, hideCollections: input.hide_collections }),
  ...present({
    showMedia: input.show_media,
    showMediaReplies: input.show_media_replies,
    showFeatured: input.show_featured
  }),
  ...present({ defaultPrivacy: input.source?.privacy, defaultSensitive: input.source?.sensitive }),
  ...present({ defaultQuotePolicy: input.source?.quote_policy, repliesAsComments: input.source?.replies_as_comments })
})

/** Checks the length of the texts and returns them. */
const textsOf = (input: ProfileInput): Effect.Effect<ProfileChange, ApiError> => {
  const { avatar_description: avatar, display_name: name, header_description: header, note } = input
  if (name && !TextLength.fits(name, Limits.displayNameMax)) {
    return Effect.fail(tooLong("Display name", Limits.displayNameMax))
  }
  if (note && !TextLength.fitsWithLinks(note, Limits.noteMax)) {
    return Effect.fail(
      TextLength.isOnlyTooLarge(note, Limits.noteMax) ? textTooLarge("Note") : tooLong("Note", Limits.noteMax)
    )
  }
  const max = Limits.mediaDescriptionMax
  if (!TextLength.fits(avatar ?? "", max) || !TextLength.fits(header ?? "", max)) {
    return Effect.fail(tooLong("The description of a picture", max))
  }
  return Effect.succeed(
    present({ note, displayName: name?.trim(), avatarDescription: avatar?.trim(), headerDescription: header?.trim() })
  )
}

/** Checks the input and returns the change. */
export const changeOf = (input: ProfileInput): Effect.Effect<ProfileChange, ApiError> =>
  Effect.gen(function*() {
    const texts = yield* textsOf(input)
    const fields = input.fields_attributes ? yield* fieldsOf(input.fields_attributes) : undefined
    const attributionDomains = input.attribution_domains ? yield* domainsOf(input.attribution_domains) : undefined
    const language = input.source?.language ?? undefined
    const defaultLanguage = language === undefined ? undefined : languageOf(language)
    if (language !== undefined && defaultLanguage === undefined) {
      return yield* Effect.fail(invalid("Validation failed: Language is not a language code"))
    }
    return {
      ...settingsOf(input),
      ...texts,
      ...present({ fields, attributionDomains }),
      ...(defaultLanguage === undefined ? {} : { defaultLanguage })
    }
  })
