/** Why a thread takes no reply from somebody. The names are those of the client API. */
export const texts = {
  locked: "The moderators of the group have locked this thread",
  followers: "Only followers of the author of this thread, and people whom it mentions, can reply",
  mentioned: "Only people whom the first post of this thread mentions can reply",
  nobody: "The author of this thread has turned replies off"
} as const

export type Refusal = keyof typeof texts

export const refusals = Object.keys(texts) as ReadonlyArray<Refusal>

/** No status announces this one, since that would cost every read of a reply a look at its first post's author. */
export const blocked = "A block between you and the author of this thread keeps you from replying"

/** No status announces this one either, so that no timeline shows who has turned safety mode on. */
export const safetyMode = "For now, only people whom the author follows can reply or quote"
