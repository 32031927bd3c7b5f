/** How the person can log in: second factors, passkeys and single sign-on. */
import { useQuery, type UseQueryResult } from "@tanstack/react-query"
import type { Json } from "../api/Api.ts"
import { useOwnAccount } from "../api/OwnAccount.ts"

export type Method = Methods["methods"][number]

export type Methods = Json<"GET", "/api/x/account/log-in">

export const useMethods = (): UseQueryResult<Methods> => {
  const call = useOwnAccount()
  return useQuery({ queryKey: ["own account", "log-in"], queryFn: () => call("GET", "/log-in"), staleTime: 0 })
}

export const hasSecondFactor = ({ methods }: Methods): boolean => methods.some(({ type }) => type !== "sso")

export const isLinked = ({ methods, provider }: Methods): boolean =>
  methods.some(({ name, type }) => type === "sso" && name === provider?.issuer)
