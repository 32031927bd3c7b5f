/**
 * The fields of an app's data (docs/api/import.md). Import and export, JSON Lines and CSV all use this table, in its
 * order. A field that is a part of a post needs no more than its line here.
 */
import * as Apps from "@rookery/domain/apps/Apps"
import * as Feeds from "@rookery/domain/feeds/Feeds"
import { contentTypes, formatNamed } from "@rookery/domain/formatting/Formats"
import * as Groups from "@rookery/domain/groups/Groups"
import { displayNameMax, mediaDescriptionMax, mediaPerPostMax, noteMax } from "@rookery/domain/Limits"
import * as ActivityTypes from "@rookery/domain/posts/ActivityTypes"
import * as Audience from "@rookery/domain/posts/Audience"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import { ExternalId } from "@rookery/domain/posts/ExternalIds"
import type { Parts } from "@rookery/domain/posts/Parts"
import { policies } from "@rookery/domain/posts/Policies"
import { quotePolicies } from "@rookery/domain/quotes/QuotePolicy"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import * as TextLength from "@rookery/domain/text/TextLength"
import { languageOf } from "@rookery/front/http/input/Input"
import type { Data } from "@rookery/store/imports/ExportRows"
import type { Picture } from "@rookery/store/imports/ImportPictures"
import type { Kind } from "@rookery/store/imports/Staging"
import { Predicate, Result, Schema } from "effect"
import * as Values from "./Values.ts"

export interface Field<A = unknown, Stored = never> {
  readonly value: Values.Value<A>
  readonly isRequired?: true
  /** Without it, more people could read something. */
  readonly restrictsAudience?: true
  /** Stands for an empty cell of CSV whose value may have been cut off. */
  readonly mostPrivate?: string
  /** Cut short, it may name another person, who or whose followers could then read private posts. */
  readonly namesReaders?: true
  /** Where Postgres has it while lines are checked and sorted. */
  readonly column?: "id" | "person" | "other" | "otherPerson" | "at" | "group" | "visibility"
  /** The part of a post that stores it. */
  readonly part?: keyof Parts
  /** Returns what an export has. It leaves out undefined, null and the empty text, which an import takes for the default. */
  readonly of?: (stored: Stored, parts: Parts) => unknown
}

const personId = Values.id(Apps.isExternalId, Apps.externalIdRule)
const postId = Values.id(Schema.is(ExternalId), "expected 1 to 128 characters, and no control characters")
export const isUsername = (name: string): boolean => /^\w{1,30}$/.test(name)
const username = Values.checked(isUsername, "must have 1 to 30 letters, digits and _")
const name = Values.checked(
  (text) => TextLength.fits(text, displayNameMax),
  `has more than ${displayNameMax} characters`
)
const note = Values.checked(
  (text) => TextLength.fits(text, noteMax) || TextLength.fitsWithLinks(text, noteMax),
  `has more than ${noteMax} characters`
)
const rules = Values.checked(
  (text) => TextLength.fits(text, Groups.rulesMax),
  `has more than ${Groups.rulesMax} characters`
)
const language = Values.checked((tag) => languageOf(tag) !== undefined, "expected a code such as en")
const custom: Values.Value<string> = { read: CustomFields.textOf }
const activityType = Values.checked(ActivityTypes.isActivityType, `expected ${ActivityTypes.rule}`)
const replyPolicy = Values.refined(
  Values.oneOf(policies),
  (one) => Result.succeed(one === "everybody" ? undefined : one)
)
const quotePolicy = Values.refined(
  Values.oneOf(quotePolicies),
  (one) => Result.succeed(one === "public" ? undefined : one)
)
const feedName = Values.id(Feeds.isName, Feeds.nameRule)
const feed = Values.refined(feedName, (one, { app }) => Result.succeed(Feeds.tagOf(app, one)))
const feeds = Values.refined(
  Values.list(feedName),
  (all, { app }) => Result.map(Feeds.partOf(app, all, "public"), (tags) => tags ?? undefined)
)

/** The API takes all else for plain text. Here that would be for good, and nobody would see it. */
const format = Values.refined(Values.text, (type): Values.Read<"markdown" | undefined> => {
  if (formatNamed(type) === "markdown") return Result.succeed("markdown")
  return type.toLowerCase().startsWith(contentTypes.plain)
    ? Result.succeed(undefined)
    : Result.fail(`expected ${contentTypes.plain} or ${contentTypes.markdown}`)
})

