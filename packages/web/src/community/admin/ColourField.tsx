/** Chooses the accent colour from a palette or by its code, and shows it in both themes. */
import { shadesOf } from "@rookery/domain/community/Accent"
import { type CSSProperties, type ReactNode, useId, useRef, useState } from "react"
import { fill } from "../../unsent/Fields.ts"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { community } from "../../words/en/community.ts"
import { useWords } from "../../words/Words.ts"

/** The first is `--accent` of `tokens.css`. Red is for what destroys. */
const palette = [
  ["violet", "#4a3fc0"],
  ["blue", "#1565c0"],
  ["teal", "#00796b"],
  ["green", "#2e7d32"],
  ["amber", "#b26a00"],
  ["pink", "#b5317f"],
  ["slate", "#526070"]
] as const

/** People copy codes with and without the number sign, and in the short form. */
const colourOf = (typed: string): string | undefined => {
  const [, digits] = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/.exec(typed.trim().toLowerCase()) ?? []
  return digits && `#${digits.length === 3 ? digits.replaceAll(/./g, "$&$&") : digits}`
}

/** The form gets the value as `colour`. An empty `saved` is the default colour. */
export const ColourField = ({ saved }: { readonly saved: string }): ReactNode => {
  const words = useWords()
  const { look } = useTexts("community", community)
  const { colour: texts, editor } = useTexts("admin", admin)
  const id = useId()
  const first = saved || palette[0][1]
  const [typed, setTyped] = useState(first)
  const code = useRef<HTMLInputElement>(null)
  const colour = colourOf(typed)
  const sample = (theme: "dark" | "light"): ReactNode => {
    const style = { colorScheme: theme, "--accent": shadesOf(colour ?? first, theme).accent } as CSSProperties
    return (
      <div className="colour-sample" data-scheme={theme} style={style} aria-hidden="true">
        <span>{texts[theme]}</span>
        <u>{editor.link}</u>
        <b>{words.write.open}</b>
      </div>
    )
  }
  return (
    <>
      <fieldset className="swatches" aria-label={look.colour}>
        {palette.map(([name, value]) => (
          <input
            key={name}
            type="radio"
            name="swatch"
            data-not-kept
            aria-label={texts.names[name]}
            title={texts.names[name]}
            style={{ background: value }}
            checked={colour === value}
            onChange={() => fill(code.current!, value)}
          />
        ))}
      </fieldset>
      <div className="field">
        <label htmlFor={id}>{texts.code}</label>
        <input
          ref={code}
          id={id}
          name="code"
          className="input colour-code"
          dir="ltr"
          defaultValue={first}
          placeholder={palette[0][1]}
          required
          autoComplete="off"
          aria-invalid={colour === undefined}
          onChange={({ target }) => setTyped(target.value)}
        />
        <input type="hidden" name="colour" value={colour ?? typed} />
      </div>
      <div className="field-row">{sample("light")}{sample("dark")}</div>
    </>
  )
}
