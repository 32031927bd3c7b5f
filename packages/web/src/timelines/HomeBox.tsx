/** A box to write in, above the home timeline. Phones have the button in their bar, and never load its code here. */
import { lazy, type ReactNode, Suspense, useState } from "react"
import { home } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { BrokenIfOnline, Guard } from "../parts/Late.tsx"
import { useShowWaiting } from "./NewPosts.tsx"

const WriteBox = lazy(() => import("../write/WriteBox.tsx"))

export const HomeBox = (): ReactNode => {
  const me = useMe()!
  const show = useShowWaiting(home)
  const [isWide] = useState(() => matchMedia("(min-width: 700px)").matches)
  return isWide && (
    <div className="home-box">
      <Guard failed={<BrokenIfOnline />}>
        <Suspense>
          <WriteBox me={me} onSent={show} />
        </Suspense>
      </Guard>
    </div>
  )
}
