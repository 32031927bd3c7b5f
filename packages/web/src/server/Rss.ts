/** Writes RSS 2.0. Titles are plain text. The description of an item is HTML, so its texts are escaped twice. */
import type { Post } from "../api/Api.ts"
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

const picturesHtml = (post: Post): string => {
  if (post.sensitive && post.mediaAttachments.length > 0) return linkTo(post.url ?? "", picturesLabel(post))
  return shownPictures(post)
    .map(({ description, url }) => `<p><img src="${escape(url ?? "")}" alt="${escape(description ?? "")}"></p>`)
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

const htmlOf = (post: Post, origin: string): string =>
  replyHtml(post, origin) + (hasWarning(post)
    ? `<p><strong>Content warning:</strong> ${escape(post.spoilerText)}</p>${linkTo(post.url ?? "", "Show the post")}`
    : withoutQuoteLink(post.content) + picturesHtml(post) + pollHtml(post) + quoteHtml(post))

const itemOf = (post: Post, origin: string): string =>
  [
    element("title", headlineOf(post, titleMax)),
    `<guid isPermaLink="true">${escape(post.url ?? "")}</guid>`,
    element("link", post.url ?? ""),
    element("dc:creator", titleOf(post.account)),
    element("pubDate", new Date(post.createdAt).toUTCString()),
    post.editedAt ? element("atom:updated", post.editedAt) : "",
    element("description", htmlOf(post, origin)),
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
