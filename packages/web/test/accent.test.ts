/** Checks the owner's accent colour against the colours that the styles really have. */
import { assert, it } from "@effect/vitest"
import { contrastOf, shadesOf } from "@rookery/domain/community/Accent"
import { readFileSync } from "node:fs"

const styles = readFileSync(new URL("../src/styles/tokens.css", import.meta.url), "utf8")
const tokens = [...styles.matchAll(/--([a-z-]{1,20}): light-dark\((#\w{6}), (#\w{6})\)/g)]

const steps = ["00", "33", "77", "aa", "ff"]
const colours = steps.flatMap((red) => steps.flatMap((green) => steps.map((blue) => `#${red}${green}${blue}`)))

it("computes contrast as WCAG does", () => {
  assert.closeTo(contrastOf("#000000", "#ffffff"), 21, 0.001)
  assert.closeTo(contrastOf("#ffffff", "#767676"), 4.54, 0.005)
})

it.each(["light", "dark"])("every accent is readable in the %s theme", (theme) => {
  const token = Object.fromEntries(tokens.map(([, name, light, dark]) => [name, theme === "light" ? light : dark]))
  for (const colour of colours) {
    const { accent, soft } = shadesOf(colour, theme)
    const pairs = [
      ...[token.surface, token.raised, token.soft, token["on-accent"], soft].map((other) => [accent, other]),
      [token.text, soft],
      [token.quiet, soft]
    ]
    for (const [one, other] of pairs) assert.isAtLeast(contrastOf(one, other), 4.5, `${colour}: ${one} on ${other}`)
  }
  assert.strictEqual(shadesOf(token.accent, theme).accent, token.accent)
})
