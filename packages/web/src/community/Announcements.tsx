/** The staff's announcements. Home shows those that the reader has not dismissed, and the about page all. */
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense } from "react"
import { useApi } from "../api/ApiContext.ts"
import { announcementsQuery } from "./Queries.ts"

const AnnouncementCard = lazy(() => import("./AnnouncementCard.tsx"))

export const Announcements = ({ withDismissed = false }: { readonly withDismissed?: boolean }): ReactNode => {
  const { data = [] } = useQuery(announcementsQuery(useApi()))
  return (
    <Suspense>
      {data.filter(({ read }) => withDismissed || read !== true).map((one) => (
        <AnnouncementCard key={one.id} announcement={one} />
      ))}
    </Suspense>
  )
}
