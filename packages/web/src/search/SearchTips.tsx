/** Shows the operators of the search by example. `docs/api/mastodon-api.md` lists all of them. */
import type { ReactNode } from "react"
import { useLocale } from "../words/Words.ts"

/** Those that are the same in every language. */
const operators = [
  ["from", "from:me, from:ada"],
  ["has", "has:media, has:link"],
  ["reply", "is:reply"],
  ["day", "during:2026-01-31"],
  ["date", "before:2026-01-31, after:…"]
] as const

export const SearchTips = (): ReactNode => {
  const { code, words: { searchTips } } = useLocale()
  const examples = [
    ["phrase", searchTips.phraseExample],
    ["without", searchTips.withoutExample],
    ...operators,
    ["language", `language:${code.split("-")[0]}`]
  ] as const
  return (
    <details className="search-tips">
      <summary>{searchTips.title}</summary>
      <dl className="legend">
        {examples.map(([name, example]) => (
          <div key={name}>
            <dt>{searchTips[name]}</dt>
            <dd>
              <code dir="auto">{example}</code>
            </dd>
          </div>
        ))}
      </dl>
    </details>
  )
}
