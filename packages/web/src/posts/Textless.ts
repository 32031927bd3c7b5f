/** What stands for a post without text. */
import type { Post } from "../api/Api.ts"

/** Whether the post has nothing but an app's custom fields, which only that app can show. */
export const isBareActivity = (post: Post): boolean =>
  "custom" in post && post.content === "" && post.mediaAttachments.length === 0 && !post.poll

export const activityLabel = (post: Post, word: string): string =>
  "activityType" in post ? `${word} · ${String(post.activityType)}` : word

export const textlessLabel = (post: Post, words: { readonly activity: string; readonly picture: string }): string =>
  isBareActivity(post) ? activityLabel(post, words.activity) : words.picture
