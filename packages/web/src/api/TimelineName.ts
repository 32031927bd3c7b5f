/** Names a timeline. It is part of the key of its query. */

type Source =
  | { readonly kind: "home" | "public" | "favourites" | "bookmarks" | "popular" | "community" }
  /** An empty `below` begins with the newest post. */
  | { readonly kind: "search"; readonly text: string; readonly below: string; readonly groupId?: string }
  | { readonly kind: "tag"; readonly tag: string }
  | { readonly kind: "link"; readonly url: string }
  /** `asThreads` is for groups: only their first posts, with the replies kept beside them. */
  | { readonly kind: "group" | "list"; readonly id: string; readonly asThreads?: true }
  | { readonly kind: "account"; readonly id: string; readonly show: "posts" | "replies" | "media" }

/** A timeline that the app can show. `navigation/Visit.ts` explains `visit`. */
export type TimelineName = Source & { readonly visit?: string | undefined }
