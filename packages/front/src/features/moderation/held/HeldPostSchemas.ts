/** Describes the posts that wait for a moderator. */
import { choices } from "@rookery/domain/posts/Audience"
import { about, each, entity, Id, list, oneOf, orNull, Text, Time } from "../../../http/Output.ts"
import * as AccountSchemas from "../../accounts/AccountSchemas.ts"
import * as MediaSchemas from "../../media/MediaSchemas.ts"

export const HeldPost = entity("HeldPost", "A post that a keyword rule holds until a moderator decides", () => ({
  id: Id,
  account: AccountSchemas.Account,
  keywords: about(Text, "The keywords that were found, each in quotation marks"),
  created_at: about(Time, "When the post was held"),
  scheduled_at: about(Time, "An approved post is not published before this time"),
  text: about(Text, "As the author wrote it, without HTML"),
  spoiler_text: Text,
  poll_options: list(Text),
  media_attachments: list(MediaSchemas.MediaAttachment),
  visibility: oneOf(choices),
  group_username: orNull(Text),
  ...each(["group_id", "in_reply_to_id", "quoted_status_id"], orNull(Id))
}))
