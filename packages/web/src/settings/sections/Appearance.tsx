/** Theme, language, size of texts, and motion, for this browser. */
import { type ReactNode, useState } from "react"
import { choose, chosen, textSizes, themes } from "../../Appearance.ts"
import { Switch } from "../../parts/Switch.tsx"
import { chooseLanguage } from "../../words/Locale.tsx"
import { languages, useLocale } from "../../words/Words.ts"
import { preferencesOf } from "../Texts.ts"

export default function AppearanceSection(): ReactNode {
  const { code, words } = useLocale()
  const texts = preferencesOf(words).appearance
  const [theme, setTheme] = useState(chosen("theme"))
  const [size, setSize] = useState(chosen("size"))
  const [isStill, setStill] = useState(chosen("motion") === "less")
  const language = languages.find((one) => one.code === code.split("-")[0])?.code
  return (
    <>
      <section className="setting">
        <fieldset className="field">
          <legend>{texts.theme}</legend>
          {[undefined, ...themes].map((one) => (
            <label key={one ?? "system"} className="choice">
              <input
                type="radio"
                name="theme"
                checked={theme === one}
                onChange={() => (choose("theme", one), setTheme(one))}
              />
              <span>{texts.themes[one ?? "system"]}</span>
            </label>
          ))}
        </fieldset>
      </section>
      <section className="setting">
        <label className="setting-line">
          <span>{texts.size}</span>
          <select
            className="input"
            value={size ?? "normal"}
            onChange={({ target }) => {
              const next = textSizes.find((one) => one === target.value)
              choose("size", next)
              setSize(next)
            }}
          >
            {(["small", "normal", "large", "larger"] as const).map((one) => (
              <option key={one} value={one}>{texts.sizes[one]}</option>
            ))}
          </select>
        </label>
        <label className="setting-line">
          <span>{texts.language}</span>
          <select className="input" value={language} onChange={({ target }) => chooseLanguage(target.value)}>
            {languages.map(({ code: one, name }) => <option key={one} value={one} lang={one}>{name}</option>)}
          </select>
        </label>
        <Switch
          label={texts.motion}
          hint={texts.motionHint}
          isOn={isStill}
          onChange={(isOn) => (choose("motion", isOn ? "less" : undefined), setStill(isOn))}
        />
      </section>
    </>
  )
}
