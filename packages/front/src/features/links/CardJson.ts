/** The `PreviewCard` entity. */
import { withoutEmoji } from "@rookery/domain/community/CustomEmoji"
import * as PostText from "@rookery/domain/formatting/PostText"
import { type Card, lengthsMax } from "@rookery/domain/links/Card"
import type * as Links from "@rookery/domain/links/Links"
import * as Media from "@rookery/domain/media/Media"
import type { Post } from "@rookery/domain/posts/Post"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { Addresses } from "../../http/Addresses.ts"
import * as JsonBytes from "../../read/json/JsonBytes.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as Emoji from "../community/Emoji.ts"
import { linksOf, urlOf } from "../media/MediaJson.ts"
import { lineOf } from "./PageTags.ts"

/** The part of a card that depends on the viewer, and on the present state of a post or an account. */
export type LiveCard = Links.OwnLink | { readonly kind: "creator"; readonly username: string; readonly id: bigint }

export const liveCardOf = (link: Links.Link | undefined, card: Card | undefined): LiveCard | undefined => {
  if (link?.kind !== "page") return link
  return card?.creatorId === undefined ? undefined : { kind: "creator", username: card.creator, id: card.creatorId }
}

type Creator = ReturnType<typeof AccountJson.entity>

type Picture = Omit<NonNullable<Card["picture"]>, "key"> & { readonly url: string }

type Shown = Omit<Card, "creator" | "link" | "picture"> & { readonly picture: Picture | undefined }

/** There are no embedded players, since they would load from other sites. */
const entityOf = (card: Shown, authorUrl: string | undefined, account: Creator | null) => {
  const { authorName: name, picture } = card
  return {
    url: card.url,
    title: card.title,
    description: card.description,
    language: card.language || null,
    type: "link" as const,
    author_name: name,
    author_url: authorUrl ?? "",
    provider_name: card.siteName,
    provider_url: new URL(card.url).origin,
    html: "",
    width: picture?.width ?? 0,
    height: picture?.height ?? 0,
    image: picture?.url ?? null,
    image_description: picture?.description ?? "",
    embed_url: "",
    blurhash: picture?.blurhash || null,
    published_at: card.publishedAt || null,
    authors: name === "" && authorUrl === undefined ? [] : [{ name, url: authorUrl ?? "", account }]
  }
}

export type Entity = ReturnType<typeof entityOf>

const writeAuthor = (author: Entity["authors"][number]): void =>
  JsonBytes.object(author, { account: (account) => JsonBytes.slot("creator", JsonBytes.value, account) })

/** Writes the card of a status, with a slot for what is live. */
export const write = (card: Entity | null, live: LiveCard | undefined): void => {
  if (live === undefined) JsonBytes.value(card)
  else if (card === null) JsonBytes.slot("card", JsonBytes.value, card)
  else JsonBytes.object(card, { authors: (authors) => JsonBytes.list(authors, writeAuthor) })
}

/** The card of another site's page, which leads to `target`. CardStates.ts adds its creator's account. */
export const ofPage = (card: Card, target: string | undefined, addresses: Addresses): Entity => {
  const { creator, creatorId } = card
  const authorUrl = creatorId === undefined ? undefined : AccountJson.profileUrl(addresses.publicUrl, creator)
  const picture = card.picture && { ...card.picture, url: urlOf(card.picture.key, addresses) }
  return { ...entityOf({ ...card, picture }, authorUrl, null), url: target ?? card.link }
}

const avatarOf = ({ avatar, avatarDescription: description }: AccountRow, addresses: Addresses): Picture | undefined =>
  avatar === null
    ? undefined
    : { url: urlOf(Media.stillKeyOf(avatar, "avatar"), addresses), width: 400, height: 400, blurhash: "", description }

const pictureOf = (post: Post, author: AccountRow, addresses: Addresses): Picture | undefined => {
  const first = post.media.find(({ file }) => file === undefined)
  if (first === undefined || post.sensitive || post.spoiler !== "" || author.sensitized === true) return undefined
  const { blurhash, description, extension, small, stem } = first
  const url = linksOf(first, addresses, post)(Media.keyOf(stem, "small", extension))
  return { url, ...small, blurhash, description: description ?? "" }
}

/**
 * The card of a profile of this server, or of one of its posts. A content warning stands for the post's text.
 * `postAddresses` are those with which the viewer can load the post's files.
 */
export const ofOwn = (
  author: AccountRow,
  post: Post | undefined,
  settings: Addresses & { readonly title: string },
  postAddresses: Addresses
): Entity => {
  const profile = AccountJson.profileUrl(settings.publicUrl, author.username)
  const emojis = Emoji.of(settings, author.displayName, (name) => [name])
  const authorName = lineOf(withoutEmoji(author.displayName, emojis), lengthsMax.name) || author.username
  const card: Shown = {
    url: post === undefined ? profile : `${profile}/${post.id}`,
    title: `${authorName} (@${author.username})`,
    description: lineOf(
      post === undefined ? author.note : post.spoiler || PostText.shownOf(post),
      lengthsMax.description
    ),
    siteName: settings.title,
    authorName,
    language: post?.language ?? "",
    publishedAt: "",
    picture: (post && pictureOf(post, author, postAddresses)) ?? avatarOf(author, settings)
  }
  return entityOf(card, profile, AccountJson.entity(author, settings))
}
