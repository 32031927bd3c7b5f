/** The viewer's role. The server checks each request, too. */
import type { Role } from "@rookery/domain/accounts/Roles"
import { useQuery } from "@tanstack/react-query"
import { useApi } from "../../api/ApiContext.ts"
import { ownAccountQuery } from "../../api/Queries.ts"
import { useMe } from "../../auth/Accounts.ts"
import { roleOf } from "../../auth/Roles.ts"

export const useOwnRole = (): Role =>
  roleOf(useQuery({ ...ownAccountQuery(useApi()), enabled: useMe() !== undefined }).data?.role)
