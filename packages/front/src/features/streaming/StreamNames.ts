/**
 * Names and keys of streams. The key of a stream is its name in the client API. Keys of hashtag streams also have the
 * tag: `hashtag:#cats`. Those of list streams and group streams have an id: `list:12`. Those of reactions have the ids
 * of their posts: `reactions:12,34`. Those of feeds have their tag, after `forApp`: `feed:F12:recipe:42`.
 */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"

/** Streams of one person, with the scope that each needs. */
const personal: ReadonlyMap<string, string> = new Map([
  ["user", "read:statuses"],
  ["user:notification", "read:notifications"],
  ["direct", "read:statuses"]
])

/** Suffix of the names of streams that show only posts with pictures. */
const onlyMedia = ":media"

/** Streams with a parameter or with many readers, and the scope that each needs. The names have no parameter here. */
const shared: ReadonlyMap<string, string> = new Map([
  ...["public", "public:local", "public:remote"].flatMap((name) =>
    [[name, "read:statuses"], [name + onlyMedia, "read:statuses"]] as const
  ),
  ["hashtag", "read:statuses"],
  ["hashtag:local", "read:statuses"],
  ["list", "read:statuses"],
  ["group", "read:statuses"],
  ["feed", "read:statuses"],
  ["reactions", "read:statuses"]
])

/** Shared streams that need a tag. */
const tagged: ReadonlySet<string> = new Set(["hashtag:local", "hashtag"])

/** Maximum length of a tag, in characters. */
const tagMax = 200

/** Parameters that some streams need besides their name. */
export interface Parameters {
  readonly tag: string | undefined
  readonly list: string | undefined
  readonly group?: string | undefined
  /** Ids, separated by commas. */
  readonly posts?: string | undefined
  readonly feed?: string | undefined
}

const listPrefix = "list:"
const groupPrefix = "group:"
const feedPrefix = "feed:"
const reactionsPrefix = "reactions:"

const areIds = (text: string): boolean => {
  const ids = text === "" ? [] : text.split(",", Reactions.watchedMax + 1)
  return ids.length <= Reactions.watchedMax && ids.every((id) => Snowflake.parse(id) !== undefined)
}

export const all: ReadonlyArray<string> = [...personal.keys(), ...shared.keys()]

/** Whether a stream has this name. It may still need a parameter. */
export const isKnown = (name: string): boolean => personal.has(name) || shared.has(name)

/** Returns the key of a stream; undefined if the name is unknown, or its parameter is missing or invalid. */
export const parse = (name: string, { feed = "", group, list, posts = "", tag }: Parameters): string | undefined => {
  if (name === "feed") return Feeds.isName(feed) ? feedPrefix + feed : undefined
  if (name === "reactions") return areIds(posts) ? reactionsPrefix + posts : undefined
  if (name === "list" || name === "group") {
    const id = Snowflake.parse((name === "list" ? list : group) ?? "")
    return id === undefined ? undefined : `${name}:${id}`
  }
  if (tagged.has(name)) {
    return tag === undefined || tag === "" || tag.length > tagMax ? undefined : `${name}:#${TextTokens.tagKeyOf(tag)}`
  }
  return personal.has(name) || shared.has(name) ? name : undefined
}

/** Completes a parsed key with the caller's app. Undefined for a feed if the caller has none. */
export const forApp = (key: string, app: bigint | undefined): string | undefined => {
  if (!key.startsWith(feedPrefix)) return key
  return app === undefined ? undefined : feedPrefix + Feeds.tagOf(app, key.slice(feedPrefix.length))
}

/** Returns the list of a list stream; undefined for other streams. */
export const listOf = (key: string): bigint | undefined =>
  key.startsWith(listPrefix) ? BigInt(key.slice(listPrefix.length)) : undefined

export const ofGroup = (group: bigint): string => `${groupPrefix}${group}`

/** Returns the group of a group stream; undefined for other streams. */
export const groupOf = (key: string): AccountId | undefined =>
  key.startsWith(groupPrefix) ? AccountId.make(BigInt(key.slice(groupPrefix.length))) : undefined

/** Returns the posts of a stream of reactions; undefined for other streams. */
export const postsOf = (key: string): ReadonlyArray<bigint> | undefined =>
  key.startsWith(reactionsPrefix)
    ? key.slice(reactionsPrefix.length).split(",").flatMap((id) => Snowflake.parse(id) ?? [])
    : undefined

const nameOf = (key: string): string => {
  if (key.startsWith(reactionsPrefix)) return "reactions"
  if (key.startsWith(groupPrefix)) return "group"
  if (key.startsWith(listPrefix)) return "list"
  if (key.startsWith(feedPrefix)) return "feed"
  for (const name of tagged) if (key.startsWith(`${name}:#`)) return name
  return key
}

/**
 * Returns the name of the variant that shows only posts with pictures. Only public streams have one; other names stay
 * as they are.
 */
export const withOnlyMedia = (name: string): string => shared.has(name + onlyMedia) ? name + onlyMedia : name

/** Whether the stream shows only posts with pictures. */
export const isOnlyMedia = (key: string): boolean => key.endsWith(onlyMedia) && shared.has(key)

/**
 * Returns the keys of the streams that show a new post of a public or hashtag timeline. Some of them show it only if it
 * has pictures. Local streams show posts of this datacenter, and remote streams those of other datacenters.
 */
export const ofPublicTimeline = (timeline: string, isRemote: boolean): ReadonlyArray<string> => {
  const tag = PublicTimelines.tagOf(timeline)
  if (tag === undefined) {
    return ["public", isRemote ? "public:remote" : "public:local"].flatMap((name) => [name, name + onlyMedia])
  }
  if (Feeds.isTag(tag)) return [feedPrefix + tag]
  return isRemote ? [`hashtag:${timeline}`] : [`hashtag:${timeline}`, `hashtag:local:${timeline}`]
}

/** Returns the scope that a token needs for this stream. */
export const scopeOf = (key: string): string => {
  const name = nameOf(key)
  return personal.get(name) ?? shared.get(name) ?? "read:statuses"
}

/** Returns the key of a hashtag's stream with the variants of letters that the client sent in `tag`. Other keys stay. */
export const asSpelled = (key: string, tag: string): string =>
  tagged.has(nameOf(key)) ? `${nameOf(key)}:#${TextTokens.tagNameOf(tag)}` : key

/** Returns the stream's name in the client API, followed by its tag or id if it has one. */
export const wireName = (key: string): ReadonlyArray<string> => {
  const name = nameOf(key)
  if (key.startsWith("account:") || key.startsWith("thread:")) return key.split(":")
  if (name === "list" || name === "group") return [name, key.slice(name.length + 1)]
  if (name === "feed") return [name, ...Feeds.namesOf([key.slice(feedPrefix.length)])]
  return name === key ? [key] : [name, key.slice(name.length + 2)]
}

/** Whether the stream belongs to one person. */
export const isPersonal = (key: string): boolean => personal.has(key)
