/** The tabs of Home and "For you". There are none if the owner has turned "For you" off. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import { useWords } from "../words/Words.ts"

export const useIsOff = (): boolean => {
  const { data: instance } = useQuery(instanceQuery(useApi()))
  return instance !== undefined && !instance.forYou
}

export const HomeTabs = ({ current }: { readonly current: "/" | "/for-you" }): ReactNode => {
  const words = useWords()
  const tab = (path: string, label: string) => (
    <a href={path} aria-current={path === current ? "page" : undefined}>{label}</a>
  )
  return !useIsOff() && (
    <nav className="tabs" aria-label={words.home}>
      {tab("/", words.homeTabs.latest)}
      {tab("/for-you", words.homeTabs.forYou)}
    </nav>
  )
}
