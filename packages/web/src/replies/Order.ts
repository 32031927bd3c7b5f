/** In which order the page of a post has its replies. */
import type { Post } from "../api/Api.ts"

export const orders = ["top", "oldest"] as const
export type Order = (typeof orders)[number]

/** Direct replies from which the reader can choose. */
const longFrom = 10

export const isLong = (post: Post): boolean => post.repliesCount >= longFrom

export const orderOf = (post: Post, query: URLSearchParams): Order =>
  isLong(post) && query.get("order") !== "oldest" ? "top" : "oldest"
