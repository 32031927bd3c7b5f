/** The owner's mail server, and the options for mails about activity. */
import type { ReactNode } from "react"
import { Panel } from "../admin/Panel.tsx"
import { serverOf } from "../instance/ServerTexts.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { Switch } from "../parts/Switch.tsx"
import { useOptions } from "../settings/useOptions.ts"
import { useTexts } from "../words/Areas.ts"
import { mail } from "../words/en/mail.ts"
import { useWords } from "../words/Words.ts"
import { DigestChoice } from "./EmailSection.tsx"
import { ServerPanels } from "./ServerPanels.tsx"

export default function MailOptionsSection(): ReactNode {
  const words = useWords()
  const texts = useTexts("mail", mail)
  const { query, save } = useOptions()
  return (
    <Loaded query={query}>
      {(options) => (
        <>
          <ServerPanels confirmsEmails={options.confirmEmails} />
          <Panel title={texts.owner.defaults} hint={texts.owner.defaultsHint}>
            <Switch
              label={texts.unread}
              hint={texts.unreadHint}
              isOn={options.mailNotifications}
              onChange={(isOn) => void save({ mail_notifications: isOn })}
            />
            <DigestChoice value={options.mailDigest} onChange={(digest) => void save({ mail_digest: digest })} />
          </Panel>
          {options.membersOnly && (
            <Panel title={serverOf(words).membersOnly}>
              <Switch
                label={texts.owner.postTexts}
                hint={texts.owner.postTextsHint}
                isOn={options.mailPostTexts}
                onChange={(isOn) => void save({ mail_post_texts: isOn })}
              />
            </Panel>
          )}
        </>
      )}
    </Loaded>
  )
}
