/** Who can see a post. For Mastodon's apps, the API shows a comment as `private`, and "only me" as `direct`. */
import type { Post } from "../api/Api.ts"

export type Visibility = Post["visibility"] | NonNullable<Post["audience"]>

type Shown = Pick<Post, "audience" | "visibility">

export const visibilityOf = ({ audience, visibility }: Shown): Visibility => audience ?? visibility

export const isMessage = (post: Shown): boolean => visibilityOf(post) === "direct"
