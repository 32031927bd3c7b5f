/** Sends a form that changes the account, and explains what the server refuses. */
import { type SubmitEvent, useState } from "react"
import { Refused, useOwnAccount } from "../../api/OwnAccount.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { useWords, type Words } from "../../words/Words.ts"
import { preferencesOf } from "../Texts.ts"

/** Problems by field. */
type Problems = Readonly<Record<string, string>>

const problemsOf = (error: Refused, words: Words, more: Problems): Problems => {
  if (error.status === 429) return { password: explainFailure(error, words) }
  const { passwords } = preferencesOf(words).account
  const texts: Readonly<Record<string, string>> = {
    ERR_WRONG: passwords.wrong,
    ERR_INVALID: passwords.easy,
    ERR_TOO_LONG: passwords.long,
    ERR_TOO_SHORT: passwords.short,
    ...more
  }
  return Object.fromEntries(
    Object.entries(error.details).map(([field, [first]]) => [field, texts[first?.error ?? ""] ?? passwords.short])
  )
}

/** Posts the fields of a form to `path`. `texts` explains further codes of errors. */
export const useConfirmed = (
  path: "/delete" | "/email" | "/password",
  texts: Problems = {}
) => {
  const words = useWords()
  const call = useOwnAccount()
  const [problems, setProblems] = useState<Problems>({})
  const [isSending, setSending] = useState(false)
  /** Resolves to whether the server has accepted the fields. */
  const save = (fields: FormData): Promise<boolean> => {
    setSending(true)
    setProblems({})
    return call("POST", path, Object.fromEntries(fields)).then(() => true, (error: unknown) => {
      const found = error instanceof Refused ? problemsOf(error, words, texts) : {}
      if (Object.keys(found).length > 0) setProblems(found)
      else say(explainFailure(error, words))
      return false
    }).finally(() => setSending(false))
  }
  /** For a form that has only passwords, and so keeps nothing. */
  const submitThen = (onDone: (form: HTMLFormElement) => void) => (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const form = event.currentTarget
    void save(new FormData(form)).then((isDone) => isDone && onDone(form))
  }
  return { isSending, problems, save, submitThen }
}
