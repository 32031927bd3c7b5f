/** How people get an account, for the owner. */
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { ReactNode } from "react"
import { Panel } from "../admin/Panel.tsx"
import { serverOf } from "../instance/ServerTexts.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { Switch } from "../parts/Switch.tsx"
import { useOptions } from "../settings/useOptions.ts"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useWords } from "../words/Words.ts"
import { useSignUpTexts } from "./Texts.ts"

export default function ModeSection(): ReactNode {
  const { panels } = useTexts("admin", admin)
  const { mode: texts } = useSignUpTexts()
  const server = serverOf(useWords())
  const { query, save } = useOptions()
  return (
    <Loaded query={query}>
      {(settings) => (
        <>
          <Panel title={panels.joining} hint={panels.atOnce}>
            <fieldset className="field">
              <legend>{texts.question}</legend>
              {SignUp.modes.map((mode) => (
                <label key={mode} className="choice">
                  <input
                    type="radio"
                    name="mode"
                    checked={settings.signUp === mode}
                    disabled={settings.backendOnly || (settings.signUpLimited && SignUp.admitsStrangers(mode))}
                    onChange={() => void save({ sign_up: mode })}
                  />
                  <span>
                    {texts.names[mode]}
                    <span className="field-hint">{texts.hints[mode]}</span>
                  </span>
                </label>
              ))}
            </fieldset>
            {(settings.backendOnly || settings.signUpLimited) && (
              <p className="quiet">{settings.backendOnly ? server.fixed("BACKEND_ONLY") : texts.limited}</p>
            )}
            <Switch
              label={texts.protect}
              hint={texts.protectHint}
              isOn={settings.spamProtection}
              onChange={(isOn) => void save({ spam_protection: isOn })}
            />
          </Panel>
          <Panel title={panels.invitations}>
            <label className="setting-line">
              <span>{texts.inviters}</span>
              <select
                className="input"
                value={settings.invitationsBy}
                onChange={({ target }) => void save({ invitations_by: target.value as SignUp.Inviter })}
              >
                {SignUp.inviters.map((role) => <option key={role} value={role}>{texts.roles[role]}</option>)}
              </select>
            </label>
            <Switch
              label={texts.confirm}
              hint={settings.sendsMail ? texts.confirmHint : texts.noMail}
              isOn={settings.confirmEmails}
              onChange={(isOn) => void save({ confirm_emails: isOn })}
            />
          </Panel>
        </>
      )}
    </Loaded>
  )
}
