/**
 * Bookmarks or likes, with a search. The API cannot search them, so the browser reads page after page until the screen
 * is full.
 */
import { makeMatcher } from "@rookery/domain/search/SearchText"
import { type ReactNode, useDeferredValue, useState } from "react"
import type { Post } from "../api/Api.ts"
import { Empty } from "../parts/States.tsx"
import { plainText } from "../posts/PlainText.ts"
import { useWords } from "../words/Words.ts"
import { Timeline } from "./Timeline.tsx"

const textOf = ({ account, content, mediaAttachments, poll, spoilerText }: Post): string =>
  [
    `@${account.acct}`,
    account.displayName,
    spoilerText,
    plainText(content),
    ...mediaAttachments.map(({ description }) => description),
    ...poll?.options.map(({ title }) => title) ?? []
  ].join(" ")

export const SavedPosts = (
  { empty, kind }: { readonly kind: "bookmarks" | "favourites"; readonly empty: ReactNode }
): ReactNode => {
  const words = useWords()
  const [typed, setTyped] = useState("")
  const text = useDeferredValue(typed.trim())
  const contains = makeMatcher(text)
  const matches = (post: Post): boolean => contains(textOf(post))
  return (
    <>
      <div className="search-form">
        <input
          type="search"
          className="input"
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
          aria-label={words.searchThese}
          placeholder={words.searchThese}
        />
      </div>
      {text === ""
        ? <Timeline name={{ kind }} empty={empty} />
        : <Timeline name={{ kind }} filter={matches} empty={<Empty title={words.nothingFound(text)} />} />}
    </>
  )
}
