/** Leads from the addresses that the staff's pages had in earlier releases to the administration area. */
import { type ReactNode, use } from "react"
import { Moved } from "../navigation/Moved.tsx"
import { MatchContext, type PageProps } from "../navigation/Page.ts"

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

export default function MovedPage({ query }: PageProps): ReactNode {
  const isStatus = use(MatchContext)?.route.name === "operations"
  return <Moved to={isStatus ? "/admin/status" : addressOfTab(query.get("show") ?? "")} />
}
