/** Reads one line of an import by the table in Fields.ts, and checks what can be checked in it alone. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import * as PostText from "@rookery/domain/formatting/PostText"
import * as TypedMentions from "@rookery/domain/formatting/TypedMentions"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { postCharacters } from "@rookery/domain/instance/OptionLimits"
import * as Audience from "@rookery/domain/posts/Audience"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import * as ReplyRules from "@rookery/domain/replies/ReplyRules"
import * as TextLength from "@rookery/domain/text/TextLength"
import { groupKinds, type Kind, kinds, type Staged } from "@rookery/store/imports/Staging"
import { Predicate, Result } from "effect"
import * as Fields from "./Fields.ts"
import type { Rules } from "./Rules.ts"
import type { Read } from "./Values.ts"

/** What the readers of both formats yield. */
export interface Given {
  /** From 1. */
  readonly line: number
  readonly value: Read<unknown>
  /** Says how an ambiguous line was read. */
  readonly warning?: string
}

const quoted = kinds.map((kind) => `"${kind}"`)
const unknownType = `expected an object whose "type" is ${quoted.slice(0, -1).join(", ")} or ${quoted.at(-1)}`

/** Returns the cause as one short line that begins with the field. */
export const about = (name: string, cause: string): string =>
  (cause.startsWith(`${name} `) ? cause : `${name}: ${cause}`).replaceAll(/[\s\p{Cc}]+/gu, " ").slice(0, 200)

type Line = Record<string, unknown>

const valuesOf = (kind: Kind, given: Line, rules: Rules): Read<Line> => {
  const fields = Fields.of(kind)
  const unknown = Object.keys(given).find((name) => name !== "type" && !fields.has(name))
  if (unknown !== undefined) return Result.fail(about(unknown, `a ${kind} has no such field, and it would be lost`))
  const line: Line = {}
  for (const [name, { isRequired, value }] of fields) {
    if (Fields.isAbsent(given[name])) {
      if (isRequired) return Result.fail(about(name, "it is missing"))
      continue
    }
    const read = value.read(given[name], rules)
    if (Result.isFailure(read)) return Result.fail(about(name, read.failure))
    if (read.success !== undefined) line[name] = read.success
  }
  return Result.succeed(line)
}

/** Returns all that a post stores in its parts. */
export const partsOf = (post: Fields.Line<"post">, group?: AccountId): Read<PartsBlob.PartsBlob | undefined> => {
  const changes: Line = { createdAt: post.created_at, externalId: post.id, group }
  if (post.visibility === "only_me") changes.onlyMe = true
  // Until its root is found.
  if (post.visibility === "comment") changes.onlyMe = "orphan"
  for (const [name, { part }] of Fields.of("post")) if (part !== undefined) changes[part] = (post as Line)[name]
  return Result.flatMap(Parts.patchOf(changes), (patch) => PartsBlob.patched(undefined, patch))
}

/** An activity has custom fields in place of a text. */
export const hasContent = (text: string, custom: string | undefined, pictures: ReadonlyArray<unknown> = []): boolean =>
  pictures.length > 0 || text.replaceAll("\0", "").trim() !== "" || CustomFields.hasAny(custom)

const causeOf = (result: Read<unknown>, name: string): string | undefined =>
  Result.isFailure(result) ? about(name, result.failure) : undefined

/** An export writes the current name of a renamed person, so the length of a name must not decide whether a post fits. */
const withShortNames = (source: PostText.Source): string =>
  TypedMentions.withNames(source, (name) => Fields.isUsername(name) ? "x" : undefined)

const problemOfPost = (post: Fields.Line<"post">, { app, hasAudiences }: Rules): string | undefined => {
  const { feeds = [], reply_policy = "everybody", text = "" } = post
  const visibility = Audience.storedFor(post.visibility ?? "public")
  if (visibility === Audience.storedWithMark && !hasAudiences) {
    return `visibility: ${post.visibility} is available once the server's upgrade is finished`
  }
  if (visibility === Audience.storedWithMark && post.group !== undefined) {
    return `group: a post with the visibility ${post.visibility} is in none`
  }
  if (!hasContent(text, post.custom, post.pictures)) return "text: is empty"
  if (
    !TextLength.fitsInPost(withShortNames({ text, format: post.content_type }), postCharacters.max, post.spoiler_text)
  ) {
    return `text: has more than ${postCharacters.max} characters`
  }
  const tooComplex = PostText.problemOf({ text, format: post.content_type })
  if (tooComplex !== undefined) return about("text", tooComplex)
  // A line cannot be a message.
  const place = { audience: Audience.from(visibility, "onlyMe"), isReply: post.in_reply_to !== undefined }
  if (!place.isReply && post.in_reply_to_author !== undefined) return "in_reply_to: it is missing"
  return causeOf(ReplyRules.storedPolicy(reply_policy, place), "reply_policy") ??
    causeOf(Feeds.partOf(app, Feeds.namesOf(feeds), visibility), "feeds") ?? causeOf(partsOf(post), "post")
}

/** The rules that concern several fields. Each returns the cause, or undefined for a good line. */
const problems: { readonly [K in Kind]?: (line: Fields.Line<K>, rules: Rules) => string | undefined } = {
  follow: ({ followee, follower }) => follower === followee ? "people cannot follow themselves" : undefined,
  post: problemOfPost,
  block: ({ blocked, blocker }) => blocker === blocked ? "people cannot block themselves" : undefined,
  mute: ({ muted, muter }) => muter === muted ? "people cannot mute themselves" : undefined
}

export interface Checked extends Staged {
  /** The pictures that the line names, with their fields. */
  readonly files: ReadonlyArray<readonly [field: string, file: string]>
}

const filesOf = ({ avatar, header, pictures = [] }: Fields.Line<"person"> & Fields.Line<"post">): Checked["files"] => [
  ...avatar === undefined ? [] : [["avatar", avatar.file] as const],
  ...header === undefined ? [] : [["header", header.file] as const],
  ...pictures.map(({ file }) => ["pictures", file] as const)
]

/** Fails with the cause. The `data` of the result is the JSON of a `Fields.Line`. */
export const stage = (number: number, given: unknown, rules: Rules): Read<Checked> => {
  const type = Predicate.hasProperty(given, "type") && typeof given.type === "string" ? given.type : ""
  const kind = kinds.find((one) => one === type.trim().toLowerCase())
  if (kind === undefined) return Result.fail(unknownType)
  return Result.flatMap(valuesOf(kind, given as Line, rules), (line) => {
    const problem = problems[kind]?.(line, rules)
    if (problem !== undefined) return Result.fail(problem)
    if (!rules.hasGroups && (groupKinds.has(kind) || "group" in line)) {
      return Result.fail("groups can be imported once the server's upgrade is finished")
    }
    const other = kind === "person" || kind === "group" ? (line as Fields.Line<"person">).username!.toLowerCase() : null
    const data = kind === "follow" || kind === "feed_follow" ? "" : JSON.stringify(line)
    const staged: Checked = {
      kind,
      line: number,
      id: null,
      person: null,
      other,
      at: rules.now,
      data,
      files: filesOf(line),
      // Only public posts enter feeds.
      ..."feeds" in line && { visibility: "public" }
    }
    for (const [name, { column }] of Fields.of(kind)) {
      if (column !== undefined && name in line) Object.assign(staged, { [column]: line[name] })
    }
    return Result.succeed(staged)
  })
}
