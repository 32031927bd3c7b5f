/** The lists that only the moderators of a group can read. */
import { useInfiniteQuery } from "@tanstack/react-query"
import { listQuery, useAdmin } from "../../api/Admin.ts"
import type { Group } from "../Group.ts"
import { groupsRoute } from "../useChange.ts"

export type PeopleList = "bans" | "invitations" | "requests"

export const useList = <List extends PeopleList | "reports">({ id }: Group, list: List) =>
  useInfiniteQuery({ ...listQuery(useAdmin(), `${groupsRoute}/${id}/${list}`, {}), staleTime: 0 })
