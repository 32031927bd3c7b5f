/** Shows the operators of the search by example. `docs/api/mastodon-api.md` lists all of them. */
import type { ReactNode } from "react"
import { useTexts } from "../words/Areas.ts"
import { searchTips } from "../words/en/community/searchTips.ts"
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
  const { code } = useLocale()
  const texts = useTexts("searchTips", searchTips)
  const examples = [
    ["phrase", texts.phraseExample],
    ["without", texts.withoutExample],
    ...operators,
    ["language", `language:${code.split("-")[0]}`]
  ] as const
  return (
    <details className="search-tips">
      <summary>{texts.title}</summary>
      <dl className="legend">
        {examples.map(([name, example]) => (
          <div key={name}>
            <dt>{texts[name]}</dt>
            <dd>
              <code dir="auto">{example}</code>
            </dd>
          </div>
        ))}
      </dl>
    </details>
  )
}
