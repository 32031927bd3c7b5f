/**
 * The look of the front's own pages. Font, colours, buttons, fields and logo are those of the web app, which the front
 * cannot import (`packages/web/src/styles/`). `test/web/look.test.ts` compares the two.
 */

export const fontFolder = "/fonts"

/** For each character, browsers try the last file first, and load the other one only if they need it. */
export const fontFiles: ReadonlyArray<string> = [
  "figtree-latin-ext-wght-normal.woff2",
  "figtree-latin-wght-normal.woff2"
]

const fontFaceOf = (
  name: string
): string => `@font-face { font-family: "Figtree Variable"; font-weight: 300 900; font-display: swap;
  src: url(${fontFolder}/${name});
  unicode-range: ${name.includes("-ext-") ? "U+100-2FF, U+1E00-1EFF" : "U+0-FF, U+2000-206F, U+20AC"}; }`

/** A rook's head, looking to the right. */
export const logo = `<svg class="logo" viewBox="0 0 32 32" aria-hidden="true">` +
  `<path d="M5 27c0-9 1-20 11-20 5 0 7 3 8 6l6 3c-3 1.500-6 2-9 1.500C20 22 16 25 12 27Z" fill="currentColor"/>` +
  `<circle cx="18.500" cy="12.500" r="1.500" fill="var(--surface)"/></svg>`

export const colours = {
  "surface": { light: "#faf8f4", dark: "#12141d" },
  "soft": { light: "#f1ede5", dark: "#1b1e2a" },
  "text": { light: "#22202c", dark: "#e8e6ef" },
  "quiet": { light: "#67636f", dark: "#a3a0b2" },
  "line": { light: "#e4dfd5", dark: "#292c3b" },
  "accent": { light: "#4a3fc0", dark: "#aaa3ff" },
  "on-accent": { light: "#ffffff", dark: "#14121f" },
  "danger": { light: "#b3261e", dark: "#ff9d94" }
}

/** Safari has no `light-dark()` before 17.5. */
const coloursFor = (scheme: "dark" | "light"): string =>
  Object.entries(colours).map(([name, colour]) => `--${name}: ${colour[scheme]};`).join(" ")

export const style = `${fontFiles.map(fontFaceOf).join("\n")}
:root {
  color-scheme: light dark;
  --font: "Figtree Variable", system-ui, sans-serif;
  --radius: 10px;
  --target: 44px;
}
:root { ${coloursFor("light")} }
@media (prefers-color-scheme: dark) { :root { ${coloursFor("dark")} } }
* { box-sizing: border-box; }
html { font: 400 1rem/1.5 var(--font); background: var(--surface); color: var(--text); -webkit-text-size-adjust: 100%; }
body { max-width: 28rem; margin: 0 auto; padding: clamp(24px, 8vh, 80px) 24px 48px; }
body:has(main.wide) { max-width: 54rem; }
header {
  display: flex; align-items: center; gap: 12px; margin-bottom: 32px; font-size: 1.125rem; font-weight: 700;
  overflow-wrap: anywhere;
}
.logo { width: 32px; height: 32px; flex: none; color: var(--accent); }
h1 { font-size: 1.625rem; line-height: 1.2; margin: 0 0 16px; overflow-wrap: anywhere; }
h2 { font-size: 1.0625rem; margin-top: 32px; }
a { color: var(--accent); text-underline-offset: .15em; }
label { display: block; margin-top: 20px; font-weight: 600; }
label.check {
  display: flex; gap: 12px; align-items: center; min-height: var(--target); font-weight: 400; cursor: pointer;
}
label.check + label.check, legend + label.check { margin-top: 8px; }
label.check .hint { display: block; margin: 0; }
fieldset { margin: 32px 0 0; padding: 0; border: 0; }
legend { padding: 0; font-size: 1.0625rem; font-weight: 700; }
input, textarea, select, button { font: inherit; color: inherit; }
input, textarea, select { width: 100%; min-height: var(--target); margin-top: 6px; padding: 8px 16px;
  background: var(--soft); border: 1px solid var(--line); border-radius: var(--radius); }
textarea { display: block; resize: vertical; }
input[type=checkbox], input[type=radio] {
  width: 20px; height: 20px; min-height: 0; margin: 0; flex: none; accent-color: var(--accent);
}
input:disabled { background: none; border: 1px dashed var(--line); color: var(--quiet); cursor: not-allowed; }
button { min-height: 40px; margin-block: 24px 8px; margin-inline: 0 12px; padding: 0 20px; cursor: pointer;
  background: var(--surface); border: 1px solid var(--line); border-radius: 20px; font-weight: 600; }
button:hover { background: var(--soft); }
button.first { background: var(--accent); border-color: transparent; color: var(--on-accent); }
button.first:hover { background: color-mix(in oklab, var(--accent) 88%, var(--text)); }
button.plain { background: none; border: 0; border-radius: 0; padding: 0; margin: 0; min-height: 0;
  color: var(--accent); font-weight: 400; text-decoration: underline; text-underline-offset: .15em; }
.demo button { width: 100%; min-height: var(--target); margin: 6px 0; border-radius: 22px; }
a.way { display: block; padding: 9px 20px; border: 1px solid var(--line); border-radius: 22px; color: inherit;
  font-weight: 600; text-align: center; text-decoration: none; }
summary { padding: 10px 0; cursor: pointer; }
a.way:hover { background: var(--soft); }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
:is(input, textarea, select):focus-visible { outline-offset: 0; }
.name { font-weight: 700; overflow-wrap: anywhere; }
.hint { margin: 6px 0 0; font-size: .9375rem; color: var(--quiet); }
.note { background: var(--soft); border-radius: var(--radius); padding: 12px 16px; margin: 16px 0; }
.note p { margin: 0; }
.note .small { font-size: .9375rem; margin-top: 6px; color: var(--quiet); }
.address { direction: ltr; unicode-bidi: embed; font-family: ui-monospace, monospace; overflow-wrap: anywhere; }
.error { color: var(--danger); margin: 6px 0 0; }
.error[role=alert] {
  margin: 16px 0; padding: 10px 14px; border-radius: var(--radius); background: var(--soft); font-weight: 600;
}
ul { padding-inline-start: 20px; }
code { overflow-wrap: anywhere; font-size: .875em; color: var(--quiet); }
.code { display: block; padding: 12px 16px; border-radius: var(--radius); background: var(--soft);
  font-size: 1.0625rem; -webkit-user-select: all; user-select: all; color: inherit; }
dt { font-weight: 600; margin-top: 10px; }
dd { margin-inline-start: 16px; }`
