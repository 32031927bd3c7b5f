/** Requests about the accounts of an app that spreads them over the cells of its site. */
import { PostDraft } from "@rookery/domain/posts/Post"
import { kinds } from "@rookery/store/imports/Staging"
import { Schema } from "effect"
import { Account, kind, Post } from "../JsonMessage.ts"

const app = Schema.BigIntFromString

/** Asks the app's cell which cells have these ids of the app. With `place`, it assigns a cell to each new id: the `chosen` one, if the app names one. */
export const cells = kind(
  "app-cells",
  { app, externalIds: Schema.Array(Schema.String), place: Schema.Boolean, chosen: Schema.optional(Schema.Int) },
  { cells: Schema.Array(Schema.NullOr(Schema.Int)) }
)

/** Asks a datacenter that an app has chosen whether it takes new accounts. */
export const takesAccounts = kind("takes-accounts", {}, { yes: Schema.Boolean })

/** A part of an import, for the cell that owns its rows. All are safe to repeat. */
const batch = <T extends Schema.Top, A extends Schema.Struct.Fields>(name: string, item: T, answer: A) =>
  kind(`app-import-${name}`, { app, items: Schema.Array(item) }, answer)

const written = { count: Schema.Int }
const limited = { ...written, tooMany: Schema.Int }

export const people = batch(
  "people",
  Schema.Struct({
    externalId: Schema.String,
    username: Schema.String,
    displayName: Schema.String,
    note: Schema.String,
    locked: Schema.Boolean,
    custom: Schema.optionalKey(Schema.String),
    at: Schema.Number
  }),
  written
)

/** Whether the cell has the app, and the profiles of the people with these ids. */
export const knows = batch("knows", Schema.String, { yes: Schema.Boolean })

/** Whether the cell has the accounts and settings of these groups. */
export const knowsGroups = batch("knows-groups", Account, { yes: Schema.Boolean })

const Edge = Schema.Struct({ follower: Account, followee: Account, at: Schema.optionalKey(Schema.Number) })

/** Goes to the followees' cell before `follows` goes to that of the followers. */
export const followers = batch("followers", Edge, {})
export const follows = batch("follows", Edge, limited)
export const feedFollows = batch("feeds", Schema.Struct({ account: Account, tag: Schema.String }), limited)

const found = {
  author: Account,
  id: Post,
  conversation: Schema.NullOr(Post),
  visibility: Schema.NullOr(Schema.Int),
  root: Schema.optionalKey(Schema.NullOr(Post)),
  group: Schema.optionalKey(Schema.NullOr(Account))
}

export const findPosts = batch("find", Schema.String, {
  posts: Schema.Array(Schema.Struct({ externalId: Schema.String, ...found }))
})

const { language, mentions, parts, sensitive, spoiler, text, visibility } = PostDraft.fields

const picture = { file: Schema.String, description: Schema.NullOr(Schema.String) }

export const profilePictures = batch(
  "profile-pictures",
  Schema.Struct({ ...picture, account: Account, which: Schema.Literals(["avatar", "header"]) }),
  written
)

const EarlierPost = Schema.Struct({
  pictures: Schema.optionalKey(Schema.Array(Schema.Struct(picture))),
  isComment: Schema.optionalKey(Schema.Boolean),
  inheritsVisibility: Schema.optionalKey(Schema.Boolean),
  externalId: Schema.String,
  author: Account,
  at: Schema.Number,
  parent: Schema.optional(
    Schema.Struct({
      externalId: Schema.String,
      author: Schema.NullOr(Account),
      found: Schema.optional(Schema.Struct(found))
    })
  ),
  draft: Schema.Struct({ text, spoiler, sensitive, visibility, language, mentions, parts })
})

export const posts = batch("posts", EarlierPost, written)

/** The same as `posts`. Only 0.11 sends it. */
export const postsWithPictures = batch("pictured-posts", EarlierPost, written)

const partOfFile = (name: string) =>
  kind(
    name,
    { file: Schema.String, start: Schema.Int },
    { part: Schema.NullOr(Schema.Struct({ bytes: Schema.Uint8ArrayFromBase64, total: Schema.Int })) }
  )

/** Asks the command that imports for a part of a picture in its folder. */
export const importedFile = partOfFile("app-import-file")

/** Asks a cell for a part of a picture in its media store. */
export const exportedFile = partOfFile("app-export-file")

export const refresh = batch("refresh", Account, {})

const act = { account: Account, post: Post, author: Account }

const Like = Schema.Struct({ ...act, emoji: Schema.NullOr(Schema.String) })

/** Goes to the cell of the posts before `likes` goes to that of the people. */
export const likers = batch("likers", Like, {})
export const likes = batch("likes", Like, limited)

const Repost = Schema.Struct({ ...act, at: Schema.Number, visibility })

/** Goes to the cell of the posts before `reposts` goes to that of the people. */
export const reposters = batch("reposters", Repost, {})
export const reposts = batch("reposts", Repost, limited)

const Mute = Schema.Struct({ notifications: Schema.Boolean, expiresAt: Schema.NullOr(Schema.Number) })

export const blocksAndMutes = batch(
  "hiding",
  Schema.Struct({
    account: Account,
    target: Account,
    mute: Schema.optionalKey(Mute),
    onlyIfFollowed: Schema.optionalKey(Schema.Boolean)
  }),
  limited
)

const place = { account: Account, key: Schema.String }

/** Asks a cell for the next page of an export. */
export const exportRows = kind(
  "app-export",
  { app, kind: Schema.Literals(kinds), after: Schema.NullOr(Schema.Struct(place)) },
  { rows: Schema.Array(Schema.Struct({ ...place, at: Schema.Number, data: Schema.Unknown })) }
)
