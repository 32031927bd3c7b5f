/** Leads from the addresses that the staff's pages had in earlier releases to the administration area. */
import { type ReactNode, use, useEffect } from "react"
import { navigate } from "../navigation/History.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import { MatchContext, type PageProps } from "../navigation/Page.ts"
import { Loading } from "../parts/States.tsx"

const settings = [
  ...["announcements", "applications", "documents", "emoji", "keywords", "log-in", "look", "roles", "rules"],
  ...["server", "sign-up", "sign-up-blocks", "trends"]
]

/** Undefined if `/settings/NAME` never was a page of the staff. */
export const addressOfSetting = (name: string): string | undefined =>
  name === "charts" ? "/admin/analytics" : settings.includes(name) ? `/admin/${name}` : undefined

const addressOfTab = (show: string): string =>
  ["appeals", "log", "people"].includes(show)
    ? `/admin/${show}`
    : `/admin/reports${show === "resolved" ? "?show=resolved" : ""}`

export const Moved = ({ to }: { readonly to: string | undefined }): ReactNode => {
  useEffect(() => {
    if (to !== undefined) navigate(to, { replace: true })
  }, [to])
  return to === undefined ? <Missing /> : <Loading />
}

export default function MovedPage({ query }: PageProps): ReactNode {
  const isStatus = use(MatchContext)?.route.name === "operations"
  return <Moved to={isStatus ? "/admin/status" : addressOfTab(query.get("show") ?? "")} />
}
