/** The constant parts of a status's JSON, in the order in which StatusJson.ts writes them. */
import type { KeysIn, Without } from "../../http/json/Mismatches.ts"
import type { Status } from "./PostSchemas.ts"

const piece = <Json extends string>(json: Json & Without<Exclude<KeysIn<Json>, keyof Status>>): Buffer =>
  Buffer.from(json)

export const pieces = {
  id: piece(`{"id":"`),
  createdAt: piece(`","created_at":"`),
  replyTo: piece(`","in_reply_to_id":`),
  replyToAuthor: piece(`,"in_reply_to_account_id":`),
  sensitive: piece(`,"sensitive":`),
  spoiler: piece(`,"spoiler_text":`),
  visibility: piece(`,"visibility":"`),
  language: piece(`","language":`),
  ofUri: piece("/statuses/"),
  url: piece(`","url":"`),
  replies: piece(`","replies_count":`),
  reposts: piece(`,"reblogs_count":`),
  likes: piece(`,"favourites_count":`),
  quotes: piece(`,"quotes_count":`),
  editedAt: piece(`,"edited_at":`),
  content: piece(`,"content":`),
  mentions: piece(`,"mentions":`),
  tags: piece(`,"tags":`),
  media: piece(`,"media_attachments":`),
  account: piece(`,"account":`)
}
