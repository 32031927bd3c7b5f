/** The list of one's groups names their important posts, so that other posts need no request and no more code. */
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense } from "react"
import { useApi } from "../../api/ApiContext.ts"
import { Guard } from "../../parts/Late.tsx"
import { myGroupsQuery } from "../Queries.ts"

const ImportantMark = lazy(() => import("./ImportantMark.tsx"))

export const IfImportant = (props: { readonly group: string; readonly post: string }): ReactNode =>
  // The shell keeps the list current.
  useQuery({ ...myGroupsQuery(useApi()), enabled: false }).data
    ?.some(({ membership }) => membership?.importantStatusIds?.includes(props.post)) && (
    <Guard failed={null}>
      <Suspense>
        <ImportantMark {...props} />
      </Suspense>
    </Guard>
  )
