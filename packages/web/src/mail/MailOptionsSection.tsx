/** The owner's options for mails about activity. */
import type { ReactNode } from "react"
import { Loaded } from "../parts/Loaded.tsx"
import { Switch } from "../parts/Switch.tsx"
import { useOptions } from "../settings/useOptions.ts"
import { useTexts } from "../words/Areas.ts"
import { mail } from "../words/en/mail.ts"
import { DigestChoice } from "./EmailSection.tsx"

export default function MailOptionsSection(): ReactNode {
  const texts = useTexts("mail", mail)
  const { query, save } = useOptions()
  return (
    <Loaded query={query}>
      {(options) => (
        <>
          {!options.sendsMail && (
            <section className="setting">
              <p role="status">{texts.owner.noServer}</p>
            </section>
          )}
          <section className="setting">
            <h2>{texts.owner.defaults}</h2>
            <p className="field-hint">{texts.owner.defaultsHint}</p>
            <Switch
              label={texts.unread}
              hint={texts.unreadHint}
              isOn={options.mailNotifications}
              onChange={(isOn) => void save({ mail_notifications: isOn })}
            />
            <DigestChoice value={options.mailDigest} onChange={(digest) => void save({ mail_digest: digest })} />
          </section>
          {options.membersOnly && (
            <section className="setting">
              <Switch
                label={texts.owner.postTexts}
                hint={texts.owner.postTextsHint}
                isOn={options.mailPostTexts}
                onChange={(isOn) => void save({ mail_post_texts: isOn })}
              />
            </section>
          )}
        </>
      )}
    </Loaded>
  )
}
