/** Lists the keyboard shortcuts of `navigation/Keys.ts`. */
import type { ReactNode } from "react"
import { markNames, marks } from "../formatting/Marks.ts"
import { PageHeader } from "../parts/PageHeader.tsx"
import { useTexts } from "../words/Areas.ts"
import { formatting } from "../words/en/community/formatting.ts"
import { useWords } from "../words/Words.ts"

export default function ShortcutsPage(): ReactNode {
  const words = useWords()
  const texts = useTexts("formatting", formatting)
  const meanings = {
    j: words.nextPost,
    k: words.previousPost,
    o: words.openPost,
    r: words.reply,
    b: words.repost,
    l: words.like,
    e: words.threads.react,
    ".": words.showNew,
    n: words.write.title,
    "Ctrl + Enter": words.write.post,
    ...Object.fromEntries(
      markNames.map((name) => [`Ctrl + ${marks[name].keys.replace("+", " + ")}`, texts.marks[name]])
    ),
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
