/** What stands for a post without text. */
import type { Post } from "../api/Api.ts"

/** Whether the post has nothing but an app's custom fields, which only that app can show. */
export const isBareActivity = (post: Post): boolean =>
  post.custom !== undefined && post.content === "" && post.mediaAttachments.length === 0 && !post.poll

export const activityLabel = (post: Post, word: string): string =>
  post.activityType === undefined ? word : `${word} · ${post.activityType}`

export const textlessLabel = (post: Post, words: { readonly activity: string; readonly picture: string }): string =>
  isBareActivity(post) ? activityLabel(post, words.activity) : words.picture
