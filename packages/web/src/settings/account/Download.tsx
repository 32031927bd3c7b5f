/** Downloads everything. */
import type { ReactNode } from "react"
import { useOwnAccount } from "../../api/OwnAccount.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { useWords } from "../../words/Words.ts"
import { preferencesOf } from "../Texts.ts"

export const Download = (): ReactNode => {
  const words = useWords()
  const { archive } = preferencesOf(words).account
  const call = useOwnAccount()
  const download = async (): Promise<void> => {
    const { url } = await call("POST", "/archive")
    location.assign(new URL(url).pathname)
  }
  return (
    <section className="setting">
      <h2>{archive.title}</h2>
      <p className="quiet">{archive.hint}</p>
      <button
        type="button"
        className="button"
        onClick={() => void download().catch((error: unknown) => say(explainFailure(error, words)))}
      >
        {archive.download}
      </button>
    </section>
  )
}
