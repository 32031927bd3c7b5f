import type { PostDraft } from "@rookery/domain/posts/Post"

/** Makes the draft of a public post. `more` replaces single fields. */
export const draft = (text: string, more: Partial<PostDraft> = {}): PostDraft => ({
  text,
  spoiler: "",
  sensitive: false,
  visibility: "public",
  language: null,
  replyTo: null,
  repostOf: null,
  ...more
})
