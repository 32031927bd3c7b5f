/** The lines of an app's import (docs/api/import.md), and what can be checked in one line alone. */
import * as Apps from "@rookery/domain/internal/apps/Apps"
import * as Limits from "@rookery/domain/internal/Limits"
import * as CustomFields from "@rookery/domain/internal/posts/CustomFields"
import { ExternalId } from "@rookery/domain/internal/posts/ExternalIds"
import * as TextLength from "@rookery/domain/internal/text/TextLength"
import * as Input from "@rookery/front/internal/http/input/Input"
import type { Staged } from "@rookery/store/internal/imports/Staging"
import { Predicate, Result, Schema, SchemaIssue } from "effect"

export interface Rules {
  /** The start of the import, in milliseconds since 1970. */
  readonly now: number
  readonly postCharactersMax: number
}

/** A time of 0 means that the exporter had none. */
const EARLIEST = Date.UTC(1970, 0, 2)

const text = (isGood: (text: string) => boolean, rule: string) =>
  Schema.String.check(Schema.makeFilter((given) => isGood(given) || rule))

const upTo = (max: number) => text((given) => TextLength.fits(given, max), `has more than ${max} characters`)

/** A number means the same as its digits. One beyond 2^53 is refused, since it may have been rounded. */
const PersonId = Schema.Union([text(Apps.isExternalId, Apps.externalIdRule), Schema.Int])
const PostId = Schema.Union([ExternalId, Schema.Int])

const Person = Schema.Struct({
  type: Schema.Literal("person"),
  id: PersonId,
  username: text((name) => /^\w{1,30}$/.test(name), "must have 1 to 30 letters, digits and _"),
  display_name: Input.maybe(upTo(Limits.displayNameMax)),
  note: Input.maybe(upTo(Limits.noteMax)),
  locked: Input.maybe(Schema.Boolean),
  created_at: Input.maybe(Input.Instant)
})

const Follow = Schema.Struct({
  type: Schema.Literal("follow"),
  follower: PersonId,
  followee: PersonId,
  created_at: Input.maybe(Input.Instant)
})

const Post = Schema.Struct({
  type: Schema.Literal("post"),
  id: PostId,
  author: PersonId,
  text: text((given) => given.replaceAll("\0", "").trim() !== "", "is empty"),
  created_at: Input.Instant,
  in_reply_to: Input.maybe(PostId),
  visibility: Input.maybe(Schema.Literals(["public", "unlisted", "private"])),
  spoiler_text: Input.maybe(Schema.String),
  sensitive: Input.maybe(Schema.Boolean),
  language: Input.maybe(text((tag) => Input.languageOf(tag) !== undefined, "expected a code such as en")),
  custom: Schema.optionalKey(Schema.Unknown)
})

export type Person = typeof Person.Type
export type Post = typeof Post.Type
type Line = Person | typeof Follow.Type | Post

/** A field that is not known would be lost, so it is refused. */
const decoders = new Map<unknown, (value: unknown) => Result.Result<Line, Schema.SchemaError>>(
  [Person, Follow, Post].map((schema) => [
    schema.fields.type.literal,
    Schema.decodeUnknownResult(schema, { onExcessProperty: "error" })
  ])
)

const issuesOf = SchemaIssue.makeFormatterStandardSchemaV1()

const decode = (value: unknown): Result.Result<Line, string> => {
  const decoder = decoders.get(Predicate.hasProperty(value, "type") ? value.type : undefined)
  if (decoder === undefined) return Result.fail('expected an object whose "type" is "person", "follow" or "post"')
  return Result.mapError(decoder(value), ({ issue }) => {
    const { message, path = [] } = issuesOf(issue).issues[0]!
    return `${path.map(String).join(".")}: ${message}`.replaceAll(/[\s\p{Cc}]+/gu, " ").slice(0, 200)
  })
}

/** The text of a post's custom fields, if it has any. */
export const customOf = ({ custom }: Post): Result.Result<string | undefined, string> =>
  Predicate.isNullish(custom) ? Result.succeed(undefined) : CustomFields.textOf(custom)

const referencesOf = (line: Line, rules: Rules): Result.Result<Pick<Staged, "id" | "other" | "person">, string> => {
  if (line.type === "person") {
    return Result.succeed({ id: String(line.id), person: null, other: line.username.toLowerCase() })
  }
  if (line.type === "follow") {
    const [person, other] = [String(line.follower), String(line.followee)]
    return person === other
      ? Result.fail("people cannot follow themselves")
      : Result.succeed({ id: null, person, other })
  }
  if (!TextLength.fitsInPost(line.text, rules.postCharactersMax, line.spoiler_text ?? "")) {
    return Result.fail(`text: has more than ${rules.postCharactersMax} characters; POST_TEXT_MAX sets this limit`)
  }
  const references = { id: String(line.id), person: String(line.author), other: line.in_reply_to?.toString() ?? null }
  return Result.map(customOf(line), () => references)
}

/** Fails with the cause. The `data` of the result is the line's JSON. */
export const stage = (number: number, value: unknown, rules: Rules): Result.Result<Staged, string> =>
  Result.flatMap(decode(value), (line) => {
    const at = Predicate.isNullish(line.created_at) ? rules.now : Input.instantOf(line.created_at)!
    if (at > rules.now) return Result.fail("created_at: it is in the future")
    if (at < EARLIEST) return Result.fail("created_at: it is before 2 January 1970")
    const data = line.type === "follow" ? "" : JSON.stringify(line)
    return Result.map(referencesOf(line, rules), (references) => ({
      kind: line.type,
      line: number,
      at,
      data,
      ...references
    }))
  })
