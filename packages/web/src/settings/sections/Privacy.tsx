/** Who finds the person, and who reads what they write by default. */
import type { ReactNode } from "react"
import { CommentSwitch } from "../../audience/CommentSetting.tsx"
import { PastPosts } from "../../audience/PastPosts.tsx"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { say } from "../../parts/Messages.tsx"
import { Switch } from "../../parts/Switch.tsx"
import { PolicyField } from "../../quotes/PolicyField.tsx"
import { useWords } from "../../words/Words.ts"
import { PresenceSwitch } from "../PresenceSwitch.tsx"
import { preferencesOf } from "../Texts.ts"
import { type OwnAccount, type OwnChange, useOwnAccount, useSaveOwn } from "../useOwnAccount.ts"

const visibilities = ["public", "unlisted", "private"] as const

const Choices = ({ own }: { readonly own: OwnAccount }): ReactNode => {
  const words = useWords()
  const texts = preferencesOf(words).privacy
  const save = useSaveOwn()
  const set = (change: OwnChange): void =>
    void save(change).catch((error: unknown) => say(explainFailure(error, words)))
  const { source } = own
  return (
    <>
      <section className="setting">
        <h2>{texts.found}</h2>
        <Switch label={texts.locked} hint={texts.lockedHint} isOn={own.locked} onChange={(locked) => set({ locked })} />
        <Switch
          label={texts.discoverable}
          hint={texts.discoverableHint}
          isOn={source.discoverable}
          onChange={(discoverable) => set({ discoverable })}
        />
        <Switch
          label={texts.indexable}
          hint={texts.indexableHint}
          isOn={source.indexable}
          onChange={(indexable) => set({ indexable })}
        />
        <Switch
          label={texts.hideFollows}
          hint={texts.hideFollowsHint}
          isOn={source.hideCollections}
          onChange={(hideCollections) => set({ hideCollections })}
        />
        <PresenceSwitch />
      </section>
      <section className="setting">
        <h2>{texts.posting}</h2>
        <fieldset className="field">
          <legend>{texts.visibility}</legend>
          {visibilities.map((privacy) => (
            <label key={privacy} className="choice">
              <input
                type="radio"
                name="privacy"
                checked={source.privacy === privacy}
                onChange={() => set({ source: { privacy } })}
              />
              <span>{words.visibility[privacy]}</span>
            </label>
          ))}
        </fieldset>
        <CommentSwitch own={own} />
        <PolicyField value={source.quotePolicy} onChange={(quotePolicy) => set({ source: { quotePolicy } })} />
        <Switch
          label={texts.sensitive}
          hint={texts.sensitiveHint}
          isOn={source.sensitive}
          onChange={(sensitive) => set({ source: { sensitive } })}
        />
      </section>
      <PastPosts own={own} />
    </>
  )
}

export default function PrivacySection(): ReactNode {
  return <Loaded query={useOwnAccount()}>{(own) => <Choices own={own} />}</Loaded>
}
