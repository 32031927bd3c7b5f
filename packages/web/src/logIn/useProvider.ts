import { useOwnAccount } from "../api/OwnAccount.ts"

/** Returns a function that opens the provider's page. The person comes back to the current one. */
export const useProvider = (): (purpose: "confirm" | "link", proof?: object) => Promise<void> => {
  const call = useOwnAccount("/log-in/sso")
  return async (purpose, proof) => {
    const { url } = await call("POST", `/${purpose}`, { ...proof, to: location.pathname })
    location.assign(url)
  }
}
