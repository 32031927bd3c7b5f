/** The owner's switch that turns off login and sign-up by password. */
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import type { Entity } from "../api/Api.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { Switch } from "../parts/Switch.tsx"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { useWords } from "../words/Words.ts"
import { askAboutLockouts } from "./Lockouts.tsx"
import { useMethods } from "./useMethods.ts"

type Sso = Entity<"SingleSignOn">

interface Props {
  readonly provider: NonNullable<Sso["provider"]>
  readonly onSaved: (now: Sso) => void
}

export const RequireProvider = ({ onSaved, provider: { issuer, name, required } }: Props): ReactNode => {
  const words = useWords()
  const { link, requirement: texts } = useTexts("secondFactor", secondFactor)
  const call = useAdmin()
  const { data: own } = useMethods()
  const mustLink = !required && own?.linked === false
  const save = (isOn: boolean): void =>
    void call("PATCH", "sso", { required: isOn }).then(({ data }) => {
      onSaved(data)
      say(words.saved)
    }, (error: unknown) => say(explainFailure(error, words)))
  const turnOn = (): void =>
    askAboutLockouts({
      after: { issuer, required: true },
      meanings: [texts.meaning, texts.wayBack("rookery accounts allow-passwords")],
      yes: texts.title,
      act: () => save(true)
    })
  return (
    <>
      <Switch
        label={texts.title}
        hint={mustLink ? texts.linkOwn : texts.hint}
        isOn={required}
        isDisabled={mustLink}
        onChange={(isOn) => isOn ? turnOn() : save(false)}
      />
      {mustLink && (
        <p>
          <a href="/settings/security">{link(name)}</a>
        </p>
      )}
    </>
  )
}
