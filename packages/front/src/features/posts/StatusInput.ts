/** Parses and checks the input for a new or edited status. */
import * as Audience from "@rookery/domain/posts/Audience"
import { ExternalId } from "@rookery/domain/posts/ExternalIds"
import * as Parts from "@rookery/domain/posts/Parts"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import { Effect, Schema } from "effect"
import { type ApiError, invalid, textTooLarge, withCode } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as FeedInput from "../feeds/FeedInput.ts"
import * as GroupInput from "../groups/GroupInput.ts"
import * as MediaInput from "../media/MediaInput.ts"
import { PollInput } from "../polls/PollInput.ts"
import * as FormatInput from "./formatting/FormatInput.ts"
import { AllowedMentions } from "./mentions/AllowedMentions.ts"
import * as PartsInput from "./PartsInput.ts"

const Visibility = Schema.Union([Schema.Literals(Audience.choices), Schema.Literal("")])

const isLanguage = Schema.makeFilter<string>((tag) =>
  tag === "" || Input.languageOf(tag) !== undefined || "expected a code such as en"
)

export const decodeStatus = Input.decoder(Schema.Struct({
  status: Input.maybe(Input.Text),
  in_reply_to_id: Input.MaybeId,
  sensitive: Input.maybe(Input.Flag),
  spoiler_text: Input.maybe(Input.Text),
  visibility: Input.maybe(Visibility),
  as_comment: Input.maybe(Input.Flag),
  language: Input.maybe(Input.Text.check(isLanguage)),
  allowed_mentions: AllowedMentions,
  ...MediaInput.Attached,
  poll: PollInput,
  scheduled_at: Input.maybe(Schema.Union([Schema.Literal(""), Input.Instant])),
  external_id: Input.maybe(Schema.Union([Input.orDigits(ExternalId), Schema.Literal("")])),
  ...FeedInput.parameters,
  ...FormatInput.parameters,
  ...GroupInput.parameters,
  ...PartsInput.parameters
}))

export type StatusInput = Effect.Success<ReturnType<typeof decodeStatus>>

/** An edit may send the post's external id back. */
export const checkExternalId = (
  sent: StatusInput["external_id"],
  { parts }: Pick<PostDraft, "parts">
): Effect.Effect<void, ApiError> =>
  !sent || sent === Parts.read(parts).externalId ? Effect.void : refuse("An edit cannot change the external id")

type Defaults = Pick<AccountRow, "defaultPrivacy" | "defaultSensitive" | "defaultLanguage">

/** Fills missing fields with the author's preferences. */
export const withDefaults = (input: StatusInput, defaults: Defaults | undefined): StatusInput =>
  defaults === undefined ? input : {
    ...input,
    visibility: input.visibility || defaults.defaultPrivacy,
    sensitive: input.sensitive ?? (defaults.defaultSensitive || null),
    language: input.language || defaults.defaultLanguage
  }

export type StatusContent = Pick<PostDraft, "text" | "spoiler" | "sensitive" | "visibility" | "language">

/**
 * Checks the text and its flags. A content warning without text or pictures becomes the text. A post with pictures
 * needs no text.
 */
export const contentOf = (
  input: StatusInput,
  charactersMax: number,
  hasMedia: boolean
): Effect.Effect<StatusContent, ApiError> => {
  const given = input.status ?? ""
  const isBlank = given.trim() === ""
  const isWarningOnly = isBlank && !hasMedia
  const text = isWarningOnly ? input.spoiler_text ?? "" : given
  const spoiler = isWarningOnly ? "" : input.spoiler_text ?? ""
  if (text.trim() === "" && !hasMedia) {
    return Effect.fail(withCode(invalid("Validation failed: Text can't be blank"), "blank"))
  }
  if (!TextLength.fitsInPost(text, charactersMax, spoiler)) {
    if (TextLength.isOnlyTooLarge(text, charactersMax, spoiler)) return Effect.fail(textTooLarge("Text"))
    return Effect.fail(
      withCode(
        invalid(`Validation failed: Text character limit of ${charactersMax} exceeded`),
        "too_long",
        charactersMax
      )
    )
  }
  return Effect.succeed({
    text,
    spoiler,
    sensitive: input.sensitive ?? spoiler !== "",
    visibility: Audience.storedFor(input.visibility || "public"),
    language: Input.languageOf(input.language ?? "") ?? null
  })
}
