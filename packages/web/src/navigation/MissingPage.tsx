/** The page for an address that leads nowhere. */
import type { ReactNode } from "react"
import { useMe } from "../auth/Accounts.ts"
import { LogInFirst } from "../logIn/LogInFirst.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { useWords } from "../words/Words.ts"

/** For a path that the app does not have. */
export const NoSuchPage = (): ReactNode => {
  const words = useWords()
  return (
    <>
      <PageHeader title={words.pageMissing} hasBack />
      <Empty title={words.pageMissingHint}>
        <a className="button" href="/">{words.toStart}</a>
      </Empty>
    </>
  )
}

/** For what the API does not find. It may only be hidden from visitors, who must not learn which it is. */
export const Missing = (): ReactNode => {
  const words = useWords()
  return useMe() === undefined ? <LogInFirst hint={words.pageHiddenHint} /> : <NoSuchPage />
}
