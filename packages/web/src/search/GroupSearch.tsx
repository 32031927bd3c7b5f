/** Searches the posts of a group. The words are in the address, so that Back returns to the results. */
import type { ReactNode, SubmitEvent } from "react"
import { type Group, pathOfGroup } from "../groups/Group.ts"
import { useGroupTexts } from "../groups/Texts.ts"
import { navigate } from "../navigation/History.ts"
import { Empty } from "../parts/States.tsx"
import { useWords } from "../words/Words.ts"
import { IfReadable } from "./IfReadable.tsx"
import { SearchTimeline } from "./Marked.tsx"

export const GroupSearch = ({ group, text }: { readonly group: Group; readonly text: string }): ReactNode => {
  const words = useWords()
  const { searchPosts } = useGroupTexts()
  const search = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const q = String(new FormData(event.currentTarget).get("q"))
    navigate(`${pathOfGroup(group)}?${new URLSearchParams({ show: "search", q })}`, { replace: true })
  }
  return (
    <>
      <search>
        <form className="search-form" onSubmit={search}>
          <input
            type="search"
            name="q"
            className="input"
            defaultValue={text}
            aria-label={searchPosts}
            placeholder={searchPosts}
          />
        </form>
      </search>
      {text !== "" && (
        <IfReadable query={text}>
          <SearchTimeline
            name={{ kind: "search", text, below: "", groupId: group.id }}
            empty={<Empty title={words.nothingFound(text)} />}
          />
        </IfReadable>
      )}
    </>
  )
}