const emoji = Values.refined(Values.text, (given, { shortcodes }) =>
  Result.fromNullishOr(
    Reactions.nameOf(given.trim(), (shortcode) => shortcodes.has(shortcode)),
    () => "it is neither one emoji nor one of this server's own"
  ))

const notAPicture = 'expected the name of a file, or {"file": "a.jpg", "description": "A soup"}'

/** PictureFolder.ts checks where the path leads. */
const pictureOf = (given: unknown): Values.Read<Picture> => {
  const { description, file, ...others }: Record<string, unknown> = Predicate.isObject(given) ? given : { file: given }
  const text = description ?? ""
  if (typeof file !== "string" || typeof text !== "string" || Object.keys(others).length > 0) {
    return Result.fail(notAPicture)
  }
  if (/^(?:[a-z][a-z\d+.-]{0,30}:\/\/|data:|\/\/)/i.test(file)) {
    return Result.fail("the import loads no URLs; download the picture into the folder, and give its path there")
  }
  if (file.startsWith("/") || file.length > 1_024) return Result.fail("expected a path relative to the folder")
  return TextLength.fits(text, mediaDescriptionMax)
    ? Result.succeed({ file, description: text.toWellFormed().trim() || null })
    : Result.fail(`a description has more than ${mediaDescriptionMax} characters`)
}

const picture: Values.Value<Picture> = {
  read: pictureOf,
  fromCell: (cell) => cell.startsWith("{") ? Values.jsonIn(cell, notAPicture) : Result.succeed(cell)
}

const pictureList = Values.list(picture)

