/** The title and the tabs of the pages where one finds posts and people. */
import type { ReactNode } from "react"
import { useMe } from "../auth/Accounts.ts"
import { PageHeader } from "../parts/PageHeader.tsx"
import { useWords } from "../words/Words.ts"
import { SearchBox } from "./SearchBox.tsx"

export const ExploreHeader = ({ current }: { readonly current: "/explore" | "/people" | "/public" }): ReactNode => {
  const words = useWords()
  const me = useMe()
  const tab = (path: string, label: string) => (
    <a href={path} aria-current={path === current ? "page" : undefined}>{label}</a>
  )
  return (
    <>
      <PageHeader title={words.explore} />
      <SearchBox className="explore-search" />
      <nav className="tabs" aria-label={words.explore}>
        {tab("/explore", words.trending)}
        {tab("/public", words.newest)}
        {me !== undefined && tab("/people", words.people)}
        {tab("/groups?show=all", words.group.title)}
      </nav>
    </>
  )
}
