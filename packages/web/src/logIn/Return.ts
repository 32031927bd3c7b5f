/** Where a log-in leads back to. */
import { createContext, useContext } from "react"
import { logInPath } from "../posts/Addresses.ts"

/** The path and query of the page in view. The server's renderer has no `location`. */
export const AddressContext = createContext("/")

/** The address of the log-in page, which then opens the page in view again. */
export const useLogInPath = (): string => {
  const address = useContext(AddressContext)
  return address === "/" || address.startsWith("/signed-in") ? "/log-in" : logInPath(address)
}

/** The page that the person wanted. Addresses of other sites are replaced by the start page. */
export const nextIn = (query: URLSearchParams): string => {
  const next = query.get("next") ?? "/"
  return /^\/(?![/\\])[^\s\\]*$/.test(next) ? next : "/"
}
