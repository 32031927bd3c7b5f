/** Loads the group that a page is about. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { accountQuery } from "../api/Queries.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import { Moved } from "../navigation/Moved.tsx"
import { Failed, Loading } from "../parts/States.tsx"
import { pathOfAccount } from "../posts/Addresses.ts"
import type { Group } from "./Group.ts"
import { groupQuery } from "./Queries.ts"

interface WithGroupProps {
  readonly name: string
  readonly children: (group: Group) => ReactNode
}

/** The profile takes over for a person, and says so if a group is suspended. */
export const WithGroup = ({ children, name }: WithGroupProps): ReactNode => {
  const api = useApi()
  const found = useQuery(accountQuery(api, name))
  const account = found.data
  const isGroup = account?.group === true && account.suspended !== true
  const group = useQuery({ ...groupQuery(api, account?.id ?? ""), enabled: isGroup })
  if (account !== undefined && !isGroup) return <Moved to={pathOfAccount(account)} />
  if (isMissing(found.error) || isMissing(group.error)) return <Missing />
  if (group.data !== undefined) return children(group.data)
  const failed = [found, group].find(({ isError }) => isError)
  return failed === undefined ? <Loading /> : <Failed onRetry={() => void failed.refetch()} />
}
