/** A group's pinned posts, without those that a member has as important ones. */
import type { ReactNode } from "react"
import { Pinned } from "../../accounts/Pinned.tsx"
import { type Group, isMember } from "../Group.ts"
import { CountedPost } from "../threads/ThreadView.tsx"
import { useImportant } from "./Queries.ts"

export const OrdinaryPins = ({ group }: { readonly group: Group }): ReactNode => (
  <Pinned
    account={group}
    except={useImportant(group.id, isMember(group)).map(({ post }) => post.id)}
    render={(post) => <CountedPost key={post.id} group={group} post={post} />}
  />
)