const pictures = Values.refined(
  // A single object in a cell would pass for an array of Postgres.
  { ...pictureList, fromCell: (cell) => pictureList.fromCell!(/^\{\s*"\w{1,30}"\s*:/.test(cell) ? `[${cell}]` : cell) },
  (all): Values.Read<ReadonlyArray<Picture> | undefined> =>
    all.length > mediaPerPostMax
      ? Result.fail(`a post can have ${mediaPerPostMax}`)
      : Result.succeed(all.length === 0 ? undefined : all)
)

const visibility = {
  value: Values.oneOf(["public", "unlisted", "private"]),
  restrictsAudience: true,
  mostPrivate: "private",
  of: (stored: Data["repost"]) => stored.visibility
} as const

const createdAt = { value: Values.time, column: "at" } as const

const group = { value: personId, column: "group", isRequired: true, namesReaders: true } as const

/** `write` turns the stored part into the field. */
const part = <Key extends keyof Parts>(
  key: Key,
  value: Values.Value<Parts[Key]>,
  write: (stored: NonNullable<Parts[Key]>) => unknown = (stored) => stored
) => ({ value, part: key, of: (_: unknown, parts: Parts) => parts[key] === undefined ? undefined : write(parts[key]) })

export const fields = {
  person: {
    id: { value: personId, column: "id", isRequired: true },
    username: { value: username, isRequired: true, of: (person) => person.username },
    display_name: { value: name, of: (person) => person.displayName },
    note: { value: note, of: (person) => person.note },
    locked: {
      value: Values.flag,
      restrictsAudience: true,
      mostPrivate: "true",
      of: (person) => person.locked || undefined
    },
    custom: {
      value: custom,
      of: (person) => person.custom && CustomFields.valueOf(person.custom)
    },
    created_at: createdAt,
    avatar: { value: picture, of: (person) => person.avatar },
    header: { value: picture, of: (person) => person.header }
  },
  follow: {
    follower: { value: personId, column: "person", isRequired: true, namesReaders: true },
    followee: { value: personId, column: "other", isRequired: true, namesReaders: true },
    created_at: createdAt
  },
  group: {
    id: { value: personId, column: "id", isRequired: true },
    username: { value: username, isRequired: true, of: (one) => one.username },
    visibility: {
      value: Values.oneOf(Groups.visibilities),
      column: "visibility",
      isRequired: true,
      of: (one) => one.isPrivate ? "private" : "public"
    },
    display_name: { value: name, of: (one) => one.displayName },
    note: { value: note, of: (one) => one.note },
    rules: { value: rules, of: (one) => one.rules },
    joining: { value: Values.oneOf(Groups.joinings), of: (one) => one.joining },
    posting: { value: Values.oneOf(Groups.postings), of: (one) => one.posting },
    discoverable: { value: Values.flag, of: (one) => one.discoverable },
    custom: { value: custom, of: (one) => one.custom && CustomFields.valueOf(one.custom) },
    created_at: createdAt
  },
  member: {
    group,
    person: { value: personId, column: "person", isRequired: true, namesReaders: true },
    role: { value: Values.oneOf(Groups.roles), of: (member) => member.role },
    created_at: createdAt
  },
  ban: {
    group,
    banned: { value: personId, column: "person", isRequired: true, namesReaders: true },
    created_at: createdAt
  },
  feed_follow: {
    follower: { value: personId, column: "person", isRequired: true },
    feed: { value: feed, column: "other", isRequired: true, of: ({ tag }) => Feeds.ofTag(tag)?.name },
    created_at: createdAt
  },
  post: {
    id: { value: postId, column: "id", isRequired: true },
    author: { value: personId, column: "person", isRequired: true, namesReaders: true },
    text: { value: Values.text, namesReaders: true, of: (post) => post.text },
    created_at: { ...createdAt, isRequired: true },
    in_reply_to: { value: postId, column: "other" },
    in_reply_to_author: { value: personId, column: "otherPerson" },
    visibility: {
      ...visibility,
      value: Values.oneOf(["public", "unlisted", "private", ...Audience.ownNames]),
      column: "visibility",
      mostPrivate: "only_me",
      of: (post) => Audience.ownNameOf(Audience.of(post)) ?? Audience.shownAs(Audience.of(post))
    },
    group: { value: personId, column: "group", restrictsAudience: true, namesReaders: true, of: (post) => post.group },
    spoiler_text: { value: Values.text, of: (post) => post.spoiler },
    sensitive: { value: Values.flag, of: ({ sensitive, spoiler }) => sensitive || spoiler ? sensitive : undefined },
    language: { value: language, of: (post) => post.language },
    custom: part("custom", custom, CustomFields.valueOf),
    activity_type: part("activityType", activityType),
    shown_at: part("shownAt", Values.time, (stored) => new Date(stored).toISOString()),
    content_type: part("format", format, (stored) => contentTypes[stored]),
    reply_policy: { ...part("replyPolicy", replyPolicy), mostPrivate: "nobody" },
    quote_approval_policy: { ...part("quotePolicy", quotePolicy), mostPrivate: "nobody" },
    feeds: part("feeds", feeds, Feeds.namesOf),
    pictures: { value: pictures, of: (post) => post.pictures.length === 0 ? undefined : post.pictures }
  },
  like: {
    person: { value: personId, column: "person", isRequired: true },
    post: { value: postId, column: "other", isRequired: true },
    post_author: { value: personId, column: "otherPerson" },
    emoji: { value: emoji, of: (like) => like.emoji && Reactions.textOf(like.emoji) },
    created_at: createdAt
  },
  repost: {
    reposter: { value: personId, column: "person", isRequired: true },
    post: { value: postId, column: "other", isRequired: true },
    post_author: { value: personId, column: "otherPerson" },
    created_at: { ...createdAt, isRequired: true },
    visibility
  },
  block: {
    blocker: { value: personId, column: "person", isRequired: true, namesReaders: true },
    blocked: { value: personId, column: "other", isRequired: true, namesReaders: true },
    created_at: createdAt
  },
  mute: {
    muter: { value: personId, column: "person", isRequired: true },
    muted: { value: personId, column: "other", isRequired: true },
    notifications: { value: Values.flag, of: (mute) => mute.notifications },
    expires_at: { value: Values.anyTime, of: ({ expiresAt }) => expiresAt && new Date(expiresAt).toISOString() },
    created_at: createdAt
  }
} as const satisfies { readonly [K in Kind]: Record<string, Field<unknown, Data[K]>> }

type Described<K extends Kind> = (typeof fields)[K]

/** The values of a line that has been read. */
export type Line<K extends Kind> = {
  readonly [Name in keyof Described<K>]?: Described<K>[Name] extends { readonly value: Values.Value<infer A> } ? A
    : never
}

const lists = new Map(Object.entries(fields).map(([kind, all]) => [kind, new Map<string, Field>(Object.entries(all))]))

/** By name. */
export const of = (kind: Kind): ReadonlyMap<string, Field> => lists.get(kind)!

/** The columns of a table that has lines of all kinds. */
export const names: ReadonlyArray<string> = ["type", ...new Set([...lists.values()].flatMap((all) => [...all.keys()]))]

export const isAbsent = (value: unknown): boolean => value === undefined || value === null || value === ""
