/**
 * Describes the optional content of a post. Stores, caches and messages carry it as a blob (PartsBlob.ts), so a new
 * field needs no change there. docs/development/post-parts.md has the steps.
 */
import { Exit, Result, Schema } from "effect"
import { AccountId, PostId } from "../ids/Ids.ts"
import * as Snowflake from "../ids/Snowflake.ts"
import { Card } from "../links/Card.ts"
import { ActivityType } from "./ActivityTypes.ts"
import * as CustomFields from "./CustomFields.ts"
import * as PartsBlob from "./PartsBlob.ts"
import { Visibility } from "./Post.ts"

/**
 * One line for each field, as in `Schema.Struct`. Every field is optional by itself: do not use `Schema.optionalKey`.
 * The key is stored, so never rename one, or use it for another type.
 */
const fields = {
  /** What the post stands for in its app, such as `run`. */
  activityType: ActivityType,
  /** The preview of a link. The server sets it after publishing. */
  card: Card,
  /** For a comment, the post whose readers may read it (Audience.ts). It never changes. SQL reads it too. */
  commentOn: PostId,
  /** When the post was written, in milliseconds since 1970, if its id does not say: it is imported, or ids ran ahead. */
  createdAt: Schema.Int,
  /** An app's custom fields, as the text of a JSON object (CustomFields.ts). */
  custom: Schema.String,
  /** An app's own id for the post (ExternalIds.ts). It never changes. */
  externalId: Schema.String,
  /** The tags of the app's feeds that the post is in (feeds/Feeds.ts). SQL reads them too (store/feeds/FeedSql.ts). */
  feeds: Schema.Array(Schema.String),
  /** How its text is read (formatting/PostText.ts). Without it, the text is plain. */
  format: Schema.Literal("markdown"),
  /** The group that the post is in. It never changes. SQL reads it too (store/posts/AudienceSql.ts). */
  group: AccountId,
  /** Whom a comment, "only me" or a private group's post mentions. Unlike `Post.mentions`, it gives no access. */
  groupMentions: Schema.Array(Schema.Struct({ id: AccountId, username: Schema.String })),
  /** The replies that the author has hidden from the thread that begins with this post. */
  hiddenReplies: Schema.Array(PostId),
  /** The visibility that the author has given the published post. store/posts/audience/Narrowing.ts writes and reads more keys. */
  narrowed: Schema.Struct({ to: Visibility }),
  /**
   * Only the author may read the post (Audience.ts). It is never removed. SQL reads it too. An orphan is an imported
   * comment whose root is missing.
   */
  onlyMe: Schema.Literals([true, "orphan"]),
  /** The post that this one quotes. It never changes. */
  quote: PostId,
  /** Who may quote this post besides its author. Without it, everybody may. */
  quotePolicy: Schema.Literals(["followers", "nobody"]),
  /** Who may reply in the thread that begins with this post. Without it, everybody may. SQL reads it too. */
  replyPolicy: Schema.Literals(["followers", "mentioned", "nobody"]),
  /** The time that an app's server wants shown, in milliseconds since 1970. Nothing is ordered or timed by it. */
  shownAt: Schema.Int
} satisfies Fields

type Fields = Record<string, Schema.Codec<unknown, unknown>>

type Values<F extends Fields> = object & { readonly [Key in keyof F]?: F[Key]["Type"] }

/** Null removes a field. Undefined leaves it as it is. */
type ChangesOf<F extends Fields> = object & { readonly [Key in keyof F]?: F[Key]["Type"] | null | undefined }

export type Parts = Values<typeof fields>
export type Changes = ChangesOf<typeof fields>

interface Codec<F extends Fields> {
  /** Returns the known fields. It leaves out one that fails its Schema, so that the post can still be shown. */
  readonly read: (blob: PartsBlob.PartsBlob | undefined) => Values<F>
  /** Fails with a sentence that names the field, if a value fails its Schema. */
  readonly patchOf: (changes: ChangesOf<F>) => Result.Result<PartsBlob.Patch, string>
}

export const codecOf = <F extends Fields>(described: F): Codec<F> => {
  const codecs = Object.entries(described).map(([key, schema]) => {
    const json = Schema.toCodecJson(schema)
    return { key, decode: Schema.decodeUnknownExit(json), encode: Schema.encodeUnknownResult(json) }
  })
  return {
    read: (blob) => {
      const stored = PartsBlob.toJson(blob)
      return Object.fromEntries(codecs.flatMap(({ decode, key }) => {
        const exit = Object.hasOwn(stored, key) ? decode(stored[key]) : undefined
        return exit !== undefined && Exit.isSuccess(exit) ? [[key, exit.value]] : []
      })) as Values<F>
    },
    patchOf: (changes) => {
      const patch: Record<string, Schema.Json> = {}
      for (const { encode, key } of codecs) {
        const value: unknown = changes[key]
        if (value === undefined) continue
        const encoded = value === null ? Result.succeed(null) : encode(value)
        if (Result.isFailure(encoded)) return Result.fail(`${key} is invalid: ${encoded.failure.message}`)
        patch[key] = encoded.success
      }
      return Result.succeed(patch)
    }
  }
}

export const { patchOf, read }: Codec<typeof fields> = codecOf(fields)

/** Whether a post with these parts says something without text and attachments. */
export const replaceText = (blob: PartsBlob.PartsBlob | undefined): boolean => {
  const { custom, quote } = read(blob)
  return quote !== undefined || CustomFields.hasAny(custom)
}

/** When a post was written, in milliseconds since 1970. */
export const createdAt = (id: PostId, blob: PartsBlob.PartsBlob | undefined): number =>
  (blob?.includes('"createdAt":') === true ? read(blob).createdAt : undefined) ?? Snowflake.millisOf(id)

/** The time that clients get as a post's `created_at`. */
export const shownAt = (id: PostId, blob: PartsBlob.PartsBlob | undefined): number =>
  (blob?.includes('"shownAt":') === true ? read(blob).shownAt : undefined) ?? createdAt(id, blob)

/** Dates a new post whose id is ahead of the clock by `leadMillis`. If its parts are full, it keeps the id's time. */
export const dated = <A extends { readonly parts?: PartsBlob.PartsBlob }>(
  draft: A,
  id: bigint,
  leadMillis: number
): A =>
  leadMillis === 0 ? draft : PartsBlob.attach(
    draft,
    Result.getOrUndefined(PartsBlob.patched(draft.parts, { createdAt: Snowflake.millisOf(id) - leadMillis }))
  )

/** The group of a post or a draft. Parses only parts that may have one. */
export const groupOf = ({ parts }: { readonly parts?: PartsBlob.PartsBlob }): AccountId | null =>
  parts?.includes('"group":') === true ? read(parts).group ?? null : null

/** The visibility to which a post was narrowed. Parses only parts that may have one. */
export const narrowedTo = (blob: PartsBlob.PartsBlob | undefined): Visibility | undefined =>
  blob?.includes('"narrowed":') === true ? read(blob).narrowed?.to : undefined
