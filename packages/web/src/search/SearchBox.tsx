/** A field that leads to the page of results. */
import type { ReactNode, SubmitEvent } from "react"
import { navigate } from "../navigation/History.ts"
import { useWords } from "../words/Words.ts"

const search = (event: SubmitEvent<HTMLFormElement>): void => {
  event.preventDefault()
  const q = String(new FormData(event.currentTarget).get("q")).trim()
  event.currentTarget.reset()
  navigate(`/search?${new URLSearchParams({ q })}`)
}

export const SearchBox = ({ className }: { readonly className?: string }): ReactNode => {
  const words = useWords()
  return (
    <search className={className}>
      <form action="/search" onSubmit={search}>
        <input className="input" type="search" name="q" aria-label={words.searchFor} placeholder={words.search} />
      </form>
    </search>
  )
}
