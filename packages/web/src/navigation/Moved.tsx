import { type ReactNode, useEffect } from "react"
import { Loading } from "../parts/States.tsx"
import { navigate } from "./History.ts"
import { Missing } from "./MissingPage.tsx"

/** Opens another page in place of this one. */
export const Moved = ({ to }: { readonly to: string | undefined }): ReactNode => {
  useEffect(() => {
    if (to !== undefined) navigate(to, { replace: true })
  }, [to])
  return to === undefined ? <Missing /> : <Loading />
}
