/** Whether visitors must log in before they read. The API enforces it; this only spares them pages full of errors. */
import { useQuery } from "@tanstack/react-query"
import type { Instance } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import type { Route } from "../navigation/Page.ts"

const forVisitors: ReadonlySet<string> = new Set(["about", "join", "shortcuts", "signed-in"])

/** Whether a members-only server shows this page to visitors. */
export const isForVisitors = ({ name }: Route): boolean => forVisitors.has(name)

export const isMembersOnly = (instance: Instance | undefined): boolean => instance?.membersOnly === true

/** Whether the reader is a visitor of a members-only server. */
export const useIsShutOut = (): boolean => {
  const { data: instance } = useQuery(instanceQuery(useApi()))
  return useMe() === undefined && isMembersOnly(instance)
}

export const useIsMembersOnly = (): boolean => isMembersOnly(useQuery(instanceQuery(useApi())).data)
