/** The reader's controls of "For you". Each change is saved at once. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useRef } from "react"
import { useApi } from "../../api/ApiContext.ts"
import { useIsOff } from "../../forYou/HomeTabs.tsx"
import { type Controls, controlsQuery, routesOf, timelineKey } from "../../forYou/Queries.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { Icon } from "../../parts/Icon.tsx"
import { Loaded } from "../../parts/Loaded.tsx"
import { say } from "../../parts/Messages.tsx"
import { NextStep } from "../../parts/NextStep.tsx"
import { Empty } from "../../parts/States.tsx"
import { useTexts } from "../../words/Areas.ts"
import { forYou } from "../../words/en/forYou.ts"
import { useLocale } from "../../words/Words.ts"
import { languagesFor } from "../../write/Languages.ts"

const shares = { none: 0, few: 25, half: 50, most: 75 } as const
const shareNames = Object.keys(shares) as ReadonlyArray<keyof typeof shares>

const Choices = ({ controls }: { readonly controls: Controls }): ReactNode => {
  const { code, words } = useLocale()
  const texts = useTexts("forYou", forYou)
  const api = useApi()
  const queries = useQueryClient()
  const { queryKey } = controlsQuery(api)
  /** Changes are sent one after the other, so that the last one wins. */
  const sent = useRef<Promise<unknown>>(undefined)
  const save = (change: Partial<Controls>, send = () => routesOf(api).controls.update(change)): void => {
    // The reload after the previous change would undo this one.
    void queries.cancelQueries({ queryKey })
    queries.setQueryData(queryKey, { ...controls, ...change })
    sent.current = Promise.resolve(sent.current).then(send).then(
      () => queries.resetQueries({ queryKey: timelineKey }),
      (error: unknown) => say(explainFailure(error, words))
    )
  }
  const { languages, showLess, strangers } = controls
  const named = languagesFor(code, [...languages, ...navigator.languages])
  return (
    <>
      <section className="setting">
        <fieldset className="field">
          <legend>{texts.strangers}</legend>
          {shareNames.map((name) => (
            <label key={name} className="choice">
              <input
                type="radio"
                name="strangers"
                checked={strangers === shares[name]}
                onChange={() => save({ strangers: shares[name] })}
              />
              <span>{texts.shares[name]}</span>
            </label>
          ))}
        </fieldset>
      </section>
      <section className="setting">
        <h2>{texts.languages}</h2>
        <p className="field-hint">{texts.languagesHint}</p>
        {languages.length > 0 && (
          <ul className="chips">
            {named.filter((one) => languages.includes(one.code)).map((one) => (
              <li key={one.code}>
                {one.name}
                <button
                  type="button"
                  aria-label={texts.removeLanguage(one.name)}
                  onClick={() => save({ languages: languages.filter((other) => other !== one.code) })}
                >
                  <Icon name="x" />
                </button>
              </li>
            ))}
          </ul>
        )}
        <select
          className="input"
          aria-label={texts.addLanguage}
          value=""
          onChange={(event) => save({ languages: [...languages, event.target.value] })}
        >
          <option value="">{texts.addLanguage}</option>
          {named.filter((one) => !languages.includes(one.code)).map((one) => (
            <option key={one.code} value={one.code}>{one.name}</option>
          ))}
        </select>
      </section>
      <section className="setting">
        <h2>{texts.showLess}</h2>
        <p className="field-hint">{texts.showLessHint}</p>
        {showLess.length > 0 && (
          <button
            type="button"
            className="button"
            onClick={() => save({ showLess: [] }, () => routesOf(api).showLess.remove({}))}
          >
            {texts.forget(showLess.length)}
          </button>
        )}
      </section>
    </>
  )
}

export default function ForYouSection(): ReactNode {
  const texts = useTexts("forYou", forYou)
  const query = useQuery(controlsQuery(useApi()))
  return useIsOff()
    ? (
      <Empty title={texts.isOff}>
        <NextStep to="home" />
      </Empty>
    )
    : <Loaded query={query}>{(controls) => <Choices controls={controls} />}</Loaded>
}
