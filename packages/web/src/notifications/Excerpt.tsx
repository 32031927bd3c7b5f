/** The post that a notification is about. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { wasDeleted } from "../api/Cache.ts"
import { postQuery } from "../api/Queries.ts"
import { useFilter } from "../filters/Contexts.ts"
import { pathOfPost } from "../posts/Addresses.ts"
import { directionOf } from "../posts/Direction.ts"
import { excerpt } from "../posts/PlainText.ts"
import { textlessLabel } from "../posts/Textless.ts"
import { useWords } from "../words/Words.ts"
import type { Group } from "./Groups.ts"

/** Most characters of a post. */
export const excerptMax = 200

/** The beginning of a post. What a filter or a content warning covers stays covered. */
export const Excerpt = ({ post }: { readonly post: Post }): ReactNode => {
  const words = useWords()
  const text = useFilter(post) ??
    (post.spoilerText || excerpt(post.content, excerptMax) || textlessLabel(post, words))
  const lang = post.language ?? undefined
  return <a className="notification-post" href={pathOfPost(post)} dir={directionOf(text)} lang={lang}>{text}</a>
}

export const usePost = (group: Group): Post | undefined =>
  useQuery({
    ...postQuery(useApi(), group.postId ?? ""),
    enabled: () => group.postId !== undefined && !wasDeleted({ id: group.postId }),
    staleTime: Infinity
  }).data
