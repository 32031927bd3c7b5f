/** Describes the keys that ReplyStates.ts adds to a status. */
import { refusals } from "@rookery/domain/replies/Refusals"
import { about, Flag, Id, list, oneOf, optional } from "../../http/Output.ts"

export const ofStatus = () => ({
  reply_refusal: about(
    optional(oneOf(refusals)),
    "Why the thread takes no reply from the caller. A reply has this and the next two keys only alone and in its thread"
  ),
  thread_locked: about(optional(Flag), "Only the group's moderators can reply"),
  reply_hidden: about(optional(Flag), "The author of the thread has hidden this reply"),
  hidden_reply_ids: about(optional(list(Id)), "The replies that the caller has hidden from this thread of theirs"),
  folded_reply_ids: about(
    optional(list(Id)),
    "For all but the thread's author: its hidden replies. Outside groups, only the last hidden public and unlisted ones"
  )
})
