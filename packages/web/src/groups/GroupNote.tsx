/** Names the group of a post, above it. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { accountQuery } from "../api/Queries.ts"
import { Icon } from "../parts/Icon.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { type GroupName, pathOfGroup } from "./Group.ts"

/** A post has only the group's username, which shows until its name is loaded. */
export const GroupNote = ({ group }: { readonly group: GroupName }): ReactNode => {
  const { data } = useQuery({ ...accountQuery(useApi(), group.acct), staleTime: 600_000 })
  return (
    <p className="post-reason post-group">
      <Icon name="users" />
      <a href={pathOfGroup(group)}>
        <bdi>{data === undefined ? `@${group.acct}` : nameOf(data)}</bdi>
      </a>
    </p>
  )
}
