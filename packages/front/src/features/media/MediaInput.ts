/** Parses what clients send about pictures. */
import { MediaId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import type { Focus, MediaEdit } from "@rookery/domain/media/Media"
import * as TextLength from "@rookery/domain/text/TextLength"
import { Effect, Schema } from "effect"
import { type ApiError, invalid, withCode } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"

/** Maximum length of the focus: two numbers with many digits. */
const focusLengthMax = 100

export const About = {
  description: Schema.optionalKey(Schema.NullOr(Input.Text)),
  focus: Schema.optionalKey(Schema.NullOr(Input.shortText(focusLengthMax)))
}

type AboutInput = Schema.Struct.Type<typeof About>

/** Parses a focus such as `0.5,-1`. Values outside -1 to 1 are moved to the limit. An empty text removes the focus. */
const focusOf = (text: string): Effect.Effect<Focus | null, ApiError> => {
  if (text.trim() === "") return Effect.succeed(null)
  const [x = NaN, y = NaN, ...more] = text.split(",").map(Number)
  const isPoint = Number.isFinite(x) && Number.isFinite(y) && more.length === 0
  const within = (value: number) => Math.max(-1, Math.min(1, value))
  return isPoint
    ? Effect.succeed({ x: within(x), y: within(y) })
    : Effect.fail(invalid("Validation failed: Focus must be two numbers with a comma between them"))
}

/** Returns only the fields that the client sent. An empty description removes it. */
export const aboutOf = ({ description, focus }: AboutInput): Effect.Effect<Omit<MediaEdit, "id">, ApiError> =>
  Effect.gen(function*() {
    if (description && !TextLength.fits(description, Limits.mediaDescriptionMax)) {
      return yield* Effect.fail(
        withCode(
          invalid(`Validation failed: Description is too long (maximum is ${Limits.mediaDescriptionMax} characters)`),
          "too_long",
          Limits.mediaDescriptionMax
        )
      )
    }
    return {
      ...(description === undefined ? {} : { description: description?.trim() || null }),
      ...(focus === undefined ? {} : { focus: focus === null ? null : yield* focusOf(focus) })
    }
  })

/** Some clients send an empty text instead of no id. */
const IdOrNone = Schema.Union([Schema.Literal(""), Input.Id])

/** Maximum number of ids in a request. Repeated ids count once towards the limit for a post. */
const idsSentMax = 100

const Attributes = Schema.Struct({ id: Input.Id, ...About, thumbnail: Schema.optionalKey(Schema.Unknown) })

export const Attached = {
  media_ids: Schema.optionalKey(Schema.NullOr(Input.listOf(IdOrNone, idsSentMax))),
  media_attributes: Input.maybe(Input.orBlank(Input.rowsOf(Input.orBlank(Attributes), idsSentMax)))
}

export type AttachedInput = Schema.Struct.Type<typeof Attached>

const attributesOf = ({ media_attributes }: AttachedInput): ReadonlyArray<typeof Attributes.Type> =>
  Input.nonBlank<typeof Attributes.Type>(Object.values(media_attributes ?? []))

/** Returns the ids of a status's pictures, in order. Undefined if the client did not send the field. */
export const idsOf = ({ media_ids }: AttachedInput): Effect.Effect<ReadonlyArray<MediaId> | undefined, ApiError> => {
  if (media_ids === undefined || media_ids === null) return Effect.succeed(undefined)
  const given = Input.asList<bigint | "">(media_ids).flatMap((id) => id === "" ? [] : [MediaId.make(id)])
  const ids = [...new Set(given)]
  return ids.length > Limits.mediaPerPostMax
    ? Effect.fail(
      withCode(
        invalid(`Validation failed: Cannot attach more than ${Limits.mediaPerPostMax} files`),
        "limit_reached",
        Limits.mediaPerPostMax
      )
    )
    : Effect.succeed(ids)
}

/** Returns the pictures of an edited status, with the changes to each. Undefined if nothing changes. */
export const editsOf = (
  input: AttachedInput,
  currentIds: ReadonlyArray<MediaId>
): Effect.Effect<ReadonlyArray<MediaEdit> | undefined, ApiError> =>
  Effect.gen(function*() {
    const attributes = attributesOf(input)
    const ids = (yield* idsOf(input)) ?? (attributes.length === 0 ? undefined : currentIds)
    if (ids === undefined) return undefined
    // With `media_ids`, apps also describe the attachments that they have just removed.
    const unknown = (input.media_ids ?? null) !== null
      ? undefined
      : attributes.find(({ id }) => !ids.includes(MediaId.make(id)))
    if (unknown !== undefined) return yield* refuse(`media_attributes: the post has no attachment ${unknown.id}`)
    const sent = new Map(attributes.map((one) => [one.id, one]))
    return yield* Effect.forEach(
      ids,
      (id) => Effect.map(aboutOf(sent.get(id) ?? {}), (about): MediaEdit => ({ id, ...about }))
    )
  })

const base64Mark = ";base64,"

/** Returns the new previews in an edit, by the id of their attachments. They come as `data:` URLs. */
export const thumbnailsOf = (input: AttachedInput): ReadonlyMap<bigint, Uint8Array> =>
  new Map(
    attributesOf(input).flatMap(({ id, thumbnail }) =>
      typeof thumbnail === "string" && thumbnail.startsWith("data:") && thumbnail.includes(base64Mark)
        ? [[id, Buffer.from(thumbnail.slice(thumbnail.indexOf(base64Mark) + base64Mark.length), "base64")]]
        : []
    )
  )
