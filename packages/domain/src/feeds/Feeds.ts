/**
 * An app's feeds for things, such as a recipe. A feed is stored, delivered and followed as a hashtag, under a tag like
 * `F12:recipe:42`. Hashtags are normalized to lower case wherever they enter, in every release, so nobody can spell it.
 */
import { Result } from "effect"
import * as Apps from "../apps/Apps.ts"
import * as PostText from "../formatting/PostText.ts"
import * as Parts from "../posts/Parts.ts"
import type { PartsBlob } from "../posts/PartsBlob.ts"
import { tagKey } from "../text/Letters.ts"
import { tagsMax } from "../text/TextTokens.ts"

/** Most feeds of one post. */
export const perPostMax = 20

export const tagPrefix = "F"

export const nameRule = `${Apps.externalIdRule}, and not be . or ..`

/** Clients would resolve `.` and `..` in the path of a URL. */
export const isName = (text: string): boolean => Apps.isExternalId(text) && text !== "." && text !== ".."

export interface Feed {
  /** The id in `apps`, which is the same in all datacenters. */
  readonly app: bigint
  readonly name: string
}

/** The stored form of a valid name. */
export const tagOf = (app: bigint, name: string): string => `${tagPrefix}${app}:${name}`

export const isTag = (tag: string): boolean => tag.startsWith(tagPrefix)

/** The reverse of `tagOf`. Undefined for a hashtag. */
export const ofTag = (tag: string): Feed | undefined => {
  const app = /^F([0-9]{1,19}):/.exec(tag)
  return app === null ? undefined : { app: BigInt(app[1]!), name: tag.slice(app[0].length) }
}

/** Leaves out hashtags. */
export const namesOf = (tags: ReadonlyArray<string>): ReadonlyArray<string> =>
  tags.flatMap((tag) => ofTag(tag)?.name ?? [])

/** Returns the part `feeds` of a post, or a sentence that says what is wrong. Null if there are no names. */
export const partOf = (
  app: bigint,
  names: ReadonlyArray<string>,
  visibility: string
): Result.Result<ReadonlyArray<string> | null, string> => {
  const distinct = [...new Set(names)]
  if (distinct.length === 0) return Result.succeed(null)
  if (distinct.length > perPostMax) return Result.fail(`A post can be in at most ${perPostMax} feeds`)
  if (!distinct.every(isName)) return Result.fail(`The name of a feed ${nameRule}`)
  if (visibility !== "public") return Result.fail("Only a public post can be in feeds")
  return Result.succeed(distinct.map((name) => tagOf(app, name)))
}

interface WithParts {
  readonly parts?: PartsBlob | null | undefined
}

const none: ReadonlyArray<string> = []

/** The tags of the feeds of a post or a draft. Parses only parts that may have some. */
export const tagsOf = ({ parts }: WithParts): ReadonlyArray<string> =>
  parts?.includes('"feeds":') === true ? Parts.read(parts).feeds ?? none : none

/** All tags of a post. Other datacenters refuse more than `tagsMax`, so feeds displace the last hashtags. */
export const withHashtags = (feeds: ReadonlyArray<string>, hashtags: ReadonlyArray<string>): ReadonlyArray<string> =>
  feeds.length === 0 ? hashtags : [...feeds, ...hashtags].slice(0, tagsMax)

/** The same from a post's text and parts: what `post_tags` stores. */
export const tagsWithText = (post: PostText.Source & WithParts): ReadonlyArray<string> =>
  withHashtags(tagsOf(post), PostText.tagsOf(post))

/** Normalizes a tag that another datacenter has sent. Its message may have been queued by an earlier release. */
export const storedKey = (tag: string): string => isTag(tag) ? tag : tagKey(tag)
