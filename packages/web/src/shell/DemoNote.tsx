/** Says on every page of the demo that nothing is real. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import { useWords } from "../words/Words.ts"

export const useIsDemo = (): boolean => "demo" in (useQuery(instanceQuery(useApi())).data ?? {})

export const DemoNote = (): ReactNode => {
  const { demo } = useWords()
  return useIsDemo() && (
    <p className="demo-note">
      {demo.sample} <a href="/log-in">{demo.choose}</a>
    </p>
  )
}
