/** Lists the keyboard shortcuts of `navigation/Keys.ts`. */
import type { ReactNode } from "react"
import { PageHeader } from "../parts/PageHeader.tsx"
import { useWords } from "../words/Words.ts"

export default function ShortcutsPage(): ReactNode {
  const words = useWords()
  const meanings = {
    j: words.nextPost,
    k: words.previousPost,
    o: words.openPost,
    r: words.reply,
    b: words.repost,
    l: words.like,
    ".": words.showNew,
    n: words.write.title,
    "Ctrl + Enter": words.write.post,
    "/": words.search,
    "?": words.keys
  }
  return (
    <>
      <PageHeader title={words.keys} hasBack />
      <dl className="prose legend">
        {Object.entries(meanings).map(([key, meaning]) => (
          <div key={key}>
            <dt>{meaning}</dt>
            <dd>
              <kbd>{key}</kbd>
            </dd>
          </div>
        ))}
      </dl>
    </>
  )
}
