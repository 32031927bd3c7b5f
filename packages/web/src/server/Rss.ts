/** Writes RSS 2.0. Titles are plain text. The description of an item is HTML, so its texts are escaped twice. */
import * as Media from "@rookery/domain/media/Media"
import type { Picture, Post } from "../api/Api.ts"
import { factsOf, isFile } from "../files/Attached.ts"
import { isClip } from "../media/Kind.ts"
import { quotedIn, withoutQuoteLink } from "../quotes/Quoted.ts"
import { escape } from "./Escape.ts"
import { hasWarning, headlineOf, picturesLabel, shownPictures, titleOf } from "./Summary.ts"

export interface Channel {
  readonly title: string
  readonly description: string
  /** The page of the same posts. */
  readonly link: string
  readonly posts: ReadonlyArray<Post>
}

const titleMax = 80

const element = (name: string, text: string): string => `<${name}>${escape(text)}</${name}>`

const linkTo = (url: string, text: string): string => `<p><a href="${escape(url)}">${escape(text)}</a></p>`

const replyHtml = ({ account, inReplyToAccountId, inReplyToId, mentions }: Post, origin: string): string => {
  if (!inReplyToId) return ""
  const name = [account, ...mentions].find(({ id }) => id === inReplyToAccountId)?.acct
  // A post's address with another name leads to the right one.
  const url = `${origin}/@${name ?? account.acct}/${inReplyToId}`
  return linkTo(url, name === undefined ? "In reply to a post" : `In reply to @${name}`)
}

/** Readers without a player show the link. */
const clipHtml = ({ description, previewUrl, type, url }: Picture): string => {
  const [tag, poster] = type === "audio" ? ["audio", ""] : ["video", ` poster="${escape(previewUrl ?? "")}"`]
  return `<p><${tag} src="${escape(url ?? "")}"${poster} controls preload="none"></${tag}></p>` +
    linkTo(url ?? "", description || (type === "audio" ? "Audio" : "Video"))
}

const pictureHtml = ({ description, url }: Picture): string =>
  `<p><img src="${escape(url ?? "")}" alt="${escape(description ?? "")}"></p>`

const fileHtml = (attachment: Picture): string => {
  const file = attachment.file!
  return linkTo(attachment.url ?? "", `${file.name} (${factsOf(file, "en")})`)
}

/** For podcast players. An item has one at most, and a length of 0 says that it is unknown. */
const enclosureOf = (post: Post): string => {
  const clip = shownPictures(post).find(isClip)
  if (!clip?.url) return ""
  return `<enclosure url="${escape(clip.url)}" length="0" type="${Media.typeOf(new URL(clip.url).pathname)}"/>`
}

const picturesHtml = (post: Post): string => {
  if (post.sensitive && post.mediaAttachments.length > 0) return linkTo(post.url ?? "", picturesLabel(post))
  return shownPictures(post).map((one) => isClip(one) ? clipHtml(one) : isFile(one) ? fileHtml(one) : pictureHtml(one))
    .join("")
}

const pollHtml = ({ poll, url }: Post): string =>
  poll
    ? `<ul>${poll.options.map(({ title }) => element("li", title)).join("")}</ul>${linkTo(url ?? "", "Open the poll")}`
    : ""

const quotedMax = 300

const quoteHtml = (post: Post): string => {
  if (!post.quote) return ""
  const quoted = quotedIn(post)
  return quoted === undefined
    ? element("p", "The quoted post is not available.")
    : `<blockquote>${linkTo(quoted.url ?? "", titleOf(quoted.account))}${
      element("p", headlineOf(quoted, quotedMax))
    }</blockquote>`
}

const cardHtml = ({ card }: Post): string =>
  card ? `<blockquote>${linkTo(card.url, card.title)}${element("p", card.description)}</blockquote>` : ""

const htmlOf = (post: Post, origin: string): string =>
  replyHtml(post, origin) + (hasWarning(post)
    ? `<p><strong>Content warning:</strong> ${escape(post.spoilerText)}</p>${linkTo(post.url ?? "", "Show the post")}`
    : withoutQuoteLink(post.content) + picturesHtml(post) + pollHtml(post) + cardHtml(post) + quoteHtml(post))

const itemOf = (post: Post, origin: string): string =>
  [
    element("title", headlineOf(post, titleMax)),
    `<guid isPermaLink="true">${escape(post.url ?? "")}</guid>`,
    element("link", post.url ?? ""),
    element("dc:creator", titleOf(post.account)),
    element("pubDate", new Date(post.createdAt).toUTCString()),
    post.editedAt ? element("atom:updated", post.editedAt) : "",
    element("description", htmlOf(post, origin)),
    enclosureOf(post),
    // Hashtags are words of the text.
    ...(hasWarning(post) ? [] : post.tags.map(({ name }) => element("category", name)))
  ].join("")

/** `origin` is the server's public URL, and `path` that of the feed. */
export const rssOf = ({ description, link, posts, title }: Channel, origin: string, path: string): string =>
  '<?xml version="1.0" encoding="UTF-8"?>' +
  '<rss version="2.0" xmlns:atom="http://www.w3.org/2005/Atom" ' +
  'xmlns:dc="http://purl.org/dc/elements/1.1/"><channel>' +
  element("title", title) + element("description", description) + element("link", link) +
  `<atom:link rel="self" type="application/rss+xml" href="${escape(origin + path)}"/>` +
  `${posts.map((post) => `<item>${itemOf(post, origin)}</item>`).join("")}</channel></rss>`
